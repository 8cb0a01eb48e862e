#include "core/edit/knobs.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/protocols/catalog.h"
#include "core/protocols/file_option.h"
#include "core/protocols/parts/written_config.h"
#include "core/protocols/preset.h"
#include "core/scenario/fields/aliases.h"
#include "core/scenario/fields/read_fields.h"
#include "core/scenario/fields/read_values.h"
#include "core/scenario/fields/scenario_fields.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

constexpr Duration kLongestDraw = std::chrono::hours{24};
constexpr std::size_t kMostNamed = 3;

/// A name, or the first few of a list of them.
std::string names_in(Json json) {
  if (json.is(Json::Kind::string)) return std::string(json.text());
  std::string names;
  std::size_t named = 0;
  if (json.is(Json::Kind::array))
    json.for_each([&](Json name) {
      if (!name.is(Json::Kind::string) || ++named > kMostNamed) return;
      names += (named > 1 ? ", " : "") + std::string(name.text());
    });
  return named > kMostNamed ? names + " \xe2\x80\xa6" : names;
}

/// What people would call an entry of a list: "slow stock", "call payment, stock", "shop to stock".
std::string title_of_entry(Json entry) {
  std::string title;
  for (const std::string_view key : {"do", "name", "node", "nodes", "from", "to"}) {
    const auto said = json_field(entry, key);
    const std::string names = said ? names_in(*said) : std::string();
    if (names.empty()) continue;
    if (!title.empty()) title += key == "to" && json_field(entry, "from") ? " to " : " ";
    title += names;
  }
  const auto path = json_field(entry, "path");
  return title.empty() && path ? names_in(*path) : title;
}

/// The name of a list's entry: "step 1" for the list "steps".
std::string entry_name(std::string_view list, std::size_t index) {
  if (list == "policies") list = "policy";
  if (list.ends_with('s')) list.remove_suffix(1);
  return fmt::format("{} {}", list, index + 1);
}

/// Visits the declared fields and makes a knob of each. It also reads their values, because those decide which fields follow.
class KnobFields final : public Fields {
 public:
  KnobFields(std::optional<Json> json, std::string path, std::vector<KnobGroup>& groups, std::size_t group,
             std::string part = {})
      : json_(json), path_(std::move(path)), groups_(groups), group_(group), part_(std::move(part)) {}

  void duration(std::string_view n, Duration& v, Duration lo, Duration hi, std::string_view doc) override {
    const auto j = take(n);
    if (j) v = read_duration(*j, at(n), lo, hi);
    add(n, Knob::Kind::duration, v.count(), lo.count(), hi.count(), j.has_value(), doc);
  }
  void integer(std::string_view n, std::int64_t& v, std::int64_t lo, std::int64_t hi, std::string_view doc) override {
    const auto j = take(n);
    if (j) v = read_integer(*j, at(n), lo, hi);
    add(n, Knob::Kind::whole, v, lo, hi, j.has_value(), doc);
  }
  void whole(std::string_view n, std::uint64_t& v, std::uint64_t lo, std::uint64_t hi, std::string_view doc) override {
    const auto j = take(n);
    if (j) v = read_whole(*j, at(n), lo, hi);
    if (at(n) == "/version") {
      version_ = v;
      return;
    }
    add(n, Knob::Kind::whole, signed_of(v), signed_of(lo), signed_of(hi), j.has_value(), doc);
  }
  void ratio(std::string_view n, Ratio& v, std::string_view doc) override {
    const Ratio most = largest_ratio(n);
    const auto j = take(n);
    if (j) v = read_share(*j, at(n), most);
    add(n, most == Ratio::one() ? Knob::Kind::share : Knob::Kind::factor, signed_of(v.ppb), 0, signed_of(most.ppb),
        j.has_value(), doc);
  }
  void factor(std::string_view n, Ratio& v, Ratio lo, Ratio hi, std::string_view doc) override {
    fraction(n, Knob::Kind::factor, v, lo, hi, doc);
  }
  void rate(std::string_view n, Rate& v, Rate lo, Rate hi, std::string_view doc) override {
    fraction(n, Knob::Kind::rate, v.per_second, lo.per_second, hi.per_second, doc);
  }
  bool alias(const Alias& alias) override {
    const bool used = uses_alias(json_, alias);
    if (used || !alias.if_duration) unused_spellings_.push_back(used ? alias.of : alias.name);
    return used;
  }
  void flag(std::string_view n, bool& v, std::string_view doc) override {
    const auto j = take(n);
    if (j) v = j->text() == "true";
    add(n, Knob::Kind::flag, v ? 1 : 0, 0, 1, j.has_value(), doc);
  }
  void choice(std::string_view n, int& v, std::span<const std::string_view> names, std::string_view doc) override {
    const auto j = take(n);
    if (j) v = static_cast<int>(read_word(*j, at(n), names));
    if (n == "mutation" || n == "do") return;  // These change what the thing is, not a setting of it.
    add(n, Knob::Kind::choice, v, 0, static_cast<std::int64_t>(names.size()) - 1, j.has_value(), doc);
    groups_[group_].knobs.back().words.assign(names.begin(), names.end());
  }
  void bandwidth(std::string_view n, std::uint64_t& v, std::string_view doc) override {
    amount_of_bytes(n, Knob::Kind::bandwidth, v, &parse_bandwidth, doc);
  }
  void size(std::string_view n, std::uint64_t& v, std::string_view doc) override {
    amount_of_bytes(n, Knob::Kind::bytes, v, &parse_size, doc);
  }
  void distribution(std::string_view n, Distribution& v, std::string_view doc) override {
    const auto j = take(n);
    if (j && !j->is(Json::Kind::string)) return inside_distribution(n, *j, doc);
    if (j) v = read_distribution(*j, at(n));
    if (v.kind == Distribution::Kind::constant)
      add(n, Knob::Kind::duration, v.a.count(), 0, Duration(kLongestDraw).count(), j.has_value(), doc);
  }

