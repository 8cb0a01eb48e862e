#include "core/scenario/compare/side_by_side.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/leading_number.h"
#include "core/base/sort_stably.h"
#include "core/contracts/database.h"
#include "core/protocols/family.h"
#include "core/scenario/compare/side_writer.h"
#include "core/scenario/fields/name_collector.h"
#include "core/scenario/fields/read_fields.h"
#include "core/scenario/fields/read_values.h"
#include "core/text/json_edit.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

using Side = SideBySide::Side;

constexpr std::int64_t kMostServersCompared = 25;
constexpr std::size_t kLongestSideName = 14;  ///< a key prefix, which adds a dash, has at most 16 characters
constexpr std::size_t kMostPlacesCompared = 9;
constexpr std::size_t kLongestPlaceName = 32;

std::vector<std::string_view> contenders_roles() {
  std::vector<std::string_view> roles;
  for (const Contender& contender : contenders()) roles.push_back(contender.role);
  return roles;
}

void side_fields(Fields& f, std::vector<Side>& sides) {
  std::string role;
  std::string name;
  f.required("role");
  f.word("role", role, contenders_roles(), "What runs on the protocol's servers.");
  f.text("name", name, kLongestSideName,
         "What the names of its nodes begin with. A protocol that stands there twice needs one.");
  f.role_options("config", role, "Options of its servers, other than which nodes they work with.");
  if (!f.reading()) return;
  const auto is_it = [&](const Contender& c) { return c.role == role; };
  const Contender& contender = *std::find_if(contenders().begin(), contenders().end(), is_it);
  Side side{contender, name.empty() ? std::string(contender.name) : name,
            name.empty() ? std::string(contender.title) : fmt::format("{} ({})", contender.title, name)};
  f.check_that(
      is_name(side.name) && (side.name.back() < '0' || side.name.back() > '9'),
      fmt::format("found the name {}, expected letters, digits, - and _, with a letter first and no digit last",
                  in_quotes(name)));
  for (const Side& other : sides) {
    // Only `members` tell the claims which nodes belong together.
    const bool has_members =
        (contender.wires.data() == std::data(kMembersWire) || is_database(contender)) && contender.companions.empty();
    f.check_that(is_database(other.contender) == is_database(contender),
                 fmt::format("found {} beside {}, expected only databases or none: a database runs transactions, and "
                             "the others have other clients",
                             in_quotes(role), in_quotes(other.contender.role)));
    f.check_that(other.contender.role != role || has_members,
                 fmt::format("found {} for the second time, expected it once", in_quotes(role)));
    f.check_that(other.name != side.name, fmt::format("found two protocols called {}, expected a \"name\" of its own "
                                                      "for this one",
                                                      in_quotes(side.name)));
  }
  sides.push_back(std::move(side));
}

void compared_place_fields(Fields& f, std::vector<SideBySide::Place>& places) {
  SideBySide::Place place;
  f.text("region", place.region, kLongestPlaceName, "The region of the nodes here.");
  f.text("zone", place.zone, kLongestPlaceName, "Their zone.");
  f.flag("clients", place.clients,
         "Whether there are clients here. Those of a key-value store are all in the first such place.");
  if (!f.reading()) return;
  f.check_that(!place.region.empty() || !place.zone.empty(),
               "found no place, expected a \"region\", a \"zone\" or both");
  for (const std::string& name : {place.region, place.zone})
    f.check_that(
        name.empty() || is_name(name),
        fmt::format("found the name {}, expected letters, digits, - and _, with a letter first", in_quotes(name)));
  for (const SideBySide::Place& other : places)
    f.check_that(
        other.region.empty() == place.region.empty() && other.zone.empty() == place.zone.empty(),
        "found other fields than in the first place, expected a region in all or none, and a zone in all or none");
  places.push_back(std::move(place));
}

