#include "core/protocols/queue/log_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "core/protocols/queue/broker.h"
#include "core/protocols/queue/producer.h"

namespace netsplit::queue {
namespace {

using JobStage = facts::Handling::Stage;

facts::LogEntry job_entry(const World& world, std::uint64_t position, const Message& message) {
  const NodeId origin = producer_of(message.id);
  const std::string number = std::to_string(number_of(message.id));
  facts::LogEntry entry{position, message.id, number, number, {}};
  entry.id = message.id;
  if (message.group > 0) entry.group = fmt::format("group {}", message.group);
  entry.hue = message.group > 0 ? message.group - 1 : 0;
  const auto* producer = index_of(origin) < world.nodes() ? world.role(origin).as<Producer>() : nullptr;
  for (std::size_t i = 0; producer && i < std::min(producer->first_ids.size(), producer->config.contents.size()); ++i) {
    if (producer->first_ids[i] != message.id) continue;
    entry.text = producer->config.contents[i].text;
    if (message.group == 0) entry.hue = i;
  }
  return entry;
}

facts::LogEntry* job_at(std::vector<facts::LogEntry>& jobs, std::uint64_t place) {
  const auto found =
      std::partition_point(jobs.begin(), jobs.end(), [&](const facts::LogEntry& job) { return job.position < place; });
  return found != jobs.end() && found->position == place ? &*found : nullptr;
}

/// The journal still has the messages that are done, until it is written anew.
std::vector<facts::LogEntry> last_jobs(const World& world, const Broker& broker) {
  constexpr std::size_t kMostLines = 1024;
  const AppendLog<JournalLine>& journal = broker.disk.journal;
  std::vector<facts::LogEntry> jobs;
  for (std::size_t i = journal.size() - std::min(journal.size(), kMostLines); i < journal.size(); ++i) {
    const JournalLine& line = journal[i];
    if (line.place + facts::LogCopy::kMostEntries < broker.next_place) continue;
    if (line.kind == JournalLine::Kind::published) jobs.push_back(job_entry(world, line.place, line.message));
    facts::LogEntry* job = job_at(jobs, line.place);
    if (!job) continue;
    job->handling.tries = std::max(job->handling.tries, line.receives);
    if (line.kind == JournalLine::Kind::removed) job->handling.stage = JobStage::done;
    if (line.kind == JournalLine::Kind::buried) job->handling.stage = JobStage::set_aside;
  }
  for (std::size_t i = 0; i < std::min(broker.entries.size(), kMostLines); ++i) {
    const Broker::Entry& entry = broker.entries[i];
    if (entry.place + facts::LogCopy::kMostEntries < broker.next_place) continue;
    facts::LogEntry* job = job_at(jobs, entry.place);
    if (job && entry.state == Broker::State::behind) job->handling.stage = JobStage::blocked;
    if (job && entry.state == Broker::State::out) job->handling = {JobStage::taken, entry.receives, entry.holder};
  }
  return jobs;
}

}  // namespace

void read_logs(const World& world, NodeId node, std::vector<facts::LogCopy>& out) {
  using LogKind = facts::LogCopy::Kind;
  const auto* broker = world.role(node).as<Broker>();
  if (!broker) return;
  out.push_back(
      {.log = "messages", .entries = last_jobs(world, *broker), .end = broker->next_place, .kind = LogKind::jobs});
  if (broker->config.max_receives == 0) return;
  const AppendLog<DeadLetter>& dead = broker->disk.dead;
  facts::LogCopy letters{.log = "dead letters", .entries = {}, .end = dead.size(), .kind = LogKind::table};
  for (std::size_t i = dead.size() - std::min<std::size_t>(dead.size(), facts::LogCopy::kMostEntries); i < dead.size();
       ++i)
    letters.entries.push_back(job_entry(world, i, dead[i].message));
  out.push_back(std::move(letters));
}

void read_log_transfers(const Value& message, std::vector<facts::LogTransfer>& out) {
  if (const auto* delivery = message.as<Delivery>())
    for (const Delivery::Item& item : delivery->items) out.emplace_back().entry.id = item.message.id;
}

void read_log_requests(const Value& message, std::vector<facts::LogRequest>& out) {
  if (message.as<Publish>() || message.as<Receive>()) out.push_back({{}, message.as<Publish>() != nullptr});
}

}  // namespace netsplit::queue