  void object(std::string_view n, const Visit& members, std::string_view) override {
    if (path_.empty() && n != "defaults" && n != "network") return;  // The other sections don't describe the system.
    if (n == "position") return;
    std::size_t group = group_;
    if (path_.empty() && n == "network") group = begin({KnobGroup::Of::network, 0, 0, "network", {}});
    const bool whole = n == "default" || n == "network";
    KnobFields inner(take(n), at(n), groups_, group, whole ? part_ : joined(n == "defaults" ? "all nodes" : n));
    members(inner);
  }
  void list(std::string_view n, std::size_t, const Visit& item, std::string_view) override {
    const auto j = take(n);
    if (!j || (path_.empty() && n != "nodes" && n != "faults")) return;
    if (n.ends_with("_notes")) return;  // What an import has noted is no setting.
    std::size_t i = 0;
    j->for_each([&](Json entry) {
      const std::string path = path_to(at(n), i);
      const std::string title = title_of_entry(entry);
      const bool own = path_.empty() || n == "links";
      const auto of = n == "nodes" ? KnobGroup::Of::nodes : n == "links" ? KnobGroup::Of::link : KnobGroup::Of::fault;
      const std::size_t group = own ? begin({of, i, 1, title, {}}) : group_;
      KnobFields inner(entry, path, groups_, group,
                       own ? std::string() : joined(title.empty() ? entry_name(n, i) : title));
      inner.version_ = version_;
      item(inner);
      ++i;
    });
  }
  void new_names(std::string_view n, std::vector<std::string>& v, std::string_view) override {
    if (const auto j = take(n)) v = expand_range(j->text());
    KnobGroup& own = groups_[group_];
    own.count = v.size();
    own.first = 0;
    for (std::size_t i = 0; i < group_; ++i)
      if (groups_[i].of == KnobGroup::Of::nodes) own.first += groups_[i].count;
  }
  void word(std::string_view n, std::string& v, std::span<const std::string_view> words, std::string_view) override {
    if (const auto j = take(n)) v = words[read_word(*j, at(n), words)];
  }
  void role_options(std::string_view n, const std::string& role, std::string_view) override {
    const RoleEntry* entry = find_role(role);
    if (!entry) return;
    KnobFields inner(take(n), at(n), groups_, group_);
    visit_config(role, *draft_like(*entry, parts::field_text(json_, "like"), version_), {take(n), at(n)}, inner);
  }
  void command(CommandDraft& draft, const More& more) override {
    const auto j = take("do");
    if (!j) return;
    draft.verb = j->text();
    command_fields(*this, draft, draft.verb);
    more(*this, draft.verb);
  }

  void required(std::string_view) override {}
  void text(std::string_view, std::string&, std::size_t, std::string_view) override {}
  void node(std::string_view, NodeId&, std::string_view) override {}
  void nodes(std::string_view, std::vector<NodeId>&, std::string_view) override {}
  void moment(std::string_view, std::optional<Time>&, std::string_view) override {}
  void amount(std::string_view, std::optional<Amount>&, std::optional<Amount::Unit>, std::string_view) override {}
  void texts(std::string_view, std::vector<std::string>&, std::string_view) override {}
  void groups(std::string_view, std::string_view) override {}
  void place(std::string_view, std::string&, std::string_view) override {}
  void target(std::string_view, NodeId&, std::vector<Post>&, std::string_view) override {}
  void targets(std::string_view, std::vector<NodeId>&, std::vector<Post>&, std::string_view) override {}
  void config_change(std::string_view, std::string&, std::string_view) override {}
  void request(std::string_view, NodeId, Value&, std::string_view) override {}

