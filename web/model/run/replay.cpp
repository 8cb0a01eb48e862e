#include "web/model/run/replay.h"

#include <fmt/format.h>

#include "core/link/link.h"
#include "core/protocols/family.h"
#include "core/text/plain_text.h"
#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit {

namespace {

std::string words_of(const std::vector<std::string_view>& clauses) {
  std::string all;
  for (const std::string_view clause : clauses) all += (all.empty() ? "" : "; ") + std::string(tr(clause));
  return all;
}

}  // namespace

Notice compared(const Replay& replay, const World& world) {
  const std::uint64_t hash = world.hash();
  if (hash == replay.hash && !replay.arrived.title.empty()) return replay.arrived;
  if (hash == replay.hash)
    return {.tone = Tone::good,
            .title = tr("Exactly the same run"),
            .text = tr("It was replayed event by event, and its hash matches the link."),
            .lasts = Notifier::kShort};
  const std::string made = one_line(replay.engine, 40);
  const std::string expected = trf("hash {} expected, {} found", format_hash(replay.hash), format_hash(hash));
  if (const std::string corrected = words_of(corrections_of(world.hosts()));
      made == kEngineVersion && !corrected.empty())
    return {
        .tone = Tone::waiting,
        .title = tr("This is not the same run"),
        .path = expected,
        .text = trf(
            "Rules of this system were corrected since the first release: {}. If the link is older than that, you see "
            "the corrected run, and its author saw another one. If not, the link was altered on its way.",
            corrected)};
  const std::string why =
      made == kEngineVersion ? trf("The link was made by engine version {}, the same as this one. So either the link "
                                   "was altered on its way, or one of the two builds is faulty.",
                                   made)
                             : trf("The link was made by engine version {}; this is version {}.", made, kEngineVersion);
  return {.tone = Tone::bad,
          .title = tr("This is not the same run"),
          .path = expected,
          .text = why + tr(" What you see is not what its author saw.")};
}

}  // namespace netsplit
