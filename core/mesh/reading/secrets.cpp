#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "core/base/ascii.h"
#include "core/mesh/reading/documents.h"
#include "core/mesh/reading/reading.h"
#include "core/mesh/reading/stand_ins.h"
#include "core/text/credentials.h"

namespace netsplit::mesh {
namespace {

constexpr std::string_view kHeaderKey = "request.headers[";

void keep_only(Datum& map, std::string_view keys) {
  std::erase_if(map.items, [&](const Datum& item) { return !is_one_of(item.key, keys); });
}

/// Stand-ins stay, and so do patterns that only ask whether there is a credential.
void hide(Datum& value) {
  if (value.shape == Datum::Shape::text && !is_stand_in(value.text) &&
      !is_one_of(value.text, "* .* .+ Bearer Basic Bearer* Bearer.*") && value.text != "Bearer " &&
      value.text != "Bearer *" && value.text != "Bearer .*")
    value.text = kNotKept;
  for (Datum& item : value.items)
    if (!is_one_of(item.key, "name type key")) hide(item);
}

bool has_key(std::string_view text) { return has_generated_key(text, 16); }

/// A query decides nothing after the route is chosen, and may carry a key.
void remove_query(Datum& path) {
  if (const std::size_t query = path.text.find('?'); query != std::string::npos)
    path.text.replace(query + 1, std::string::npos, kNotKept);
}

/// Whether a member of a map or a list is compared with paths. A ServiceProfile's route is usually named after its path.
bool matches_paths(const Datum& parent, const Datum& item) {
  return is_one_of(parent.key, "uri paths notPaths") || item.key == "pathRegex" ||
         (parent.key == "path" && item.key == "value") || (parent.key == "uriRegexRewrite" && item.key == "match") ||
         (item.key == "name" && Cursor(parent)["condition"].yaml());
}

class SecretRemover {
 public:
  explicit SecretRemover(bool keeps_secrets) : keeps_secrets_(keeps_secrets) {}

  /// Collects the names of the headers and labels that rules look at.
  void learn(const Datum& value) {
    if (value.key == "httpHeaderName" || value.key == "key") {
      const std::string header = header_in_key(value.text);
      deciding_.insert(header.empty() ? lower_case(value.text) : header);
    }
    for (const Datum& item : value.items) {
      if (is_one_of(value.key, "headers withoutHeaders matchLabels")) deciding_.insert(entry_name(item));
      learn(item);
    }
  }

  void clean(Document& document) {
    keep_only(document.yaml, "apiVersion kind metadata spec");
    for (Datum& part : document.yaml.items) {
      if (part.key == "metadata") clean_metadata(part);
      if (part.key != "spec") continue;
      if (document.kind != Kind::manifest) {
        clean_spec(part, false);
        continue;
      }
      keep_only(part, Cursor(part)["clusterIP"].is("None") ? "clusterIP ports selector trafficDistribution"
                                                           : "ports selector trafficDistribution");
      for (Datum& field : part.items)
        if (field.key == "ports")
          for (Datum& port : field.items) keep_only(port, "name port targetPort protocol appProtocol");
    }
  }

 private:
  void clean_metadata(Datum& metadata) {
    keep_only(metadata, "name namespace creationTimestamp labels annotations");
    for (Datum& part : metadata.items)
      std::erase_if(part.items, [&](const Datum& item) {
        if (part.key == "annotations") return !is_mesh_annotation(item.key);
        return item.key.find("istio") == std::string::npos && !deciding_.contains(lower_case(item.key));
      });
    std::erase_if(metadata.items, [](const Datum& part) { return part.text.empty() && part.items.empty(); });
  }

  /// Keeps only whether two servers name the same certificate.
  void number_certificate(Datum& name) {
    if (name.text.empty() || name.text == kNotKept) return hide(name);
    name.text =
        "certificate-" + std::to_string(certificates_.try_emplace(name.text, certificates_.size() + 1).first->second);
  }

