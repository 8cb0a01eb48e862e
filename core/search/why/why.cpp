#include "core/search/why/why.h"

#include <cassert>
#include <utility>

#include "core/search/why/causes.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::search {
namespace {

constexpr std::uint64_t kEventsOfButFor = 20'000'000;
constexpr std::uint64_t kEventsOfProof = 10'000'000;

std::vector<Explanation> explain(const Evidence& e, const std::vector<Fault>& faults,
                                 const std::vector<Suspicion>& suspicions, const ButFor& but_for, const Proof& proof) {
  std::vector<Explanation> all;
  for (const Broken& broken : e.trial().broken()) {
    const Case c{e, faults, suspicions, but_for, proof, broken.claim};
    if (const auto outage = has_deadline(e, broken.claim) ? outage_at(e, broken.at) : std::nullopt)
      all.push_back({broken.claim, outage->window.from, outage->first, tell_outage(c, *outage)});
    else
      all.push_back({broken.claim, broken.at, broken.record, tell_breach(c, broken)});
  }
  if (!all.empty()) return all;
  if (const auto outage = outage_at(e, e.world().now()))
    all.push_back(
        {{}, outage->window.from, outage->first, tell_outage({e, faults, suspicions, but_for, proof, {}}, *outage)});
  return all;
}

}  // namespace

std::string Explanation::text() const {
  std::string text;
  for (const Sentence& s : sentences) text += (text.empty() ? "" : " ") + s.text;
  return text;
}

Inquiry::Inquiry(const Scenario& scenario, std::vector<PlacedCommand> commands, Time until)
    : evidence_(scenario, std::move(commands), until) {}

bool Inquiry::advance(std::uint64_t events) {
  if (over_) return true;
  if (!but_for_) {
    if (!evidence_.advance(events)) return false;
    faults_ = faults_of(evidence_);
    suspicions_ = suspicions_of(evidence_);
    but_for_ = std::make_unique<ButFor>(evidence_, faults_, suspicions_, kEventsOfButFor);
    return false;
  }
  if (!proof_) {
    if (but_for_->advance(events)) proof_ = std::make_unique<Proof>(evidence_, suspicions_, *but_for_, kEventsOfProof);
    return false;
  }
  if (!proof_->advance(events)) return false;
  explanations_ = explain(evidence_, faults_, suspicions_, *but_for_, *proof_);
  return over_ = true;
}

std::string Inquiry::json() const {
  assert(over_);
  JsonText json;
  json.object().put("scenario", evidence_.scenario().name).put("seed", evidence_.scenario().seed).array("why");
  for (const Explanation& x : explanations_) {
    json.break_line().object();
    if (!x.claim.empty()) json.put("claim", x.claim);
    json.put("at", format_duration(x.at)).put("text", x.text()).array("sentences");
    for (const Sentence& s : x.sentences) {
      json.break_line().object().put("text", s.text).put("at", format_duration(s.at));
      if (s.record != kNoRecord) json.put("record", s.record);
      json.array("figures");
      for (const Figure& f : s.figures)
        json.object().put("amount", f.number()).put("measure", measure_json(f.measure, evidence_.world())).end();
      json.end().end();
    }
    json.end().end();
  }
  json.end().end();
  return std::move(json).take() + "\n";
}

}  // namespace netsplit::search
