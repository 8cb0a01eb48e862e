#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// YAML 1.1, as the tools written in Go read it: `yes` and `off` are booleans, and 0644 is octal. JSON is read, too.
namespace netsplit {

class Json;

inline constexpr std::size_t kLongestYaml = 4 * 1024 * 1024;

/// A YAML or JSON document, or a part of one. Aliases and merge keys are resolved.
struct Yaml {
  enum class Shape : std::uint8_t { null, boolean, number, text, list, map };
  Shape shape = Shape::null;
  std::string key;   ///< its name in the map that holds it
  std::string text;  ///< of a scalar; numbers and booleans are spelled as in JSON
  std::vector<Yaml> items;
  std::uint32_t line = 0;  ///< from 1; the line of its key, if it has one. 0 when the whole text is one line
};

enum class YamlBooleans : bool {
  loose,   ///< YAML 1.1: also `y`, `no`, `on` and the like
  strict,  ///< YAML 1.2: only `true` and `false`
};

/// The text of documents that a scenario holds as one string, as an array of lines or as an array of objects. Refuses anything else.
std::string yaml_text(Json option, const std::string& path);

/// The value as one line of JSON. Fields that are null are left out.
std::string json_of(const Yaml& value);

}  // namespace netsplit
