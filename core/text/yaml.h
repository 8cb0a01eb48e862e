#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/manifests.h"

// YAML 1.1, as kubectl reads it: `yes` and `off` are truth values, and 0644 is octal. JSON is read, too.
namespace netsplit {

inline constexpr std::size_t kLongestYaml = 4 * 1024 * 1024;

/// See ManifestTools::parse. Time and memory are in proportion to the length of the text, whatever its aliases repeat.
std::optional<std::string> parse_yaml(std::string_view text, std::vector<Yaml>& documents);

/// In one line. Fields that are null are left out.
std::string json_of(const Yaml& value);

}  // namespace netsplit