 private:
  static std::int64_t signed_of(std::uint64_t n) {
    return static_cast<std::int64_t>(std::min<std::uint64_t>(n, std::uint64_t{1} << 62));
  }
  std::optional<Json> take(std::string_view name) const { return json_field(json_, name); }
  std::string at(std::string_view name) const { return path_to(path_, name); }
  std::string joined(std::string_view part) const {
    return part_.empty() ? std::string(part) : fmt::format("{}, {}", part_, part);
  }
  std::size_t begin(KnobGroup group) {
    groups_.push_back(std::move(group));
    return groups_.size() - 1;
  }

  void add(std::string_view name, Knob::Kind kind, std::int64_t value, std::int64_t lo, std::int64_t hi, bool written,
           std::string_view doc) {
    if (lo < hi && std::find(unused_spellings_.begin(), unused_spellings_.end(), name) == unused_spellings_.end())
      groups_[group_].knobs.push_back(
          {at(name), std::string(name), part_, kind, value, lo, hi, {}, written, false, std::string(doc)});
  }
  void fraction(std::string_view n, Knob::Kind kind, Ratio& v, Ratio lo, Ratio hi, std::string_view doc) {
    const auto j = take(n);
    if (j) v = read_ratio(*j, at(n), lo, hi);
    add(n, kind, signed_of(v.ppb), signed_of(lo.ppb), signed_of(hi.ppb), j.has_value(), doc);
  }
  void amount_of_bytes(std::string_view n, Knob::Kind kind, std::uint64_t& v,
                       std::optional<std::uint64_t> (*parse)(std::string_view), std::string_view doc) {
    const auto j = take(n);
    if (j) v = parse(j->text()).value_or(0);
    add(n, kind, signed_of(v), 0, std::int64_t{1'000'000'000'000}, j.has_value(), doc);
  }
  /// Adds knobs for the durations in a distribution: {"uniform": ["1ms", "3ms"]}, {"exponential": {"mean": "9ms"}}.
  void inside_distribution(std::string_view n, Json json, std::string_view doc) {
    json.for_each([&](Json kind) {
      if (kind.key() == "table" || kind.key() == "mixture") return;
      const std::string path = path_to(at(n), kind.key());
      std::vector<std::size_t> ends;
      std::size_t i = 0;
      kind.for_each([&](Json part) {
        const bool end = kind.is(Json::Kind::array);
        const std::string step = end ? fmt::to_string(i) : std::string(part.key());
        const auto value = part.is(Json::Kind::string) ? parse_duration(part.text()) : std::nullopt;
        const std::string_view said = !end ? std::string_view(step) : i == 0 ? "at least" : "at most";
        ++i;
        if (!value) return;
        add(n, Knob::Kind::duration, value->count(), 0, Duration(kLongestDraw).count(), true, doc);
        Knob& knob = groups_[group_].knobs.back();
        knob.path = path_to(path, step);
        knob.name = fmt::format("{}, {}", n, said);
        if (end) ends.push_back(groups_[group_].knobs.size() - 1);
      });
      if (ends.size() != 2) return;
      Knob& low = groups_[group_].knobs[ends[0]];
      Knob& high = groups_[group_].knobs[ends[1]];
      low.at_most = high.value;
      high.at_least = low.value;
    });
  }

  std::optional<Json> json_;
  std::string path_;
  std::vector<KnobGroup>& groups_;
  std::size_t group_;
  std::string part_;
  std::uint64_t version_ = 1;                       ///< Known at the top level, and in the entries of its lists.
  std::vector<std::string_view> unused_spellings_;  ///< An option with two spellings has one knob.
};

/// Limits moments to the length of the run, since a later one would have no effect.
void keep_within(std::vector<KnobGroup>& groups, Time until) {
  for (KnobGroup& group : groups)
    for (Knob& knob : group.knobs) {
      const bool moment = group.of == KnobGroup::Of::fault && knob.name == "at";
      knob.even = moment || knob.path == "/seed";
      if (moment) knob.at_most = std::max(knob.value, until.count());
    }
}

}  // namespace

std::vector<KnobGroup> knobs_of(std::string_view text) {
  const auto parsed = JsonTree::parse(text);
  const auto* tree = std::get_if<JsonTree>(&parsed);
  if (!tree) return {};
  std::vector<KnobGroup> groups(1);
  groups.front().title = "run";
  ScenarioDraft draft;
  try {
    KnobFields fields(tree->root(), "", groups, 0);
    scenario_fields(fields, draft);
  } catch (const Refusal&) {
    return {};
  }
  keep_within(groups, draft.scenario.until);
  return groups;
}

}  // namespace netsplit
