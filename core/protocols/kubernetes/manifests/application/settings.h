#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/manifests/application/user_manifest.h"
#include "core/protocols/kubernetes/manifests/known_images.h"

namespace netsplit::kubernetes::application {

/// The arguments, variables and configuration files of a pod, in one spelling: lower case, "-" for "_" and ".", "=" between a name
/// and its value, and no quotation marks. They may be secrets, so only answers leave this class.
class PodSettings {
 public:
  PodSettings(const Cursor& pod_spec, const std::string& space, const UserDocuments& documents);

  bool match(SettingSigns signs) const;
  /// The same without the files, whose scripts mention much that is not in use.
  bool match_directly(SettingSigns signs) const;

  /// Whether the path, or one below it, is in any of them.
  bool mention_path(std::string_view path) const;
  bool mention_port(std::int64_t port) const;
  /// Whether such a setting names a folder that is below none of these. Nothing if there is no such setting.
  std::optional<bool> name_folder_outside(SettingSigns signs, std::span<const std::string_view> folders) const;
  /// Whether a URL with this scheme has this Service as its host.
  bool have_url(std::string_view scheme, std::string_view service) const;

 private:
  void add_container(const Cursor& container);
  Cursor data_of(const Cursor& config_map) const;

  std::string space_;
  const UserDocuments& documents_;
  std::vector<std::string> direct_;
  std::vector<std::string> in_files_;
};

/// Tests a probe's path, its command, or "tcp=PORT".
bool probe_matches(const Cursor& container, std::string_view probe, SettingSigns signs);
bool is_below(std::string_view path, std::string_view folder);

}  // namespace netsplit::kubernetes::application
