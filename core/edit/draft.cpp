#include "core/edit/draft.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/leading_number.h"
#include "core/base/some_options.h"
#include "core/edit/draft_names.h"
#include "core/edit/parts.h"
#include "core/edit/references.h"
#include "core/protocols/catalog.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/json_tree.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

constexpr std::size_t kWidth = 140;  ///< the width of a line, about as in the built-in scenarios

std::string_view contract_of(std::string_view role) {
  const RoleEntry* entry = find_role(role);
  return entry ? entry->contract : std::string_view();
}

/// Finds the default of an option of a role, or of one of its steps.
class OptionDefault final : public SomeOptions {
 public:
  OptionDefault(std::string_view role, std::string_view option, bool in_steps) : option_(option), in_steps_(in_steps) {
    if (const RoleEntry* entry = find_role(role)) entry->draft()->options(*this);
  }
  Duration time{};
  std::int64_t number = 0;

  void duration(std::string_view n, Duration& v, Duration, Duration, std::string_view) override {
    if (is_it(n)) time = v;
  }
  void integer(std::string_view n, std::int64_t& v, std::int64_t, std::int64_t, std::string_view) override {
    if (is_it(n)) number = v;
  }
  void items(std::string_view n, std::size_t, const std::function<void(Options&)>& item, std::string_view) override {
    if (!in_steps_ || n != "steps") return;
    inside_ = true;
    item(*this);
    inside_ = false;
  }

 private:
  bool is_it(std::string_view name) const { return name == option_ && inside_ == in_steps_; }
  std::string_view option_;
  bool in_steps_;
  bool inside_ = false;
};

void read_timeout_and_attempts(std::string_view text, std::string_view role, DraftLine& line) {
  const LineKind& kind = *line.kind;
  const bool step = kind.option == "steps";
  if (!kind.timeout.empty()) {
    const std::string written = plain_json(json_at(text, path_to(line.options, kind.timeout)));
    line.timeout = parse_duration(written).value_or(OptionDefault(role, kind.timeout, step).time);
  }
  if (kind.attempts.empty()) return;
  const std::string_view written = json_at(text, path_to(line.options, kind.attempts));
  std::int64_t number = OptionDefault(role, kind.attempts, step).number;
  if (!written.empty()) number = leading_number(written);
  line.attempts = static_cast<int>(number) + kind.first_attempt;
}

/// Finds the lines that begin at one part.
class LineFinder {
 public:
  LineFinder(std::string_view text, const References& references, std::vector<DraftPart>& parts, std::size_t from)
      : text_(text),
        references_(references),
        parts_(parts),
        part_(parts[from]),
        config_(fmt::format("/nodes/{}/config", from)) {}

  void find() {
    for (const LineKind& kind : line_kinds()) {
      if (kind.from != part_.role || !kind.becomes.empty()) continue;
      kind.option == "steps" ? find_steps(kind) : find_named(kind, path_to(config_, kind.option), config_);
    }
  }

 private:
  void find_steps(const LineKind& kind) {
    const std::string steps = path_to(config_, "steps");
    for (std::size_t i = 0; i < json_size(text_, steps); ++i) {
      const std::string step = path_to(steps, i);
      if (plain_json(json_at(text_, path_to(step, "do"))) == kind.action) find_named(kind, path_to(step, "to"), step);
    }
  }

  void find_named(const LineKind& kind, const std::string& place, const std::string& options) {
    const std::string_view value = json_at(text_, place);
    if (value.empty()) return find_unnamed(kind, options);
    if (value.front() != '[') return add(kind, plain_json(value), place, options);
    for (std::size_t i = 0; i < json_size(text_, place); ++i)
      add(kind, plain_json(json_at(text_, path_to(place, i))), path_to(place, i), options);
  }

  /// A client that names no servers asks all of them.
  void find_unnamed(const LineKind& kind, const std::string& options) {
    const RoleEntry* role = find_role(part_.role);
    if (kind.option != "servers" || !role || role->asks != kind.to) return;
    for (std::size_t i = 0; i < parts_.size(); ++i)
      if (contract_of(parts_[i].role) == kind.to) add(kind, i, {}, options);
  }

  void add(const LineKind& kind, const std::string& name, const std::string& place, const std::string& options) {
    for (const std::size_t to : references_.parts_called(name))
      if (contract_of(parts_[to].role) == kind.to) add(kind, to, place, options);
  }
  void add(const LineKind& kind, std::size_t to, const std::string& place, const std::string& options) {
    DraftLine line{&kind, to, place, options};
    read_timeout_and_attempts(text_, part_.role, line);
    part_.lines.push_back(std::move(line));
  }

