// The requests of each workload, and their replies.
#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/own_code/workload.h"
#include "core/text/words.h"

namespace netsplit::own_code {
namespace {

template <class Test>
bool is_all(Json json, Json::Kind kind, Test test) {
  const std::vector<Json> children = children_of(json);
  return json.is(kind) && std::all_of(children.begin(), children.end(), test);
}

bool is_whole(Json json) { return integer_in(json).has_value(); }
bool is_offset(Json json) {
  return integer_in(json) >= 0 && integer_in(json) < std::numeric_limits<std::int64_t>::max();
}
bool is_string(Json json) { return json.is(Json::Kind::string); }
bool is_record(Json json) { return json.is(Json::Kind::array) && json.size() == 2 && is_offset(children_of(json)[0]); }
bool is_step(Json json) { return json.is(Json::Kind::array) && json.size() == 3; }

struct Shape {
  std::string_view words;
  bool (*fits)(Json);
};
constexpr Shape kAny{"a value", [](Json) { return true; }};
constexpr Shape kWhole{"a whole number", &is_whole};
constexpr Shape kOffset{"a whole number from 0 on", &is_offset};
constexpr Shape kString{"a string", &is_string};
constexpr Shape kArray{"an array", [](Json j) { return j.is(Json::Kind::array) || j.is(Json::Kind::null); }};
constexpr Shape kLeader{"a node's id or null", [](Json j) { return is_string(j) || j.is(Json::Kind::null); }};
constexpr Shape kKeys{"an array of strings", [](Json j) { return is_all(j, Json::Kind::array, &is_string); }};
constexpr Shape kOffsets{"an object from keys to offsets",
                         [](Json j) { return is_all(j, Json::Kind::object, &is_whole); }};
constexpr Shape kSteps{"an array of [function, key, value]",
                       [](Json j) { return is_all(j, Json::Kind::array, &is_step); }};
constexpr Shape kRecords{"an object from keys to arrays of [offset, message]", [](Json j) {
                           return is_all(j, Json::Kind::object, [](Json records) {
                             return records.is(Json::Kind::null) || is_all(records, Json::Kind::array, &is_record);
                           });
                         }};

struct Field {
  std::string_view name;
  const Shape* shape = &kAny;
};
struct Rpc {
  Workload workload;
  std::string_view type;
  Field request[3];
  Field reply[2] = {};
};

// Go writes an empty slice as null, so that passes for an empty array.
constexpr Rpc kRpcs[] = {
    {Workload::echo, "echo", {{"echo"}}, {{"echo"}}},
    {Workload::unique_ids, "generate", {}, {{"id"}}},
    {Workload::broadcast, "broadcast", {{"message"}}},
    {Workload::broadcast, "read", {}, {{"messages", &kArray}}},
    {Workload::g_set, "add", {{"element"}}},
    {Workload::g_set, "read", {}, {{"value", &kArray}}},
    {Workload::g_counter, "add", {{"delta", &kOffset}}},
    {Workload::g_counter, "read", {}, {{"value", &kWhole}}},
    {Workload::pn_counter, "add", {{"delta", &kWhole}}},
    {Workload::pn_counter, "read", {}, {{"value", &kWhole}}},
    {Workload::lin_kv, "read", {{"key"}}, {{"value"}}},
    {Workload::lin_kv, "write", {{"key"}, {"value"}}},
    {Workload::lin_kv, "cas", {{"key"}, {"from"}, {"to"}}},
    {Workload::log, "send", {{"key", &kString}, {"msg"}}, {{"offset", &kOffset}}},
    {Workload::log, "poll", {{"keys", &kKeys}}, {{"msgs", &kRecords}}},
    {Workload::log, "commit_offsets", {{"keys", &kKeys}}},
    {Workload::log, "list_committed_offsets", {{"keys", &kKeys}}, {{"offsets", &kOffsets}}},
    {Workload::txn_register, "txn", {{"txn", &kSteps}}, {{"txn", &kSteps}}},
    {Workload::txn_list, "txn", {{"txn", &kSteps}}, {{"txn", &kSteps}}},
    {Workload::election, "leader", {}, {{"term", &kWhole}, {"leader", &kLeader}}},
};

const Rpc* find_rpc(Workload workload, const Body& request) {
  for (const Rpc& rpc : kRpcs)
    if (rpc.workload == workload && rpc.type == request.string("type")) return &rpc;
  return nullptr;
}

std::string flaw_in_fields(std::span<const Field> fields, const Body& body) {
  for (const Field& field : fields)
    if (!field.name.empty() && !(body[field.name] && field.shape->fits(*body[field.name])))
      return fmt::format("a field \"{}\" with {}", field.name, field.shape->words);
  return {};
}

std::string flaw_in_steps(Workload workload, const Body& request, const Body& reply) {
  constexpr const char* kSameSteps = "the steps of the request in their order, with only the values of reads filled in";
  const std::vector<Json> asked = children_of(request["txn"]);
  const std::vector<Json> done = children_of(reply["txn"]);
  if (asked.size() != done.size()) return kSameSteps;
  for (std::size_t i = 0; i < asked.size(); ++i) {
    const std::vector<Json> before = children_of(asked[i]);
    const std::vector<Json> after = children_of(done[i]);
    const bool reads = before[0].text() == "r";
    for (std::size_t part = 0; part < (reads ? 2U : 3U); ++part)
      if (canonical_json(before[part]) != canonical_json(after[part])) return kSameSteps;
    if (reads && workload == Workload::txn_list && !kArray.fits(after[2])) return "an array or null for each read";
  }
  return {};
}

}  // namespace

std::string flaw_in_request(Workload workload, const Body& request) {
  const Rpc* rpc = find_rpc(workload, request);
  if (!rpc || request["msg_id"])
    return "a JSON object with the type of one of the workload's requests, and without msg_id";
  return flaw_in_fields(rpc->request, request);
}

std::string flaw_in_reply(Workload workload, const Body& request, const Body& reply) {
  if (reply.string("type") == "error")
    return integer_in(reply["code"]) ? "" : "an error to have a whole number as its \"code\"";
  const Rpc* rpc = find_rpc(workload, request);
  assert(rpc);
  if (reply.string("type") != fmt::format("{}_ok", rpc->type))
    return fmt::format("the type \"{}_ok\" or \"error\"", rpc->type);
  if (std::string flaw = flaw_in_fields(rpc->reply, reply); !flaw.empty()) return flaw;
  if (workload == Workload::echo && request.value("echo") != reply.value("echo")) return "the \"echo\" of the request";
  return rpc->type == "txn" ? flaw_in_steps(workload, request, reply) : "";
}

std::string extra_field_in_reply(Workload workload, const Body& request, const Body& reply) {
  const std::span<const Field> known = find_rpc(workload, request)->reply;
  for (const Json field : reply.fields())
    if (!is_one_of(field.key(), "type msg_id in_reply_to") &&
        std::none_of(known.begin(), known.end(), [&](const Field& f) { return f.name == field.key(); }))
      return std::string(field.key());
  return {};
}

}  // namespace netsplit::own_code
