#include "core/compose/project.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "core/compose/long_form.h"
#include "core/text/document.h"
#include "core/text/words.h"

namespace netsplit::compose_spec {
namespace {

constexpr std::size_t kMostServices = 300;
constexpr int kLongestChain = 16;  ///< Of `extends` or `include`. A circle ends here, too.
constexpr int kMostFilesRead = 1'000;
constexpr std::size_t kMostExpandedBytes = 16 * 1024 * 1024;
constexpr YamlOptions kComposeYaml{.booleans = YamlBooleans::strict, .keeps_spelling = true, .keeps_tags = true};

/// A parsed file with its variables filled in.
struct Parsed {
  Datum document;
  Origin origin;
};

class ProjectReader {
 public:
  explicit ProjectReader(const FileReader& read) : read_(read) {}

  Project project;

  Variables variables_in_folder(const std::string& folder) {
    const std::string path = joined_path(folder, ".env");
    return read_env_file(text_at(path).value_or(""), path);
  }

  /// The long forms of the services of these files, by name.
  Datum merged_services(std::span<const File> files, const Variables& variables, int depth) {
    Datum services = Datum::map();
    for (const File& file : files) {
      const Parsed parsed = parse(file, folder_of(files.front().path), variables);
      for (const Datum& entry : parsed.document["include"].items)
        merge_into(services, included(entry, parsed.origin, variables, depth));
      for (const Datum& config : parsed.document["configs"].items)
        if (config["file"]) configs_[config.key] = joined_path(parsed.origin.folder, config["file"].text);
      merge_into(services, services_of(parsed, variables));
      if (services.items.size() > kMostServices) throw too_many_services(file.path);
    }
    return services;
  }

  Datum services_of(const Parsed& parsed, const Variables& variables) {
    const Datum& written = parsed.document["services"];
    Datum services = Datum::map();
    if (written && !written.is_map()) parsed.origin.reject(written, "a map of services");
    if (written.items.size() > kMostServices && parsed.origin.is_strict) throw too_many_services(parsed.origin.file);
    for (const Datum& service : written.items) {
      if (services.items.size() == kMostServices) break;
      Datum& added = services.items.emplace_back(extended(service, parsed, variables, 0));
      added.key = service.key;
      added.line = service.line;
    }
    return services;
  }

  Service finish(const Datum& merged, const Variables& variables) {
    Service service = service_of(merged, configs_);
    service.has_unread_files = static_cast<bool>(merged["unread"]);
    Variables from_files;
    Variables known = variables;
    for (const Datum& path : merged["env_file"].items) {
      const std::optional<std::string> text = text_at(path.key);
      if (!text && path == true) project.missing_files.insert(path.key);
      service.has_unread_files = service.has_unread_files || !text;
      for (const auto& [name, value] : read_env_file(text.value_or(""), path.key, known)) {
        spend(value.size(), path.key);
        from_files[name] = value;
        known.emplace(name, value);
      }
    }
    for (Variable& own : service.environment) {
      if (const auto outer = variables.find(own.name); !own.value && outer != variables.end())
        own.value = outer->second;
      from_files.erase(own.name);
    }
    for (const auto& [name, value] : from_files) service.environment.push_back({name, value});
    return service;
  }

 private:
  static FileError too_many_services(const std::string& file) {
    return FileError(fmt::format("found more than {} services, expected fewer", kMostServices), {file});
  }

  void spend(std::size_t bytes, const std::string& file) {
    expanded_bytes_ += bytes;
    if (expanded_bytes_ > kMostExpandedBytes)
      throw FileError("found more than 16 MiB of values, with all that variables and other files add; expected less",
                      {file});
  }

  std::optional<std::string> text_at(const std::string& path) {
    if (!read_) return std::nullopt;
    if (++files_read_ > kMostFilesRead)
      throw FileError(fmt::format("found more than {} uses of other files, expected fewer", kMostFilesRead));
    std::optional<std::string> text = read_(path);
    if (text) spend(text->size(), path);
    return text;
  }

