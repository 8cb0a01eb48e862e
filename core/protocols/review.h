#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/base/assumption.h"
#include "core/text/cursor.h"
#include "core/text/finding.h"

namespace netsplit {

struct UserFile;

/// What is known about the user's files before any run. It does not change a status.
struct InputReview {
  std::vector<advice::Finding> findings;
  std::vector<Assumption> assumptions;
  bool operator==(const InputReview&) const = default;
};

namespace advice {

struct Rule;

/// One object of a YAML or JSON file, as a Rule::check sees it.
struct FileCheck {
  Cursor object;
  const Rule& rule;
  std::vector<Finding>& findings;

  /// The object has all its values, so no argument of `problem` may be one that could be a secret.
  void report(const std::string& subject, const Cursor& place, Message problem);
};

/// What the checks of all rules find, in the order of the files. Files that are neither YAML nor JSON are passed over.
std::vector<Finding> check_files(std::span<const UserFile> files);

}  // namespace advice
}  // namespace netsplit
