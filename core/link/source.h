#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
/// Opens the text of a file: a scenario, which gets this name; a link, which the page saves as a file when it is too long for a chat; or
/// a file that an importer recognises, which goes into that importer's built-in scenario. `assumed` receives what the importer assumed.
Expected<Source> open_text(const std::string& text, const std::string& name, const LoadOptions& options,
                           std::vector<std::string>* assumed = nullptr);

}  // namespace netsplit