  void fill_in(Datum& value, const Variables& variables, const std::string& file) {
    if (value.text.find('$') != std::string::npos) {
      Interpolated filled = interpolate(value.text, variables);
      if (filled.is_malformed)
        throw FileError(
            "found a ${ that is no variable, expected ${NAME} or ${NAME:-default}; write $$ for a dollar sign",
            {file, value.line});
      spend(filled.text.size(), file);
      value.text = std::move(filled.text);
      project.unset_variables.merge(filled.unset);
    }
    for (Datum& item : value.items) fill_in(item, variables, file);
  }

  Parsed parse(const File& file, std::string folder, const Variables& variables) {
    Document parsed = Document::yaml(file.text, kComposeYaml, file.path);
    if (parsed.error) throw FileError(*parsed.error);
    if (parsed.values.size() > 1 || (!parsed.values.empty() && !parsed.values[0].is_map()))
      throw FileError("found a list, a text or several documents, expected one map with \"services\"", {file.path});
    Parsed result{parsed.values.empty() ? Datum::map() : std::move(parsed.values[0]), {file.path, std::move(folder)}};
    for (Datum& section : result.document.items)
      if (is_one_of(section.key, "services include configs")) fill_in(section, variables, file.path);
    return result;
  }

  Datum included(const Datum& entry, const Origin& origin, const Variables& outer, int depth) {
    if (depth == kLongestChain) origin.reject(entry, "an include that does not lead back to this file");
    std::vector<File> files;
    for (const Datum& written : (entry.is_map() ? entry["path"] : entry).each()) {
      const std::string path = joined_path(folder_of(origin.file), written.text);
      if (auto text = text_at(path))
        files.push_back({path, *std::move(text)});
      else
        project.missing_files.insert(path);
    }
    if (files.empty()) return {};
    Variables variables = outer;
    if (!entry["env_file"]) variables.merge(variables_in_folder(folder_of(files.front().path)));
    for (const Datum& path : entry["env_file"].each())
      if (path)
        variables.merge(read_env_file(text_at(joined_path(origin.folder, path.text)).value_or(""), path.text, outer));
    return merged_services(files, variables, depth + 1);
  }

  /// The long form of a service, on top of the one that it extends.
  Datum extended(const Datum& service, const Parsed& in, const Variables& variables, int depth) {
    Datum own = long_form(service, in.origin);
    const Datum& extends = service["extends"];
    if (!extends) return own;
    std::optional<Parsed> other;
    if (extends["file"]) {
      const std::string path = joined_path(in.origin.folder, extends["file"].text);
      const std::optional<std::string> text = text_at(path);
      if (!text) {
        project.missing_files.insert(path);
        return own.set("unread", true);
      }
      other = parse({path, *text}, folder_of(path), variables);
    }
    const Parsed& home = other ? *other : in;
    const Datum& base = home.document["services"][(extends.is_map() ? extends["service"] : extends).text];
    if (!base || depth == kLongestChain) {
      in.origin.reject(extends, base ? "a service that does not lead back to this one" : "a service that exists");
      return own.set("unread", true);
    }
    Datum merged = Datum::map();
    merge_into(merged, extended(base, home, variables, depth + 1));
    merge_into(merged, own);
    return merged;
  }

