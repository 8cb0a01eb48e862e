#include "core/search/shrink/message_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/sort_stably.h"
#include "core/protocols/json_message.h"
#include "core/text/plain_text.h"

namespace netsplit::search {
namespace {

constexpr std::size_t kMostToldMessages = 20;
constexpr std::size_t kMostToldVariables = 3;

struct ToldMessage {
  RecordId sent = kNoRecord;
  RecordId fate = kNoRecord;  ///< Its delivery, or its loss.
  std::string words = {};
  std::size_t repeats = 0;
  std::set<std::string> also_at = {};  ///< Other nodes that have the same exchange with a client at this moment.
  int weight = 0;
};

std::string changed_variables(const StoryReplay& replay, RecordId delivered) {
  const auto handled = replay.handled_events().find(delivered);
  if (handled == replay.handled_events().end()) return {};
  std::vector<std::string> changes;
  for (const Difference& d : handled->second.changes)
    if (d.path.find_first_of(": ") == std::string::npos && !d.right.empty() && changes.size() < kMostToldVariables)
      changes.push_back(fmt::format("{} = {}", d.path, one_line(d.right, 60)));
  return changes.empty() ? ""
                         : fmt::format("; after handling it, {} has {}", replay.name(handled->second.node),
                                       fmt::join(changes, ", "));
}

std::string message_words(const Recorder& recorder, const ToldMessage& told) {
  const Value& value = *recorder.message_of(told.sent);
  const JsonMessage& message = *value.as_named<JsonMessage>();
  const std::string payload = payload_text(message);
  std::string words = fmt::format("{} sends {}{}{} to {}", message.source, value.name(), payload.empty() ? "" : " ",
                                  payload, message.destination);
  if (message.site.at.line != 0) words += fmt::format(" ({})", site_text(message.site));
  if (const Record* fate = recorder.find(told.fate); fate && fate->kind == RecordKind::dropped)
    words += fmt::format(", but it is lost: {}", name_of(fate->reason));
  return words;
}

}  // namespace

void add_program_messages(Story& story, const StoryReplay& replay, RecordId broken) {
  const Recorder& recorder = replay.recorder();
  std::map<RecordId, ToldMessage> all;
  NodeId clients = kNobody;
  RecordId last_cause = kNoRecord;
  RecordId final_reads = kNoRecord;  // Only they begin several operations in one event.
  recorder.for_each(0, broken, [&](RecordId id, const Record& r) {
    if (r.kind == RecordKind::invoked) {
      clients = r.node;
      if (std::exchange(last_cause, r.cause) == r.cause) final_reads = r.cause;
    }
    if (r.kind == RecordKind::sent && recorder.message_of(id)) all[id].sent = id;
    if ((r.kind == RecordKind::delivered || r.kind == RecordKind::dropped) && all.contains(r.cause))
      all[r.cause].fate = id;
    return true;
  });
  // What led to the broken claim weighs most. Then come the clients' messages, lost ones, and those that changed something.
  for (const Record* r = recorder.find(broken); r && r->kind != RecordKind::fired; r = recorder.find(r->cause))
    if (all.contains(r->cause) && r->cause < final_reads) all[r->cause].weight = 4;

  std::vector<ToldMessage> told;
  std::map<std::string, std::size_t> first_with;
  for (auto& [id, message] : all) {
    const Record& sent = *recorder.find(id);
    const Record* fate = recorder.find(message.fate);
    const bool of_clients = sent.node == clients || sent.peer == clients;
    const std::string changes = sent.peer == clients ? "" : changed_variables(replay, message.fate);
    message.words = message_words(recorder, message) + changes;
    const std::string payload = payload_text(*recorder.message_of(id)->as_named<JsonMessage>());
    const std::string key =
        of_clients ? fmt::format("{} {} {}", id > final_reads ? sent.time.count() : id, sent.label->name, payload)
                   : message_words(recorder, message);
    const auto [first, is_new] = first_with.try_emplace(key, told.size());
    if (!is_new && of_clients)
      told[first->second].also_at.insert(replay.name(sent.node == clients ? sent.peer : sent.node));
    const bool repeats = !is_new && !of_clients && message.weight == 0 && changes.empty();
    if (repeats) ++told[first->second].repeats;
    if (repeats || (!is_new && of_clients)) continue;
    if (id > final_reads && sent.peer != clients)
      message.weight = -1;
    else if (of_clients)
      message.weight += payload.empty() ? 2 : 3;
    else
      message.weight += fate && fate->kind == RecordKind::dropped ? 2 : changes.empty() ? 0 : 1;
    told.push_back(std::move(message));
  }
  if (told.size() > kMostToldMessages) {
    sort_stably(told, [](const ToldMessage& a, const ToldMessage& b) { return a.weight < b.weight; });
    told.erase(told.begin(), told.end() - kMostToldMessages);
    story.setting.push_back(fmt::format("Of its {} messages, {} are shown", all.size(), kMostToldMessages));
  }
  for (ToldMessage& message : told) {
    if (!message.also_at.empty()) message.words += fmt::format("; likewise {}", fmt::join(message.also_at, ", "));
    if (message.repeats > 0) message.words += fmt::format("; this happens {} times", message.repeats + 1);
    story.steps.push_back({recorder.find(message.sent)->time, message.sent, std::move(message.words),
                           recorder.message_of(message.sent)->as_named<JsonMessage>()->site.at});
  }
}

}  // namespace netsplit::search
