#pragma once
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>

#include "core/scenario/run.h"
#include "core/timeline/description.h"
#include "tests/kept_table.h"

namespace netsplit {

/// A description in one line: "term=2 entry{key=x}".
inline std::string in_one_line(const Described& described) {
  std::string line;
  for (const Described& part : described.children) {
    line += (line.empty() ? "" : " ") + part.name;
    if (part.kind == Described::Kind::field) {
      line += "=" + part.text;
      continue;
    }
    std::string within = in_one_line(part);
    if (part.kind == Described::Kind::row) within = fmt::format("{}", fmt::join(part.cells, ", "));
    for (const Cell& cell : part.log)
      within += fmt::format("{}{}:{}", within.empty() ? "" : " ", cell.group, cell.text);
    line += "{" + within + "}";
  }
  return line;
}

/// A short run, message by message, with its notes, disk writes and faults, and at the end the hash of its records.
inline std::string transcript_of(const std::string& scenario_text) {
  struct Records final : RecordSink {
    std::map<RecordId, Record> fresh;
    void record(RecordId id, const Record& r) override { fresh[id] = r; }
    void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
    void completed(OpId, RecordId, Time, Outcome, const Value&) override {}
  } records;
  const auto loaded = load_scenario(scenario_text, "transcript");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  ScenarioRun run(scenario, {}, scenario.until, &records);
  const NodeNames names = names_in(run.world());
  std::string text;
  for (bool over = false; !over; records.fresh.clear()) {
    over = run.advance(1);
    std::map<RecordId, std::string> contents;
    run.world().for_each_packet([&](const Packet& packet) {
      if (records.fresh.contains(packet.id)) contents[packet.id] = in_one_line(describe_value(*packet.message, names));
    });
    for (const auto& [id, r] : records.fresh) {
      if (r.kind == RecordKind::armed || r.kind == RecordKind::delivered || r.kind == RecordKind::started) continue;
      std::string line = fmt::format("{:>9} {} {}", duration_text(r.time), r.node == kNobody ? "-" : names(r.node),
                                     r.kind == RecordKind::sent ? "->" : name_of(r.kind));
      if (r.peer != kNobody) line += " " + names(r.peer);
      line += fmt::format(": {}", r.label->name);
      if (r.kind == RecordKind::note) line += fmt::format(" {}", r.value);
      if (!contents[id].empty()) line += " " + contents[id];
      text += line + "\n";
    }
  }
  return text + fmt::format("hash {:016x}\n", run.world().records_hash());
}

/// The run is the one kept in this file, which NETSPLIT_RECORD=1 writes anew.
inline void check_transcript(const char* path, const std::string& scenario_text) {
  const std::string now = transcript_of(scenario_text);
  INFO(path);
  CHECK(now == kept_table(path, now));
}

}  // namespace netsplit
