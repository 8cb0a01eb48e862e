// "<version>.<bytes>.<base64url of raw deflate>". Each line has the nanoseconds since the last one, and then the other fields
// of a ProcessOutput in their order. Any later format must also begin with its version and a dot.
#include "core/protocols/own_code/recording.h"

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include "core/protocols/own_code/runner.h"
#include "core/text/packing.h"
#include "core/text/refusal.h"
#include "core/text/words.h"

namespace netsplit {
namespace {
constexpr std::int64_t kRecordingVersion = 1;
}

void own_code::check_recording_version(std::string_view packed, const std::string& path) {
  const std::int64_t version = parse_integer(packed.substr(0, packed.find('.'))).value_or(0);
  if (version > kRecordingVersion)
    refuse(path,
           fmt::format("found a recording of version {}, expected {}; a newer Netsplit made it, so update this one",
                       version, kRecordingVersion));
}

std::string pack_recording(std::span<const ProcessOutput> outputs) {
  std::string text;
  Time last{};
  for (const ProcessOutput& output : outputs)
    text += fmt::format("{} {} {} {:d} {}\n", (output.at - std::exchange(last, output.at)).count(),
                        index_of(output.node), output.inputs, output.has_ended, output.text);
  return fmt::format("{}.{}.{}", kRecordingVersion, text.size(), base64url_encode(deflate_text(text)));
}

std::optional<std::vector<ProcessOutput>> own_code::unpack_recording(std::string_view packed) {
  constexpr std::int64_t kMostBytes = std::int64_t{64} << 20;
  const std::vector<std::string_view> parts = words_in(packed, ".");
  if (parts.size() != 3 || parse_integer(parts[0]) != kRecordingVersion) return std::nullopt;
  const std::int64_t size = parse_integer(parts[1]).value_or(-1);
  const auto bytes = base64url_decode(parts[2]);
  std::string text;
  if (size < 0 || size > kMostBytes || !bytes ||
      inflate_text(*bytes, static_cast<std::size_t>(size) + 1, text) != Inflated::whole)
    return std::nullopt;

  std::vector<ProcessOutput> outputs;
  Time at{};
  for (std::string_view rest = text; !rest.empty();) {
    std::string_view line = take_line(rest);
    std::array<std::int64_t, 4> numbers{};
    for (std::int64_t& number : numbers) {
      const std::size_t space = line.find(' ');
      number = parse_integer(line.substr(0, space)).value_or(-1);
      if (number < 0 || space == std::string_view::npos) return std::nullopt;
      line.remove_prefix(space + 1);
    }
    if (Duration{numbers[0]} > kLongest - at || numbers[1] >= as_number(index_of(kNobody))) return std::nullopt;
    at += Duration{numbers[0]};
    outputs.push_back({at, node_id(static_cast<std::size_t>(numbers[1])), static_cast<std::uint64_t>(numbers[2]),
                       numbers[3] != 0, std::string(line)});
  }
  return outputs;
}

}  // namespace netsplit
