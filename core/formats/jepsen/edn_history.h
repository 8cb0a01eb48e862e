#pragma once
#include <string_view>

#include "core/formats/read_history.h"

// Whole histories as Jepsen, Knossos and Elle write them: a map for each event, one after another or in a vector.
namespace netsplit {

/// In EDN: {:process 0, :type :invoke, :f :read, :value nil}
bool is_edn_history(std::string_view text);
Expected<ReadHistory> read_edn_history(std::string_view text);

/// With a vector for each event: [0 :invoke :read nil]
bool is_knossos_vectors(std::string_view text);
Expected<ReadHistory> read_knossos_vectors(std::string_view text);

/// In JSON, as elle-cli takes them too: {"process": 0, "type": "invoke", "f": "read", "value": null}
bool is_jepsen_json(std::string_view text);
Expected<ReadHistory> read_jepsen_json(std::string_view text);

}  // namespace netsplit
