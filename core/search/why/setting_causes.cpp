#include <fmt/format.h>

#include <algorithm>

#include "core/search/why/causes.h"

namespace netsplit::search {

void tell_settings(const Case& c, Window window, RecordId broken, std::vector<Sentence>& sentences) {
  std::vector<std::string_view> sufficient;
  for (std::size_t i = 0; i < c.suspicions.size(); ++i) {
    const Suspicion& suspicion = c.suspicions[i];
    if (!concerns(suspicion, c.evidence, c.claim, window.to) || !c.proof.shows(i, c.claim)) continue;
    if (std::count(sufficient.begin(), sufficient.end(), suspicion.suspect.extends) > 0) continue;
    sufficient.push_back(suspicion.suspect.rule->id);
    Sentence s = told(suspicion, c.evidence, window.from, broken);
    s.part = Sentence::Part::setting;
    sentences.emplace_back(s).finding = finding_of(suspicion, c.evidence.world());
    s.part = Sentence::Part::change;
    s.text = fmt::format("With {}, {}.", suspicion.suspect.change.text(),
                         outcome_text(c, *c.but_for.saved_with(i, c.claim)));
    sentences.push_back(std::move(s));
  }
}

}  // namespace netsplit::search