void check_compared_places(Fields& f, const SideBySide& c) {
  using Fault = SideBySide::Fault;
  const auto has_clients = [](const SideBySide::Place& place) { return place.clients; };
  f.check_that(c.places.empty() || std::any_of(c.places.begin(), c.places.end(), has_clients),
               "found no place with clients, expected at least one");
  for (const Side& side : c.sides)
    f.check_that(
        c.places.empty() || side.contender.transaction_client.empty(),
        fmt::format(
            "found \"places\" with {}, expected none: a commit protocol's one transaction is timed for equal latencies",
            in_quotes(side.contender.role)));
  if (c.fault != Fault::zone_down && c.fault != Fault::region_down) return;
  const char* kind = c.fault == Fault::zone_down ? "zone" : "region";
  std::vector<std::string_view> names;
  for (const SideBySide::Place& place : c.places)
    if (const std::string& name = place.name_for(c.fault);
        !name.empty() && std::find(names.begin(), names.end(), name) == names.end())
      names.push_back(name);
  f.check_that(!names.empty(), fmt::format("found the fault \"{0}_down\", expected \"places\" with a {0} each", kind));
  f.check_that(c.down.empty() || std::find(names.begin(), names.end(), c.down) != names.end(),
               fmt::format("found {} as \"down\", expected a {} of the places: {}", in_quotes(c.down), kind,
                           fmt::join(names, ", ")));
}

/// Throws a Refusal.
SideBySide read_comparison(std::string_view text) {
  const auto parsed = JsonTree::parse(json_at(text, "/compare"));
  SideBySide comparison;
  ReadContext context;
  read_object(std::get<JsonTree>(parsed).root(), "/compare", context,
              [&](Fields& f) { side_by_side_fields(f, comparison); });
  check_compared_workload(text, comparison);
  return comparison;
}

/// Appends entries to a list, and creates the list if it is missing.
std::string with_entries(std::string text, const std::string& list, const std::vector<std::string>& entries) {
  if (entries.empty()) return text;
  if (json_at(text, list).empty()) text = with_json(text, list, "[]");
  if (!json_at(text, list).starts_with('[')) return text;  // The loader reports this error.
  for (const std::string& entry : entries) text = with_json(text, list + "/-", entry);
  constexpr std::size_t kLongestRow = 120;
  return with_rows(text, list, kLongestRow);
}

/// Inserts links before the scenario's own, so that those override them.
std::string with_first_links(std::string text, std::vector<std::string> links) {
  if (links.empty()) return text;
  if (json_at(text, "/network").empty()) text = with_json(text, "/network", "{}");
  const std::string_view written = json_at(text, "/network/links");
  if (!json_at(text, "/network").starts_with('{') || !(written.empty() || written.starts_with('[')))
    return text;  // The loader reports this error.
  if (json_size(text, "/network/links") > 0) links.emplace_back(written.substr(1, written.size() - 2));
  return with_json(text, "/network/links", fmt::format("[{}]", fmt::join(links, ",\n    ")));
}

bool has_shorthand(std::string_view text) {
  return text.find("\"compare\"") != std::string_view::npos &&
         std::holds_alternative<JsonTree>(JsonTree::parse(text)) && !json_at(text, "/compare").empty();
}

}  // namespace

bool is_database(const Contender& contender) { return find_role(contender.role)->contract == database::kContract; }

bool SideBySide::of_databases() const { return is_database(sides.front().contender); }

const std::vector<Contender>& contenders() {
  static const std::vector<Contender> kAll = [] {
    std::vector<Contender> all;
    for (const Family* family : families())
      if (family->contenders)
        for (const Contender& contender : family->contenders()) all.push_back(contender);
    sort_stably(all, [](const Contender& a, const Contender& b) { return a.cost && !b.cost; });
    for (const RoleEntry& role : catalog()) {
      const auto is_listed = [&](const Contender& c) { return c.role == role.name; };
      if (role.contract != "kv" || std::any_of(all.begin(), all.end(), is_listed)) continue;
      NameCollector options(std::nullopt);
      role.draft()->options(options);
      if (std::find(options.names.begin(), options.names.end(), "members") != options.names.end())
        all.push_back({role.name, role.name, role.name.substr(0, role.name.find('.'))});
    }
    return all;
  }();
  return kAll;
}

