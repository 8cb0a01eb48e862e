#pragma once
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kubernetes/objects/object.h"
#include "core/text/yaml.h"

// Reads the fields of a manifest, and reports errors as the API server would (apimachinery's field errors, with strict field
// validation). Only the first error is kept; after it, reading continues with safe values.
// Reading also removes every value without effect from the document, so that what remains holds no secret.
namespace netsplit::kubernetes {

inline constexpr std::int64_t kMostInt32 = 2'147'483'647;
inline constexpr std::int64_t kMostManifestReplicas = 150'000;

struct ManifestReading {
  std::string subject;  ///< `Deployment "web"`
  std::optional<std::string> problem;
  std::set<std::string> ignored;
  std::uint64_t rest = 0;     ///< a sum of hashes of the removed values and their paths
  std::size_t rest_from = 0;  ///< the length of the path prefix that is left out of that hash
};

/// A field of a manifest, which may be missing. Null counts as missing. Lists of names are separated by spaces.
class ManifestField {
 public:
  ManifestField(ManifestReading& reading, Yaml& document)
      : reading_(&reading), value_(&document), line_(document.line) {}

  explicit operator bool() const { return value_ && value_->shape != Yaml::Shape::null; }
  ManifestField operator[](std::string_view name) const;
  ManifestReading& reading() const { return *reading_; }
  const std::string& path() const { return path_; }
  /// REQUIRES: the field is present.
  Yaml& value() const { return *value_; }

  /// Checks that this is an object with no other fields than these. `ignored` fields are reported, and `quiet` ones are not;
  /// both keep their names and lose their values. The caller must read all fields in `read`.
  ManifestField with(std::string_view read, std::string_view ignored = {}, std::string_view quiet = {}) const;
  /// Removes these fields without reporting them, because the server wrote them.
  void drop(std::string_view names) const;
  /// Removes all fields but these.
  void keep_only(std::string_view names) const;
  void ignore(bool listed = true) const;
  /// Adds the value to `rest`, and keeps it in the document.
  void digest() const;
  ManifestField required() const;

  std::vector<ManifestField> items(std::size_t most = 1'000) const;
  std::vector<ManifestField> members() const;
  std::string text(std::string_view otherwise = {}, std::size_t longest = 512) const;
  std::vector<std::string> texts() const;
  /// A DNS subdomain, or with `label` one part of it.
  std::string name(bool label = false) const;
  bool flag(bool otherwise = false) const;
  std::int64_t whole(std::int64_t otherwise, std::int64_t least = 0, std::int64_t most = kMostInt32) const;
  /// Durations are capped at one year.
  Duration seconds(Duration otherwise, std::int64_t least = 0, std::int64_t most = INT64_MAX) const;
  /// The index of the word; 0 if the field is missing.
  std::size_t choice(std::string_view words) const;
  IntOrPercent share(IntOrPercent otherwise, std::int64_t most_percent = 100) const;
  /// In the units of Resources.
  std::int64_t quantity(bool cpu) const;
  Labels labels() const;

  void refuse(const std::string& why) const;
  /// "Invalid value: ...: why"
  void invalid(const std::string& why) const;

 private:
  bool is(Yaml::Shape shape, std::string_view expected) const;
  ManifestField member(std::string_view name, Yaml* value) const;
  std::string shown() const;

  ManifestReading* reading_;
  Yaml* value_;
  std::uint32_t line_;
  std::string path_;
  std::string short_name_;  ///< the last two names of the path
  std::string name_;
};

std::vector<std::string_view> words_in(std::string_view text, std::string_view separators = " ");
bool is_one_of(std::string_view word, std::string_view words);

}  // namespace netsplit::kubernetes
