#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/file_location.h"

// What is decided without the user's files. core/protocols/assumptions.h has the tables, and the user's overrides.
namespace netsplit {

/// A row of a table of assumptions.
struct AssumptionKind {
  std::string_view id;        ///< A released name.
  std::string_view sentence;  ///< Each {} stands for the next argument.
  /// Says what is expected in place of a stated value, or nothing if it is valid. Null for a statement, which takes yes or no.
  std::string (*check)(std::string_view value) = nullptr;
  ReportLevel level = ReportLevel::info;
};

struct Assumption {
  const AssumptionKind* kind = nullptr;
  std::vector<std::string> arguments = {};  ///< Never a value that may be a secret.
  std::string subject = {};                 ///< Empty if it is about the whole system.
  FileLocation place = {};
  std::optional<std::string> stated = {};  ///< The user's value.
  std::vector<std::string> covers = {};    ///< Subjects that can each be given a value of their own.

  std::string_view id() const { return kind->id; }
  /// ID or ID:SUBJECT, as --assume takes it.
  std::string name() const { return std::string(id()) + (subject.empty() ? "" : ':' + subject); }
  bool is_denied() const { return !kind->check && stated == "no"; }
  ReportLevel level() const { return is_denied() ? ReportLevel::warning : stated ? ReportLevel::info : kind->level; }
  std::string text() const;
  /// The sentence, and the name in brackets.
  std::string line() const { return text() + " [" + name() + ']'; }
  bool operator==(const Assumption&) const = default;
};

/// REQUIRES: the table has this id, and outlives the result.
Assumption make_assumption(std::span<const AssumptionKind> table, std::string_view id,
                           std::vector<std::string> arguments);
void assume_once(std::vector<Assumption>& assumed, Assumption assumption);
/// Each one's text().
std::vector<std::string> assumption_texts(std::span<const Assumption> assumed);

}  // namespace netsplit
