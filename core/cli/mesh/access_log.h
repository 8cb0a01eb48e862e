#pragma once
#include <string>
#include <string_view>

#include "core/formats/formats.h"

namespace netsplit::cli {

inline constexpr std::string_view kAccessLog = "access-log";

/// Plays the run, and prints what all proxies of its meshes log, in Envoy's default format. Returns the exit status.
int write_access_log(const std::string& source, Timeline& timeline, Stretch stretch);

}  // namespace netsplit::cli