  std::string_view text_;
  const References& references_;
  std::vector<DraftPart>& parts_;
  DraftPart& part_;
  std::string config_;
};

bool has_line(const DraftPart& from, std::size_t to) {
  return std::any_of(from.lines.begin(), from.lines.end(), [&](const DraftLine& line) { return line.to == to; });
}

const LineKind* kind_between(const DraftPart& from, const DraftPart& to) {
  const auto kinds = line_kinds();
  const std::string_view answers = contract_of(to.role);
  const auto found = std::find_if(kinds.begin(), kinds.end(),
                                  [&](const LineKind& k) { return k.from == from.role && k.to == answers; });
  return found == kinds.end() || answers.empty() ? nullptr : &*found;
}

std::string connect_error(const DraftPart& from, const DraftPart& to) {
  std::vector<std::string_view> can;
  for (const PartKind& kind : part_kinds())
    for (const LineKind& line : line_kinds())
      if (line.from == from.role && line.to == contract_of(kind.role) && (can.empty() || can.back() != kind.label))
        can.push_back(kind.label);
  const std::string_view what = to.kind ? to.kind->label : std::string_view(to.role);
  if (can.empty()) return fmt::format("{} asks nobody: others ask it", from.name);
  return fmt::format("found {} ({}), expected one that {} can ask: {}", to.name, what, from.name, fmt::join(can, ", "));
}

/// Adds a name to a list of nodes to ask.
std::string with_name(std::string_view text, const std::string& place, std::string_view name) {
  const std::string_view value = json_at(text, place);
  if (value.empty() || value == "[]" || place.ends_with("/parent")) return with_json(text, place, quoted_json(name));
  if (value.front() == '[') return with_json(text, place + "/-", quoted_json(name));
  return with_json(text, place, fmt::format("[{}, {}]", value, quoted_json(name)));
}

std::string with_step(std::string_view text, const std::string& config, const LineKind& kind, std::string_view to) {
  const std::string steps = path_to(config, "steps");
  std::string next(text);
  if (json_at(next, config).empty()) next = with_json(next, config, "{}");
  // Work that was given as one number becomes a step of its own, before the others.
  if (json_at(next, steps).empty()) {
    const std::string time(json_at(next, path_to(config, "processing")));
    next = without_json(next, path_to(config, "processing"));
    next = with_json(next, steps, fmt::format("[{{\"time\": {}}}]", time.empty() ? "\"20ms\"" : time));
  }
  const std::string step = fmt::format("{{\"do\": \"{}\", \"to\": {}{}{}}}", kind.action, quoted_json(to),
                                       kind.details.empty() ? "" : ", ", kind.details);
  return with_rows(with_json(next, steps + "/-", step), steps, kWidth);
}

}  // namespace

std::string empty_draft(std::string_view title) {
  return fmt::format(
      "{{\n  \"version\": 1,\n  \"title\": {},\n  \"until\": \"60s\",\n  \"nodes\": [],\n"
      "  \"network\": {{\"default\": {{\"latency\": {{\"uniform\": [\"1ms\", \"2ms\"]}}}}}}\n}}\n",
      quoted_json(title));
}

bool is_empty_draft(std::string_view text) {
  const auto parsed = JsonTree::parse(text);
  return std::holds_alternative<JsonTree>(parsed) && json_at(text, "/nodes").starts_with('[') &&
         json_size(text, "/nodes") == 0 && json_at(text, "/compare").empty();
}

Expected<Scenario> load_stage(std::string_view text, std::string_view name, const LoadOptions& options) {
  if (!is_empty_draft(text)) return load_scenario(text, name, options);
  constexpr std::size_t kLongestTitle = 80;
  Scenario empty;
  empty.name = name;
  empty.title = one_line(plain_json(json_at(text, "/title")), kLongestTitle);
  empty.text = text;
  empty.seed = empty.spec.seed = options.seed.value_or(empty.seed);
  return empty;
}

