#pragma once
#include <vector>

#include "core/search/alerts/alert_report.h"

namespace netsplit {

struct Outage {
  OutageTimeline timeline;    ///< With what health knows: its times, its symptom and its clients.
  NodeId node = kNobody;      ///< Where it first showed.
  bool has_beginning = true;  ///< False for a missed objective, which is judged over the whole run.
  std::string subject = {};   ///< That of its symptom.
};

/// The alarms of health, merged where they overlap. In the order of their beginnings.
std::vector<Outage> outages_of(const World& world, const RunHealth& health);

}  // namespace netsplit
