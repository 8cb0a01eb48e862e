#pragma once
#include <string_view>

#include "core/formats/jepsen/edn.h"

// Many clients report a missing key or an empty queue as an error. Such a failure is an answer, and can show a lost write.
namespace netsplit {

/// Whether an error says that the key is missing, and can mean nothing else. "Leader not found" does not.
bool means_missing_key(std::string_view error);
/// Whether the error of this operation may mean that its key is missing or its queue is empty.
bool may_mean_missing(std::string_view function, std::string_view error);
/// The same for the texts within a value, two levels deep. Deeper ones belong to stack traces.
bool may_mean_missing(std::string_view function, const Edn& error);

}  // namespace netsplit
