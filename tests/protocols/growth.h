#pragma once
#include <cstdint>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

// Each family says in its growth.txt what can grow in it. A paragraph there begins with a title and the usual sizes, such as
// "a store: clients=100 nodes=3", and goes on with a scenario in which <clients> and <nodes> stand for them.
namespace netsplit::test {

/// The texts of two scenarios, of which the second has ten times as much of one thing.
struct Growth {
  std::string name;
  std::string usual;
  std::string tenfold;
};

inline std::string with_sizes(std::string text, const std::map<std::string, std::uint64_t>& sizes) {
  for (const auto& [what, size] : sizes) {
    const std::string mark = '<' + what + '>';
    for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at))
      text.replace(at, mark.size(), std::to_string(size));
  }
  return text;
}

/// Empty when the family has no such file.
inline std::vector<Growth> growth_of(std::string_view family) {
  std::ifstream file(NETSPLIT_SOURCE_DIR "/tests/protocols/" + std::string(family) + "/growth.txt");
  std::vector<Growth> all;
  for (std::string title, line; std::getline(file, title, ':') && std::getline(file, line);) {
    std::map<std::string, std::uint64_t> sizes;
    std::istringstream words(line);
    for (std::string what; std::getline(words >> std::ws, what, '=');) words >> sizes[what];
    std::string text;
    while (std::getline(file, line) && !line.empty()) text += line;
    for (const auto& [what, size] : sizes) {
      auto grown = sizes;
      grown[what] = 10 * size;
      std::string name(family);
      name.append(", ").append(title).append(": ").append(what);
      all.push_back({name, with_sizes(text, sizes), with_sizes(text, grown)});
    }
  }
  return all;
}

}  // namespace netsplit::test
