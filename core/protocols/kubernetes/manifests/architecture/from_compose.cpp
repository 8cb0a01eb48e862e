#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/base/ascii.h"
#include "core/protocols/kubernetes/manifests/architecture/component.h"
#include "core/protocols/kubernetes/manifests/architecture/products.h"
#include "core/text/credentials.h"
#include "core/text/words.h"

namespace netsplit::kubernetes::architecture {
namespace {

constexpr std::size_t kMostMountsRead = 40;

/// The image that the last stage of a Dockerfile begins with.
std::string base_image(std::string_view dockerfile) {
  compose_spec::Variables arguments;
  compose_spec::Variables stages;
  std::string image;
  while (!dockerfile.empty()) {
    std::vector<std::string_view> words = words_in(take_line(dockerfile), " \t\r");
    std::erase_if(words, [](std::string_view word) { return word.starts_with("--"); });
    if (words.size() < 2) continue;
    if (lower_case(words[0]) == "arg") arguments.merge(compose_spec::parse_env_file(words[1]));
    if (lower_case(words[0]) != "from") continue;
    image = compose_spec::interpolate(words[1], arguments).text;
    if (const auto stage = stages.find(image); stage != stages.end()) image = stage->second;
    if (words.size() > 3) stages[std::string(words[3])] = image;
  }
  return image;
}

std::optional<std::string> virtual_host(const compose_spec::Service& service) {
  for (const compose_spec::Variable& variable : service.environment)
    if (variable.name == "VIRTUAL_HOST") return variable.value.value_or("");
  return std::nullopt;
}

/// Traefik and caddy-docker-proxy read labels, and nginx-proxy a variable.
bool asks_for_route(const compose_spec::Service& service) {
  bool asks = false;
  for (const compose_spec::Variable& label : service.labels) {
    if (label.name == "traefik.enable") return label.value != "false";
    asks = asks || label.name.starts_with("traefik.http.routers.") || label.name == "traefik.frontend.rule" ||
           label.name == "caddy.reverse_proxy";
  }
  return asks || !virtual_host(service).value_or("").empty();
}

/// Examples leave the host for the user to fill in. An empty one that several services share says nothing of any of them.
void add_blank_route(const compose_spec::Project& project, std::vector<Component>& components) {
  std::vector<std::size_t> with_host;
  bool has_router = false;
  for (std::size_t i = 0; i < components.size(); ++i) {
    if (virtual_host(project.services[i])) with_host.push_back(i);
    for (const std::string& image : components[i].images)
      has_router |= product_of_image(image).value_or(Product{}).finds_routes;
  }
  if (!has_router || with_host.size() != 1) return;
  components[with_host[0]].is_routed = true;
  components[with_host[0]].listens = true;
}

bool may_be_configuration(std::string_view path) {
  const std::string_view name = path.substr(path.rfind('/') + 1);
  return name.starts_with("Caddyfile") || is_one_of(name.substr(name.rfind('.') + 1),
                                                    "conf cfg template tmpl yaml yml toml ini properties json env vcl");
}

/// The files in which a service's addresses are looked for.
class SettingsFiles {
 public:
  SettingsFiles(const compose_spec::FileReader& read, Component& into) : read_(read), into_(into) {}
  void add(const std::string& path) {
    std::optional<std::string> text = ++count_ > kMostMountsRead ? std::nullopt : read_(path);
    if (text && text->size() <= kLongestMountedFile)
      into_.settings.push_back({"", *std::move(text)});
    else
      is_cut_ = is_cut_ || text || count_ > kMostMountsRead;
  }
  bool is_cut() const { return is_cut_; }