  void clean_spec(Datum& value, bool in_match) {
    for (Datum& item : value.items) {
      if (in_match && is_one_of(value.key, "headers withoutHeaders queryParams")) {
        const std::string name = entry_name(item);
        if (name.starts_with('@') || (!keeps_secrets_ && (is_secret_name(name) || looks_secret(item)))) hide(item);
      } else if (value.key == "set" || value.key == "add") {
        const std::string name = entry_name(item);
        const bool decides = name == "host" || name == ":authority" || deciding_.contains(name);
        if (!decides || is_secret_name(name) || looks_secret(item)) hide(item);
      } else if (value.key == "tls" && is_one_of(item.key, "credentialName serverCertificate")) {
        number_certificate(item);
      } else if (value.key == "redirect" && item.key == "authority") {
        if (item.text.find_first_of("@/?") != std::string::npos) hide(item);
      } else if (value.key == "options") {
        if (item.key != kTerminateMode) hide(item);
      } else if (value.key == "when") {
        const std::string_view key = Cursor(item)["key"].text();
        const bool is_header = key.starts_with(kHeaderKey);
        if (is_header ? !keeps_secrets_ && (is_secret_name(key) || looks_secret(item))
                      : !key.starts_with("source.") && !key.ends_with(".port") && !key.ends_with(".ip"))
          hide(item);
      } else if (!in_match && is_one_of(item.key, "uri rewrite prefixRewrite replaceFullPath replacePrefixMatch") &&
                 item.items.empty()) {
        remove_query(item);
        if (!keeps_secrets_) item.text = without_keys(item.text);
      } else if (!keeps_secrets_ && has_key(item.text) && matches_paths(value, item)) {
        hide(item);
      } else {
        clean_spec(item, in_match || item.key == "match" || item.key == "matches");
      }
    }
  }

  bool keeps_secrets_;
  std::set<std::string> deciding_;
  std::map<std::string, std::size_t> certificates_;
};

}  // namespace

std::string entry_name(const Datum& entry) {
  return lower_case(entry.key.empty() ? Cursor(entry)["name"].text() : entry.key);
}

std::string header_in_key(std::string_view key) {
  return key.starts_with(kHeaderKey) ? lower_case(key.substr(kHeaderKey.size(), key.size() - kHeaderKey.size() - 1))
                                     : "";
}

bool looks_secret(const Datum& value) {
  return has_key(value.text) || contains_any(lower_case(value.text), {"bearer "}) ||
         without_credentials(value.text) != value.text ||
         std::any_of(value.items.begin(), value.items.end(), looks_secret);
}

std::string without_keys(std::string path) {
  for (std::size_t at = 0; at < path.size();) {
    const std::size_t size = std::min(path.size(), path.find_first_of("/?", at)) - at;
    const bool is_key = has_key(path.substr(at, size));
    if (is_key) path.replace(at, size, kNotKept);
    at += 1 + (is_key ? kNotKept.size() : size);
  }
  return path;
}

bool is_secret_name(std::string_view name) {
  const std::string lower = lower_case(name);
  return lower != ":authority" &&
         contains_any(lower, {"auth", "cookie", "token", "key", "secret", "pass", "pwd", "credential", "session", "sig",
                              "verif", "hmac", "jwt", "bearer"});
}

void remove_redirect_targets(Datum& value) {
  for (Datum& item : value.items) {
    if (is_one_of(value.key, "redirect requestRedirect") &&
        is_one_of(item.key, "authority hostname path prefixRewrite uri"))
      item = {Datum::Shape::text, item.key, std::string(kNotKept), {}, item.line};
    remove_redirect_targets(item);
  }
}

void remove_secrets(std::vector<Document>& documents, bool keeps_secrets) {
  SecretRemover remover(keeps_secrets);
  for (const Document& document : documents)
    if (document.kind != Kind::manifest) remover.learn(document.yaml);
  for (Document& document : documents)
    if (document.kind != Kind::manifest || is_service_or_namespace(document)) remover.clean(document);
}

}  // namespace netsplit::mesh
