#include "core/lesson/inventory.h"

#include <algorithm>
#include <string_view>

#include "core/lesson/run_values.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::lesson {
namespace {

void add_paths(const Described& group, const std::string& prefix, Inventory::Values& fields, Inventory::Values& lists) {
  const auto add = [](Inventory::Values& to, const std::string& path, const std::string& value) {
    if (std::none_of(to.begin(), to.end(), [&](const auto& known) { return known.first == path; }))
      to.emplace_back(path, one_line(value, 120));
  };
  for (const Described& item : group.children) {
    const std::string path = prefix + item.name;
    if (item.kind == Described::Kind::group) add_paths(item, path + '/', fields, lists);
    if (item.kind == Described::Kind::field) add(fields, path, item.text);
    std::string entries;
    for (const Cell& cell : item.log) entries += '[' + cell.text + ']';
    if (item.kind == Described::Kind::log || item.kind == Described::Kind::ring) add(lists, path, entries);
    for (std::size_t column = 0; column < item.cells.size(); ++column) {
      entries.clear();
      for (const Described& row : item.children)
        if (column < row.cells.size()) entries += '[' + row.cells[column] + ']';
      add(lists, path + '/' + item.cells[column], entries);
    }
  }
}

void add_record(const Timeline& timeline, RecordId id, const Record& record, Inventory& inventory) {
  constexpr std::uint64_t kSamples = 40;
  const World& world = timeline.world();
  Inventory::Records& sort = inventory.records[{record.kind, std::string(record.label->name)}];
  if (sort.count++ == 0) sort.first = record.time;
  if (record.node != kNobody) sort.nodes.insert(world.host(record.node).name);
  if (sort.count > kSamples) return;
  if (record.kind == RecordKind::completed || record.kind == RecordKind::note)
    add_paths(scope_of(timeline, record).fields, {}, sort.fields, sort.fields);
  if (record.kind != RecordKind::sent) return;
  world.for_each_packet([&](const Packet& packet) {
    if (packet.id == id) add_paths(scope_of(world, packet).fields, {}, sort.fields, sort.fields);
  });
}

void put_values(JsonText& json, std::string_view name, const Inventory::Values& values) {
  json.array(name);
  for (const auto& [path, value] : values) json.object().put("path", path).put("value", value).end();
  json.end();
}

}  // namespace

Inventory inventory_of(const Scenario& scenario, Time at) {
  Inventory inventory;
  Timeline timeline(scenario.spec, {scenario.limits(at)});
  const World& world = timeline.world();
  RecordId seen = 0;
  for (bool arrived = false; !arrived;) {
    arrived = timeline.seek(at, 1);  // A message can be described only while it is in flight.
    timeline.recorder().for_each(std::exchange(seen, world.records()), world.records(),
                                 [&](RecordId id, const Record& record) {
                                   add_record(timeline, id, record, inventory);
                                   return true;
                                 });
  }
  RunValues values;
  values.look_at(scenario, timeline);
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const DescribedNode& described = values.described(node_id(i));
    Inventory::Node node{world.hosts()[i].name, {{"standing", described.standing}}, {}};
    add_paths(described.role, {}, node.fields, node.lists);
    inventory.nodes.push_back(std::move(node));
  }
  return inventory;
}

std::string inventory_json(const Inventory& inventory) {
  JsonText json;
  json.object().array("nodes");
  for (const Inventory::Node& node : inventory.nodes) {
    json.break_line().object().put("name", node.name);
    put_values(json, "fields", node.fields);
    put_values(json, "lists", node.lists);
    json.end();
  }
  json.end().array("records");
  for (const auto& [key, sort] : inventory.records) {
    json.break_line().object().put("record", name_of(key.first)).put("label", key.second).put("count", sort.count);
    json.put("first", format_duration(sort.first)).array("nodes");
    for (const std::string& node : sort.nodes) json.put({}, node);
    put_values(json.end(), "fields", sort.fields);
    json.end();
  }
  json.end().end();
  return std::move(json).take() + '\n';
}

}  // namespace netsplit::lesson
