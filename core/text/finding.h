#pragma once
#include <concepts>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/file_location.h"
#include "core/base/time.h"
#include "core/text/plain_text.h"

namespace netsplit {
class JsonText;
}

// What rules find, as values. Reports turn them into sentences.
namespace netsplit::advice {

/// A clause whose arguments are not yet filled in. Users' text is only ever an argument.
struct Message {
  struct Argument {
    Argument(std::string value) : text(std::move(value)) {}
    Argument(std::string_view value) : text(value) {}
    Argument(const char* value) : text(value) {}
    Argument(char) = delete;
    Argument(std::integral auto value) : text(std::to_string(value)) {}
    Argument(Duration value) : text(format_duration(value)), time(value) {}
    bool operator==(const Argument&) const = default;

    std::string text;
    std::optional<Duration> time;
  };

  Message() = default;
  /// REQUIRES: `words` is a constant in the syntax of fmt, with plain fields only.
  template <class... Values>
  Message(const char* words, const Values&... values) : pattern(words), arguments{Argument(values)...} {}

  bool empty() const { return pattern.empty(); }
  std::string text(std::string (*time_text)(Duration) = nullptr) const;
  bool operator==(const Message&) const = default;

  std::string_view pattern;
  std::vector<Argument> arguments;
};

struct Finding {
  std::string rule;          ///< A released id without spaces or colons: "one-replica".
  std::string subject = {};  ///< "deployment/web"; empty if it is about the whole system.
  Message problem = {};
  Message change = {};  ///< What to do; may be empty.
  FileLocation place = {};
  ReportLevel level = ReportLevel::error;

  /// "one-replica:deployment/web". It stays the same when lines move, so users can list it among their accepted risks.
  std::string id() const { return subject.empty() ? rule : rule + ':' + subject; }
  /// "app.yaml:12: deployment/web: it has one replica; run two", safe to print in one line.
  std::string sentence() const;
  bool operator==(const Finding&) const = default;
};

/// "app.yaml:12"; empty if no file has the place.
std::string place_text(const FileLocation& place);
std::string_view level_name(ReportLevel level);
/// Adds one object to the open array.
void put_finding(JsonText& json, const Finding& finding);
/// One line for each rule: its first finding, and the subjects of the others.
std::vector<std::string> summary_lines(std::span<const Finding> findings);

}  // namespace netsplit::advice