void side_by_side_fields(Fields& f, SideBySide& comparison) {
  f.required("protocols");
  f.list(
      "protocols", SideBySide::kMost, [&](Fields& g) { side_fields(g, comparison.sides); },
      "Two or more protocols. Each gets servers and clients of its own, in a region of its own unless there are "
      "`places`.");
  f.integer("servers", comparison.servers, 2, kMostServersCompared,
            "How many servers each has; in a transaction, how many participants.");
  f.one_of(
      "fault", comparison.fault, SideBySide::kFaults,
      "What happens to each. The leader is whoever leads or coordinates then; without one, the first server is hit.");
  f.duration("at", comparison.at, kComparedClientsBegin, kLongest,
             "When the fault begins. A transaction is under way at that moment, also without a fault.");
  f.duration("for", comparison.lasts, 1us, kLongest, "How long the fault lasts.");
  const std::string client(default_client_of(database::kContract));
  f.role_options(
      "workload", client,
      fmt::format("For databases: options of every `{}`, other than whom it asks and its `key_prefix`.", client));
  f.list(
      "places", kMostPlacesCompared, [&](Fields& g) { compared_place_fields(g, comparison.places); },
      "Zones or regions. The servers of each protocol are dealt out to them in turn.");
  for (const PlaceLatency& way : kPlaceLatencies) {
    Distribution latency = Distribution::constant(way.usual);
    f.distribution(way.field, latency, way.doc);
  }
  f.text(
      "down", comparison.down, kLongestPlaceName,
      "The zone or region whose servers crash in `zone_down` or `region_down`; that of the first place when left out.");
  if (!f.reading()) return;
  f.check_that(comparison.sides.size() >= SideBySide::kFewest,
               "found fewer than two protocols, expected two to six: there is nothing to compare");
  check_compared_places(f, comparison);
}

std::optional<SideBySide> side_by_side_in(std::string_view text) {
  if (!has_shorthand(text)) return std::nullopt;
  try {
    return read_comparison(text);
  } catch (const Refusal&) {
    return std::nullopt;
  }
}

Expected<std::string> try_writing_out(std::string_view text) {
  if (!has_shorthand(text)) return std::string(text);
  try {
    const SideBySide comparison = read_comparison(text);
    std::vector<std::string> nodes;
    std::vector<std::string> faults;
    for (std::size_t side = 0; side < comparison.sides.size(); ++side) {
      const SideWriter writer(text, comparison, side);
      for (SideWriter::Entry& node : writer.nodes()) nodes.push_back(std::move(node.json));
      if (std::string fault = writer.fault(); !fault.empty()) faults.push_back(std::move(fault));
    }
    std::string rest = with_first_links(without_json(text, "/compare"), links_between_places(text, comparison));
    return with_entries(with_entries(std::move(rest), "/nodes", nodes), "/faults", faults);
  } catch (const Refusal& refusal) {
    return refusal.error;
  }
}

std::string written_out(std::string_view text) {
  auto written = try_writing_out(text);
  auto* whole = std::get_if<std::string>(&written);
  return whole ? std::move(*whole) : std::string(text);
}

InputError placed_in(std::string_view text, InputError error) {
  const std::vector<std::string> steps = steps_to(error.path);
  const auto comparison = side_by_side_in(text);
  constexpr std::string_view kLinks = "/network/links/";
  if (comparison && error.path.starts_with(kLinks)) {
    const auto link = static_cast<std::size_t>(leading_number(steps[2]));
    const std::size_t made = links_between_places(text, *comparison).size();
    if (link < made) return {"/compare/places", std::move(error.message)};
    error.path.replace(kLinks.size(), steps[2].size(), fmt::to_string(link - made));
  }
  if (!comparison || steps.size() < 2 || (steps[0] != "nodes" && steps[0] != "faults")) return error;
  auto entry = static_cast<std::size_t>(leading_number(steps[1]));
  const std::size_t written = json_size(text, "/" + steps[0]);
  if (entry < written) return error;
  if (steps[0] == "faults") return {"/compare/fault", std::move(error.message)};
  entry -= written;
  for (std::size_t side = 0; side < comparison->sides.size(); ++side) {
    const std::vector<SideWriter::Entry> entries = SideWriter(text, *comparison, side).nodes();
    if (entry >= entries.size()) {
      entry -= entries.size();
      continue;
    }
    constexpr std::string_view kConfig = "/config";
    const std::size_t config = error.path.find(kConfig);
    const std::string& from = entries[entry].config_from;
    error.path = from.empty() || config == std::string::npos ? path_to("/compare/protocols", side)
                                                             : from + error.path.substr(config + kConfig.size());
    break;
  }
  return error;
}

}  // namespace netsplit
