#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/scenario/scenario.h"

// A scenario as it is drawn: parts, and lines between them. All works on its JSON text and gives another one, in which everything
// stays as its author wrote it but for what was asked for. core/edit/parts.h has the kinds of parts and lines.
namespace netsplit {

struct LineKind;
struct PartKind;

/// "calls stock, 400 ms, 3 attempts"
struct DraftLine {
  const LineKind* kind = nullptr;
  std::size_t to = 0;  ///< of the parts
  std::string
      place;  ///< of the step, or of the name in a list, as a JSON pointer; empty when it follows from nobody being named
  std::string options;  ///< of the object that says how patient it is
  Duration timeout{};   ///< 0: it has none
  int attempts = 0;     ///< 0: it has no number of them
};

/// An entry of "nodes".
struct DraftPart {
  std::string name;  ///< "db1..db3"
  std::string role;
  const PartKind* kind = nullptr;  ///< null for a role that no kind has
  std::vector<std::string> nodes;  ///< "db1", "db2", "db3"
  std::vector<DraftLine> lines;    ///< that begin here
};

/// The text of an empty stage.
std::string empty_draft(std::string_view title);
bool is_empty_draft(std::string_view text);
/// As load_scenario, but an empty stage is taken, too: nothing can run on it, but it can be open, to be drawn on.
Expected<Scenario> load_stage(std::string_view text, std::string_view name, const LoadOptions& options = {});
Expected<std::vector<DraftPart>> drawn_parts(std::string_view text);

/// A further part of this kind, which stands behind all others. `name`, when given, takes what it is called.
Expected<std::string> with_part(std::string_view text, const PartKind& kind, std::string* name = nullptr);
Expected<std::string> without_part(std::string_view text, std::size_t part);
/// Its name without numbers: "db" for "db1..db3". Whoever names it does so by its new name.
Expected<std::string> renamed(std::string_view text, std::size_t part, std::string_view stem);
Expected<std::string> with_count(std::string_view text, std::size_t part, int count);
/// What has to be set so that there are so many more of them, and whoever asks them knows of all; nothing in a text that can't be
/// read. Whether the scenario can still be loaded is not checked.
std::vector<Setting> settings_for_more(std::string_view text, std::size_t part, int more);

/// A line from one part to another. Where only the other could ask this one, as workers a queue, it goes the other way.
Expected<std::string> connected(std::string_view text, std::size_t from, std::size_t to);
/// Whether there can be such a line, one way or the other, and there is none yet.
bool can_connect(const std::vector<DraftPart>& parts, std::size_t from, std::size_t to);
Expected<std::string> disconnected(std::string_view text, const DraftLine& line);
std::string with_timeout(std::string_view text, const DraftLine& line, Duration timeout);
std::string with_attempts(std::string_view text, const DraftLine& line, int attempts);
/// The same line as another kind of step: reads in place of writes.
std::string with_kind(std::string_view text, const DraftLine& line, const LineKind& kind);

/// What is common to all names of a part: "db" of "db1..db3", "api" of "api".
std::string_view stem_of_part(std::string_view name);

}  // namespace netsplit
