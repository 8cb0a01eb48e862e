#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/search/why/figure.h"
#include "core/search/why/proof.h"

// What follows from the facts, as sentences in the order in which a reader would ask.
namespace netsplit::search {

/// What all of them read.
struct Case {
  const Evidence& evidence;
  const std::vector<Fault>& faults;
  const std::vector<Suspicion>& suspicions;
  const ButFor& but_for;
  const Proof& proof;
  std::string_view claim;  ///< empty: the run's bad health is explained
};

/// Settings with which the run would have gone well: what each did between these moments, or rather before them. `broken`: what
/// happened then.
void tell_settings(const Case& c, Window window, RecordId broken, std::vector<Sentence>& sentences);

/// How a replay that is better went, as a clause: "the same run would have gone well".
std::string outcome_text(const Case& c, const Replayed& replayed);

/// The alarm in which most requests of some clients were failing when a claim was broken; null if there is none. Clients
/// that the claim names are preferred.
const HealthPeriod* outage_at(const RunHealth& health, const Broken& broken);
bool tells_cause(const std::vector<Sentence>& sentences, const HealthPeriod& period);
/// Why health was bad in this period, the root cause first: what probes saw, settings, the fault that set it off, then the effect
/// and what the records show.
std::vector<Sentence> tell_period(const Case& c, const HealthPeriod& period);
/// The first few alarms apart from `told`.
void tell_other_alarms(const Case& c, const HealthPeriod& told, std::vector<Sentence>& sentences);
/// The causes that probes saw when the case's claim was broken.
std::vector<Sentence> tell_causes(const Case& c, Time at);

/// Where work piles up, for whom it is done and who asks for it; whose calls fail; and what doesn't arrive. Nothing where nothing of
/// this is the matter.
std::vector<Sentence> tell_load(const Evidence& e, Window window);

/// What a bill is for that is larger than it was meant to be. Nothing for other claims.
void tell_bill(const Evidence& e, const Broken& broken, std::vector<Sentence>& sentences);

/// That requests wait for the slowest of several that one node asks for their sake. Nothing where they don't.
void tell_slowest(const Evidence& e, Time by, std::vector<Sentence>& sentences);
/// That those requests of a client which took longer than `limit` waited behind others that took long. Nothing where most did not.
void tell_line(const Evidence& e, NodeId client, Duration limit, Time by, std::vector<Sentence>& sentences);
/// Why a figure is not as the scenario wants it. Nothing for claims that are about something else.
void tell_figure(const Evidence& e, const Broken& broken, std::vector<Sentence>& sentences);

/// What the monitor or checker says.
Sentence told_breach(const Broken& broken);
/// How a promise came to be broken: what shows it, what its maker had forgotten or not heard, and what was done to the system.
std::vector<Sentence> tell_breach(const Case& c, const Broken& broken);

}  // namespace netsplit::search
