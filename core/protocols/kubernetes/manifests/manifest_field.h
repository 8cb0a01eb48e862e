#pragma once
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/manifests.h"
#include "core/protocols/kubernetes/objects/object.h"

// Reads the fields of a manifest, and says what is wrong with one as the API server would (apimachinery's field errors, with
// strict field validation). The first problem is kept; after it, reading goes on with harmless values.
// Reading also takes every value that changes nothing out of the document, so what remains of it holds no secret.
namespace netsplit::kubernetes {

inline constexpr std::int64_t kMostInt32 = 2'147'483'647;
inline constexpr std::int64_t kMostManifestReplicas = 150'000;

struct ManifestReading {
  const ManifestTools& tools;
  std::string subject;  ///< `Deployment "web"`
  std::optional<std::string> problem;
  std::set<std::string> ignored;
  std::uint64_t rest = 0;     ///< a sum over the values that were taken out, and their places
  std::size_t rest_from = 0;  ///< how much of a path doesn't count for that
};

/// A place in a manifest, where something may be. Null counts as nothing. Lists of names are parted by spaces.
class ManifestField {
 public:
  ManifestField(ManifestReading& reading, Yaml& document)
      : reading_(&reading), value_(&document), line_(document.line) {}

  explicit operator bool() const { return value_ && value_->shape != Yaml::Shape::null; }
  ManifestField operator[](std::string_view name) const;
  ManifestReading& reading() const { return *reading_; }
  const std::string& path() const { return path_; }
  /// REQUIRES: something is there.
  Yaml& value() const { return *value_; }

  /// It is an object with no other fields than these. Those that are `ignored` are listed, the `quiet` ones are not; both keep
  /// their names and lose their values. The caller has to read all of `read`.
  ManifestField with(std::string_view read, std::string_view ignored = {}, std::string_view quiet = {}) const;
  /// Takes these fields out without a trace: the server has written them.
  void drop(std::string_view names) const;
  /// Takes out all fields but these.
  void keep_only(std::string_view names) const;
  void ignore(bool listed = true) const;
  /// Counts for `rest`, and stays.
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
  /// What is longer than a year counts as one.
  Duration seconds(Duration otherwise, std::int64_t least = 0, std::int64_t most = INT64_MAX) const;
  /// The number of the word; 0, the first, when nothing is there.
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
