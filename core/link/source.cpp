#include "core/link/source.h"

#include <fmt/format.h>

#include <utility>

#include "core/protocols/importer.h"

namespace netsplit {
namespace {

bool holds_link(std::string_view text) {
  const auto first = text.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && text[first] != '{' && is_link(text.substr(first));
}

Expected<Source> as_source(Expected<Scenario> loaded) {
  if (const auto* error = std::get_if<InputError>(&loaded)) return *error;
  return Source{std::move(std::get<Scenario>(loaded)), std::nullopt};
}

Expected<Source> open_linked(const std::string& text, const LoadOptions& options) {
  auto decoded = decode_link(text);
  if (const auto* error = std::get_if<InputError>(&decoded)) return *error;
  auto& opened = std::get<OpenedLink>(decoded);
  if (!options.seed && !options.mutation && options.settings.empty())
    return Source{std::move(opened.scenario), std::move(opened.link)};
  Link& link = opened.link;
  const LoadOptions merged{options.seed ? options.seed : link.seed, options.mutation ? options.mutation : link.mutation,
                           options.settings};
  auto source = as_source(link.scenario_text.empty() ? load_builtin(link.scenario_name, merged)
                                                     : load_scenario(link.scenario_text, "link", merged));
  if (auto* s = std::get_if<Source>(&source)) {
    link.hash = link.records_hash = 0;  // They identify the run without these options.
    s->link = std::move(link);
  }
  return source;
}

Expected<Source> open_imported(const Importer& importer, const std::string& text, const std::string& name,
                               const LoadOptions& options, std::vector<std::string>* assumed) {
  const auto built_in = load_builtin(importer.scenario);
  if (const auto* error = std::get_if<InputError>(&built_in)) return *error;
  const auto result = import_file(importer, std::get<Scenario>(built_in).text, text);
  if (const auto* error = std::get_if<InputError>(&result)) return *error;
  const auto& imported = std::get<Imported>(result);
  auto loaded = load_scenario(imported.scenario, name, options);
  // A guess at the kind of a file must not end in an all-clear for a file that was not understood.
  const auto* scenario = std::get_if<Scenario>(&loaded);
  if (scenario && importer.recognise(text) != Importer::Match::certain) {
    const auto warnings = importer.ignored(scenario->text, scenario->spec.roles).warnings;
    if (!warnings.empty() || imported.taken.empty())
      return InputError{
          "",
          fmt::format("found a file that is not fully understood as {} ({}); to use it anyway, run {} with --{} FILE",
                      importer.name, warnings.empty() ? "nothing in it changes the run" : warnings.front(),
                      importer.scenario, importer.name)};
  }
  if (assumed) *assumed = imported.assumed;
  return as_source(std::move(loaded));
}

}  // namespace

bool is_link(std::string_view what) {
  return what.starts_with("v1.") || what.find("#v") != std::string_view::npos ||
         what.find("%23v") != std::string_view::npos;
}

Expected<Source> open_named(const std::string& what, const LoadOptions& options) {
  return is_link(what) ? open_linked(what, options) : as_source(load_builtin(what, options));
}

Expected<Source> open_text(const std::string& text, const std::string& name, const LoadOptions& options,
                           std::vector<std::string>* assumed) {
  if (const Importer* importer = importer_for(text)) return open_imported(*importer, text, name, options, assumed);
  return holds_link(text) ? open_linked(text, options) : as_source(load_scenario(text, name, options));
}

}  // namespace netsplit
