#include <fmt/format.h>

#include <algorithm>

#include "core/search/why/causes.h"

namespace netsplit::search {

void tell_settings(const Case& c, Window window, RecordId broken, std::vector<Sentence>& sentences) {
  std::vector<std::string> sufficient;
  for (std::size_t i = 0; i < c.suspicions.size(); ++i) {
    const Suspicion& suspicion = c.suspicions[i];
    if (!concerns(suspicion, c.evidence, c.claim, window.to) || !c.proof.shows(i, c.claim)) continue;
    // If "A" is enough, "A and B" would blame B without evidence.
    const auto is_extended = [&](const std::string& cure) {
      return suspicion.suspect.cure.starts_with(cure + " and ");
    };
    if (std::any_of(sufficient.begin(), sufficient.end(), is_extended)) continue;
    sufficient.push_back(suspicion.suspect.cure);
    Sentence s = told(suspicion, c.evidence, window.from, broken);
    s.part = Sentence::Part::setting;
    sentences.push_back(s);
    s.part = Sentence::Part::change;
    s.text = fmt::format("With {}, {}.", suspicion.suspect.cure, outcome_text(c, *c.but_for.saved_with(i, c.claim)));
    sentences.push_back(std::move(s));
  }
}

}  // namespace netsplit::search
