#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "core/link/link.h"
#include "core/scenario/scenario.h"

namespace netsplit {

/// What was asked to run: the scenario, and what a link adds to it.
struct Source {
  Scenario scenario;
  std::optional<Link> link;
};

/// Whether this is a link, or an address with one.
bool is_link(std::string_view what);
/// A link, or the name of a built-in scenario. What `options` ask for comes before what the link says.
Expected<Source> open_named(const std::string& what, const LoadOptions& options);
/// The text of a file: a scenario, which gets this name; or a link, which the page writes into a file when it is too long for a chat; or
/// manifests, which go into the scenario that is built in for them.
Expected<Source> open_text(const std::string& text, const std::string& name, const LoadOptions& options);

}  // namespace netsplit
