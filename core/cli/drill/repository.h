#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>
#include "core/k8s/rewrite.h"
#include "core/protocols/importer.h"

namespace netsplit::cli {

/// The output of a set is named after its file, with this ending.
inline constexpr std::string_view kRenderedSuffix = ".rendered";

/// Manifests that Helm or Kustomize has to render first.
struct DeployableSet {
  std::string name;      ///< its folder, or "helmrelease/web"
  std::string file;      ///< the one that defines it
  std::string command;   ///< for a shell
  bool is_local = true;  ///< false if the command needs values that the user has to supply
};

struct Repository {
  std::vector<DeployableSet> sets;
  std::set<std::string> parts;  ///< The files that belong to a set, or are of no use without one.
  std::map<std::string, k8s::TargetNamespace> namespaces;  ///< By file: what Kustomize, Argo CD or Flux gives it.
  /// Manifests beside a kustomization that none names, and whether each has a workload. They are among `parts`.
  std::map<std::string, bool> unlisted;
};

/// `files`: all in the folders that the user has named, in normal form. Unless `renders`, a kustomization that only joins files and
/// gives them a namespace is no set, since its files can be read as they are.
Repository find_deployable_sets(const std::vector<std::string>& files, bool renders);
/// Folders that define the same workload are environments, such as staging and production. Returns the environment of each file in one.
std::map<std::string, std::string> find_environments(std::span<const UserFile> files,
                                                     const std::map<std::string, k8s::TargetNamespace>& namespaces);

/// False in the npm package, which starts no programs.
bool can_render();
/// The output of the set's command; nothing if that fails. Its errors go to standard error.
std::optional<std::string> render(const DeployableSet& set);

}  // namespace netsplit::cli
