#pragma once
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/kafka/broker.h"
#include "core/scenario/run.h"

// Runs with producers, and what they leave in the logs, read without the help of the claims.
namespace netsplit::kafka::producing {

inline Scenario scenario_of(const std::string& text) {
  auto loaded = load_scenario(text, "producing");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  return std::get<Scenario>(std::move(loaded));
}

struct Played {
  Scenario scenario;
  ScenarioRun run{scenario, {}, scenario.until};

  Played& to(Time moment) {
    while (!run.advance_to(moment, 1'000'000)) {}
    return *this;
  }
  Played& to_end() { return to(scenario.until); }

  template <class R>
  std::vector<const R*> all() const {
    std::vector<const R*> found;
    for (std::size_t i = 0; i < run.world().nodes(); ++i)
      if (const R* role = run.world().role(node_id(i)).template as<R>()) found.push_back(role);
    return found;
  }
  bool breaks(const Label& claim) const {
    const std::vector<Violation>& broken = run.world().violations();
    return std::any_of(broken.begin(), broken.end(), [&](const Violation& v) { return v.claim->name == claim.name; });
  }
  /// Empty when all claims hold.
  std::string complaints() const {
    std::string text;
    for (const Violation& v : run.world().violations())
      text += std::string(v.claim->name) + ": " + with_names(v.why, run.world()) + "\n";
    return text;
  }
  /// Of each partition of the topic, as its latest leader has it.
  std::vector<const Log*> logs(std::string_view topic) const {
    std::map<PartitionId, std::pair<Epoch, const Log*>> latest;
    for (const Broker* broker : all<Broker>())
      for (PartitionId id = 0; id < broker->replicas.size(); ++id)
        if (const Epoch epoch = broker->replicas[id].state.leader_epoch;
            broker->leads(id) && broker->image().topic_of(id).name == topic && epoch >= latest[id].first)
          latest[id] = {epoch, &broker->disk.logs[id]};
    std::vector<const Log*> found;
    found.reserve(latest.size());
    for (const auto& [id, log] : latest) found.push_back(log.second);
    return found;
  }
  /// The records that are in no transaction or before a commit marker, sorted, each as often as it is there.
  std::vector<std::pair<std::uint64_t, std::uint32_t>> committed(std::string_view topic) const {
    std::vector<std::pair<std::uint64_t, std::uint32_t>> names;
    for (const Log* log : logs(topic)) {
      std::map<ProducerId, bool> commits;
      for (std::size_t i = log->batches.size(); i-- > 0;) {
        const Batch& batch = log->batches[i].batch();
        if (batch.is_marker()) commits[batch.producer] = batch.kind == Batch::Kind::commit;
        if (batch.transaction != 0 && !commits[batch.producer]) continue;
        for (const Records& records : batch.records)
          for (std::uint32_t n = 0; n < records.count; ++n) names.emplace_back(records.source(), records.number + n);
      }
    }
    std::sort(names.begin(), names.end());
    return names;
  }
};

}  // namespace netsplit::kafka::producing
