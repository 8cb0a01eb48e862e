#pragma once
#include <optional>
#include <string_view>
#include <vector>

#include "core/protocols/own_program.h"

namespace netsplit::own_code {

/// The opposite of pack_recording. Nothing if the text is damaged, or stands for more than 64 MB.
std::optional<std::vector<ProcessOutput>> unpack_recording(std::string_view packed);

}  // namespace netsplit::own_code
