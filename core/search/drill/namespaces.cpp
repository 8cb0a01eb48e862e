#include "core/search/drill/namespaces.h"

#include <set>

#include "core/k8s/rewrite.h"

namespace netsplit::drill {

std::string move_to_namespaces(const Sources& sources, System& system) {
  std::vector<UserFile*> manifests;
  std::vector<std::string_view> texts;
  for (std::size_t i = 0; i < system.files.size(); ++i) {
    if (!system.has_manifests_in(i)) continue;
    UserFile& file = system.files[i];
    if (const auto target = sources.namespaces.find(file.name); target != sources.namespaces.end())
      k8s::move_to_namespace(target->second, file.text);
    manifests.push_back(&file);
    if (!is_for_monitoring(system.importers[i])) texts.push_back(file.text);
  }
  std::string implied = k8s::implied_namespace(texts);
  if (!implied.empty() && stated_value(sources.overrides, "one-namespace") != "no")
    for (UserFile* file : manifests) k8s::move_to_namespace({implied}, file->text);
  return implied;
}

std::map<std::string, std::string> written_names(const Sources& sources) {
  auto systems = systems_in(sources);
  if (std::holds_alternative<InputError>(systems)) return {};
  std::map<std::string, std::string> names;
  std::set<std::string> deployed_names;
  for (System& system : std::get<std::vector<System>>(systems)) {
    const std::vector<UserFile> files = system.files;
    move_to_namespaces(sources, system);
    for (std::size_t i = 0; i < files.size(); ++i) {
      if (!system.has_manifests_in(i)) continue;
      const std::vector<std::string> written = k8s::object_names(files[i].text);
      const std::vector<std::string> deployed = k8s::object_names(system.files[i].text);
      for (std::size_t k = 0; k < written.size() && k < deployed.size(); ++k) names.emplace(deployed[k], written[k]);
      deployed_names.insert(deployed.begin(), deployed.end());
    }
  }
  std::erase_if(names, [&](const auto& entry) { return deployed_names.contains(entry.second); });
  return names;
}

std::vector<Override> with_deployed_names(std::span<const Override> overrides,
                                          const std::map<std::string, std::string>& written_names) {
  std::vector<Override> renamed;
  for (const Override& given : overrides) {
    const std::size_t before = renamed.size();
    for (const auto& [deployed, written] : written_names)
      if (written == given.subject) renamed.emplace_back(given).subject = deployed;
    if (renamed.size() == before) renamed.push_back(given);
  }
  return renamed;
}

}  // namespace netsplit::drill