  const FileReader& read_;
  Variables configs_;
  int files_read_ = 0;
  std::size_t expanded_bytes_ = 0;
};

bool has_top_key(std::string_view text, const std::string& key) {
  return text.starts_with(key + ':') || text.find('\n' + key + ':') != text.npos;
}

}  // namespace

Project read_project(std::span<const File> files, const FileReader& read, const ProjectOptions& options) {
  if (files.empty()) return {};
  ProjectReader reader(read);
  Variables variables = options.variables ? *options.variables : reader.variables_in_folder(folder_of(files[0].path));
  // Its usual value is the name of the folder, which is part of no address.
  variables.emplace("COMPOSE_PROJECT_NAME", "project");
  const auto from_file = variables.find("COMPOSE_PROFILES");
  const std::string profiles = options.profiles.value_or(from_file == variables.end() ? "" : from_file->second);
  const std::vector<std::string_view> active = words_in(profiles, ", ");
  for (const Datum merged = reader.merged_services(files, variables, 0); const Datum& each : merged.items) {
    Service service = reader.finish(each, variables);
    const auto enables_it = [&](std::string_view name) {
      return name == "*" || std::count(service.profiles.begin(), service.profiles.end(), name) > 0;
    };
    const bool runs = service.profiles.empty() || std::any_of(active.begin(), active.end(), enables_it);
    (runs ? reader.project.services : reader.project.inactive).push_back(std::move(service));
  }
  return std::move(reader.project);
}

std::vector<Service> services_as_written(const Datum& document) {
  const FileReader no_files;
  ProjectReader reader(no_files);
  std::vector<Service> services;
  for (const Datum all = reader.services_of({document, {.is_strict = false}}, {}); const Datum& each : all.items)
    services.push_back(reader.finish(each, {}));
  return services;
}

bool is_compose_file(std::string_view text) {
  if (!contains_any(text, {"services", "include:"}) || has_top_key(text, "apiVersion")) return false;
  YamlOptions options = kComposeYaml;
  options.allows_repeated_keys = true;
  const Document parsed = Document::yaml(text, options);
  if (parsed.error) return has_top_key(text, "services") && contains_any(text, {" image:", " build:", "\timage:"});
  if (parsed.values.empty()) return false;
  const Datum& document = parsed.values.front();
  const auto is_section = [](const Datum& field) {
    return field.key.starts_with("x-") ||
           is_one_of(field.key, "version name include services networks volumes configs secrets models");
  };
  const auto has_program = [](const Datum& service) { return service["image"] || service["build"]; };
  const std::vector<Datum>& services = document["services"].items;
  if (document["services"].is_map() && std::any_of(services.begin(), services.end(), has_program)) return true;
  // An override needs no image, and a file may consist of others.
  return std::all_of(document.items.begin(), document.items.end(), is_section) &&
         ((!services.empty() && document["services"].is_map() && services.front().is_map()) ||
          document["include"].is_list());
}

std::vector<File> default_files(const std::string& folder, const FileReader& read) {
  std::vector<File> files;
  const auto add = [&](std::string_view name) {
    const std::string path = joined_path(folder, name);
    std::optional<std::string> text = read(path);
    if (!text) return false;
    files.push_back({path, *std::move(text)});
    return true;
  };
  const auto add_first = [&](std::string_view names) {
    for (const std::string_view name : words_in(names))
      if (add(name)) return;
  };
  Variables variables = parse_env_file(read(joined_path(folder, ".env")).value_or(""));
  for (const std::string_view name : words_in(variables["COMPOSE_FILE"], ":;"))
    if (files.size() < kLongestChain) add(name);
  if (!files.empty()) return files;
  add_first("compose.yaml compose.yml docker-compose.yml docker-compose.yaml");
  if (!files.empty())
    add_first("compose.override.yml compose.override.yaml docker-compose.override.yml docker-compose.override.yaml");
  return files;
}

std::string folder_of(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  return std::string(path.substr(0, slash == path.npos ? 0 : std::max<std::size_t>(slash, 1)));
}

std::string joined_path(std::string_view folder, std::string_view path) {
  if (path.starts_with('/')) folder = "/";
  std::vector<std::string_view> parts;
  for (const std::string_view piece : {folder, path})
    for (const std::string_view part : words_in(piece, "/")) {
      if (part == ".." && !parts.empty() && parts.back() != "..")
        parts.pop_back();
      else if (part != ".")
        parts.push_back(part);
    }
  return fmt::format("{}{}", folder.starts_with('/') ? "/" : "", fmt::join(parts, "/"));
}

}  // namespace netsplit::compose_spec
