#pragma once
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>

#include "core/contracts/metrics.h"
#include "core/protocols/family.h"
#include "core/scenario/scenario.h"
#include "core/sim/world.h"

namespace netsplit {

inline World built_in_world(std::string_view name) { return World(std::get<Scenario>(load_builtin(name)).spec); }

/// What all exporters on the running nodes write now. It fails the test for a double series, and for a name that is not listed.
class ScrapedMetrics final : private metrics::Writer {
 public:
  explicit ScrapedMetrics(const World& world) {
    for (const Family* family : families())
      for (const metrics::Exporter* exporter : family->exporters)
        for (std::size_t i = 0; i < world.nodes(); ++i) {
          if (world.state(node_id(i)) != HostState::up || !exporter->runs_beside(world.role(node_id(i)))) continue;
          if (exporter->answers && !exporter->answers(world.role(node_id(i)))) continue;
          names_ = ' ' + std::string(exporter->names) + ' ';
          instance_ = world.host(node_id(i)).name;
          exporter->collect(world, node_id(i), *this);
        }
  }
  using Tags = std::map<std::string, std::string>;
  /// Of the series with this name and at least these tags. -1 if there is none.
  double sum(const std::string& name, const Tags& tags = {}) const {
    double total = 0;
    bool found = false;
    for (const auto& [key, value] : series_)
      if (key.first == name && std::includes(key.second.begin(), key.second.end(), tags.begin(), tags.end())) {
        total += value;
        found = true;
      }
    return found ? total : -1;
  }

 private:
  void sample(std::string_view name, std::span<const metrics::Tag> tags, double value) override {
    Tags all;
    for (const metrics::Tag& tag : tags) all.emplace(tag.name, tag.value);
    all.emplace("instance", instance_);
    if (names_.find(' ' + std::string(name) + ' ') == std::string::npos) FAIL("not listed: " << name);
    if (!series_.emplace(std::pair(std::string(name), all), value).second) FAIL("written twice: " << name);
  }

  std::string names_;
  std::string instance_;
  std::map<std::pair<std::string, Tags>, double> series_;
};

inline ScrapedMetrics scraped_at(World& world, Time at) {
  world.run_until(at);
  return ScrapedMetrics(world);
}

}  // namespace netsplit
