#pragma once
#include "core/base/options.h"

namespace netsplit {

/// For a visitor that cares about only some kinds of options: it passes over all that it doesn't override.
class SomeOptions : public Options {
 public:
  void duration(std::string_view, Duration&, Duration, Duration, std::string_view) override {}
  void integer(std::string_view, std::int64_t&, std::int64_t, std::int64_t, std::string_view) override {}
  void ratio(std::string_view, Ratio&, std::string_view) override {}
  void flag(std::string_view, bool&, std::string_view) override {}
  void text(std::string_view, std::string&, std::size_t, std::string_view) override {}
  void choice(std::string_view, int&, std::span<const std::string_view>, std::string_view) override {}
  void distribution(std::string_view, Distribution&, std::string_view) override {}
  void node(std::string_view, NodeId&, std::string_view) override {}
  void nodes(std::string_view, std::vector<NodeId>&, std::string_view) override {}
  void items(std::string_view, std::size_t, const std::function<void(Options&)>&, std::string_view) override {}
};

}  // namespace netsplit