 private:
  const compose_spec::FileReader& read_;
  Component& into_;
  std::size_t count_ = 0;
  bool is_cut_ = false;
};

void add_settings(const compose_spec::Service& service, SettingsFiles& files, Component& into) {
  for (const compose_spec::Variable& variable : service.environment)
    into.settings.push_back({variable.name, variable.value.value_or("")});
  for (const compose_spec::Mount& mount : service.mounts) {
    into.mounted_at.push_back(mount.target);
    if (!mount.source.empty() && (may_be_configuration(mount.source) || may_be_configuration(mount.target)))
      files.add(mount.source);
  }
}

/// A proxy that is built has its routes in the files that it copies. They are looked for beside the Dockerfile.
void add_built_image(const std::string& path, const compose_spec::FileReader& read, SettingsFiles& files,
                     Component& into) {
  const std::string dockerfile = read(path).value_or("");
  into.images.push_back(base_image(dockerfile));
  if (product_of_image(into.images.back()).value_or(Product{}).part != PartType::proxy) return;
  for (std::string_view rest = dockerfile; !rest.empty();) {
    std::vector<std::string_view> words = words_in(take_line(rest), " \t\r");
    std::erase_if(words, [](std::string_view word) { return word.starts_with("--"); });
    if (words.size() == 3 && is_one_of(lower_case(words[0]), "copy add") && words[2].starts_with("/etc/") &&
        may_be_configuration(words[1]))
      files.add(compose_spec::joined_path(compose_spec::folder_of(path), words[1]));
  }
}

Component component_of(const compose_spec::Service& service, const compose_spec::FileReader& read,
                       std::vector<Remark>& remarks) {
  Component component{.name = service.name,
                      .images = {service.image},
                      .program = service.image.empty() ? service.dockerfile : service.image,
                      .hosts = service.aliases,
                      .networks = service.networks,
                      .command = fmt::to_string(fmt::join(service.command, " ")),
                      .ports = service.exposed,
                      .replicas = service.replicas,
                      .millicores = service.millicores,
                      .is_routed = asks_for_route(service),
                      .never_restarts = service.never_restarts};
  component.hosts.push_back(service.name);
  SettingsFiles files(read, component);
  if (!service.dockerfile.empty()) add_built_image(service.dockerfile, read, files, component);
  add_settings(service, files, component);
  if (files.is_cut()) remarks.push_back({Remark::Kind::too_many_settings, service.name});
  for (const compose_spec::Dependency& other : service.depends_on) component.depends_on.push_back(other.service);
  using Exposure = Component::Exposure;
  if (service.uses_host_network) component.exposure = Exposure::local;
  for (const compose_spec::Port& port : service.ports) {
    component.ports.push_back(port.target);
    component.exposure =
        std::max(component.exposure, port.has_host_port && !port.is_loopback ? Exposure::published : Exposure::local);
  }
  component.listens = !component.ports.empty() || component.is_routed ||
                      contains_any(service.healthcheck, {"http://", "https://", "localhost:"});
  return component;
}

}  // namespace

std::vector<Component> components_of_compose(const ArchitectureFiles& files, std::vector<Remark>& remarks) {
  compose_spec::ProjectOptions options{.profiles = stated_value(files.overrides, "profiles")};
  for (const UserFile& file : files.env_files) {
    compose_spec::Variables later = compose_spec::read_env_file(file.text, file.name);
    if (options.variables) later.merge(*options.variables);
    options.variables = std::move(later);
  }
  std::vector<compose_spec::File> texts;
  for (const UserFile& file : files.compose) texts.push_back({file.name, file.text});
  const compose_spec::Project project = compose_spec::read_project(texts, files.read, options);

  std::vector<Component> components;
  for (const compose_spec::Service& service : project.services)
    components.push_back(component_of(service, files.read, remarks));
  add_blank_route(project, components);
  for (const compose_spec::Service& service : project.services)
    for (const compose_spec::Dependency& other : service.depends_on)
      for (Component& component : components)
        component.runs_once |= other.waits_for_end && component.name == other.service;
  for (const compose_spec::Service& service : project.inactive)
    remarks.push_back({Remark::Kind::not_started, service.name});
  for (const std::string& path : project.missing_files)
    remarks.push_back({Remark::Kind::missing_file, without_credentials(path.substr(path.rfind('/') + 1))});
  // Only an address or an image can change the drawing. The rest of a password with a dollar sign looks like a variable, too.
  for (const std::string& name : project.unset_variables)
    if (contains_any(name, {"_HOST", "_URL", "_URI", "_ADDR", "_IMAGE"}))
      remarks.push_back({Remark::Kind::unset_variable, name});
  return components;
}

}  // namespace netsplit::kubernetes::architecture