Expected<std::vector<DraftPart>> drawn_parts(std::string_view text) {
  const auto read = References::read(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const References& references = std::get<References>(read);
  std::vector<DraftPart> parts;
  for (const References::Entry& entry : references.entries)
    parts.push_back({entry.name, entry.role, kind_of_role(entry.role), entry.nodes, {}});
  for (std::size_t i = 0; i < parts.size(); ++i) LineFinder(text, references, parts, i).find();
  return parts;
}

Expected<std::string> with_part(std::string_view text, const PartKind& kind, std::string* name) {
  const auto parts = drawn_parts(text);
  if (const auto* error = std::get_if<InputError>(&parts)) return *error;
  const std::string called = free_name(std::get<0>(parts), kind.name, kind.count);
  if (name) *name = called;
  std::string config(kind.config);
  if (const auto at = config.find('$'); at != std::string::npos) config.replace(at, 1, called);
  return with_json(text, "/nodes/-",
                   fmt::format("{{\"name\": {}, \"role\": \"{}\"{}{}}}", quoted_json(called), kind.role,
                               config.empty() ? "" : ", \"config\": ", config));
}

Expected<std::string> connected(std::string_view text, std::size_t from, std::size_t to) {
  const auto read = drawn_parts(text);
  if (const auto* error = std::get_if<InputError>(&read)) return *error;
  const auto& parts = std::get<0>(read);
  if (from >= parts.size() || to >= parts.size()) return std::string(text);
  if (from == to) return InputError{"", "found one part at both ends, expected two"};
  const LineKind* kind = kind_between(parts[from], parts[to]);
  if (!kind && kind_between(parts[to], parts[from])) return connected(text, to, from);
  if (!kind) return InputError{"", connect_error(parts[from], parts[to])};
  if (has_line(parts[from], to)) return std::string(text);
  const std::string config = fmt::format("/nodes/{}/config", from);
  std::string next(text);
  if (!kind->becomes.empty()) {
    if (!parts[from].lines.empty())
      return InputError{"", fmt::format("found {}, which ask {} already; expected other clients for {}",
                                        parts[from].name, parts[parts[from].lines[0].to].name, parts[to].name)};
    next = with_json(next, fmt::format("/nodes/{}/role", from), quoted_json(kind->becomes));
    const auto options = JsonTree::parse(kind->becomes_with);
    if (const auto* tree = std::get_if<JsonTree>(&options))
      tree->root().for_each([&](Json option) {
        next = with_json(next, path_to(config, option.key()), json_at(kind->becomes_with, path_to({}, option.key())));
      });
  }
  if (kind->option == "steps") return settled(with_step(next, config, *kind, parts[to].name));
  if (kind->option == "parent" && parts[to].nodes.size() > 1)
    return InputError{"", fmt::format("found {}, which are several; expected one, such as a load balancer before them",
                                      parts[to].name)};
  if (json_at(next, config).empty()) next = with_json(next, config, "{}");
  return settled(with_name(next, path_to(config, kind->option), parts[to].name));
}

bool can_connect(const std::vector<DraftPart>& parts, std::size_t from, std::size_t to) {
  if (from == to || has_line(parts[from], to) || has_line(parts[to], from)) return false;
  const auto fits = [&](const DraftPart& one, const DraftPart& other) {
    const LineKind* kind = kind_between(one, other);
    return kind && (kind->becomes.empty() || one.lines.empty());
  };
  return fits(parts[from], parts[to]) || (!kind_between(parts[from], parts[to]) && fits(parts[to], parts[from]));
}

Expected<std::string> disconnected(std::string_view text, const DraftLine& line) {
  if (line.place.empty()) return std::string(text);
  const bool step = line.kind->option == "steps";
  const bool one_of_several = line.place.back() >= '0' && line.place.back() <= '9';
  const std::string list = one_of_several ? line.place.substr(0, line.place.rfind('/')) : line.place;
  if (one_of_several && json_size(text, list) > 1) return without_json(text, line.place);
  if (!step) return with_json(text, list, "[]");
  return with_rows(without_json(text, line.options), line.options.substr(0, line.options.rfind('/')), kWidth);
}

std::string with_timeout(std::string_view text, const DraftLine& line, Duration timeout) {
  return with_json(text, path_to(line.options, line.kind->timeout), quoted_json(format_duration(timeout)));
}

std::string with_attempts(std::string_view text, const DraftLine& line, int attempts) {
  return with_json(text, path_to(line.options, line.kind->attempts),
                   fmt::to_string(std::max(1, attempts) - line.kind->first_attempt));
}

std::string with_kind(std::string_view text, const DraftLine& line, const LineKind& kind) {
  return with_json(text, path_to(line.options, "do"), quoted_json(kind.action));
}

}  // namespace netsplit
