#pragma once
#include <string_view>

#include "core/formats/read_history.h"

// What Jepsen prints while it runs, and the same without the rest of the log.
namespace netsplit {

/// "INFO  jepsen.util - 0 :invoke :cas [1 2]", or since 2017
/// "INFO [2017-03-30 15:28:18,315] jepsen worker 0 - jepsen.util 0 :invoke :cas [1 2]", or
/// "2024-05-01 12:00:00,001{GMT} INFO [jepsen worker 0] jepsen.util: 0 :invoke :cas [1 2]"
bool is_jepsen_log(std::string_view text);
Expected<ReadHistory> read_jepsen_log(std::string_view text);

/// history.txt: "0 :invoke :cas [1 2]"
bool is_jepsen_history_txt(std::string_view text);
Expected<ReadHistory> read_jepsen_history_txt(std::string_view text);

}  // namespace netsplit
