#include "web/model/run/chain_mark.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/run/story.h"

namespace netsplit {

std::vector<ChainMark::Tag> ChainMark::tags_at(Time now) const {
  std::vector<Tag> shown = tags;
  if (now < from || now > to) shown.front().text = trf("{}, at {}", shown.front().text, short_duration(from));
  return shown;
}

std::string ChainMark::in_words(const World& world) const {
  std::vector<std::string> sentences{tr("The picture marks the chain of the trouble.")};
  std::vector<std::string> ways;
  ways.reserve(calls.size());
  for (const auto& [caller, callee] : calls)
    ways.push_back(trf("{} to {}", node_name(world, caller), node_name(world, callee)));
  if (!ways.empty()) sentences.push_back(trf("Calls: {}.", fmt::format("{}", fmt::join(ways, ", "))));
  const std::vector<Tag> shown = tags_at(world.now());
  for (const Tag& tag : shown) {
    std::string place = node_name(world, tag.node);
    if (tag.peer != kNobody) place = trf("the link from {} to {}", place, node_name(world, tag.peer));
    if (&tag == &shown.front())
      for (const NodeId server : alike) place += ", " + node_name(world, server);
    sentences.push_back(fmt::format("{} ({}).", tag.text, place));
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

const ChainMark* mark_near(std::span<const ChainMark> marks, Time at) {
  const auto away = [&](const ChainMark& mark) { return std::max({mark.from - at, at - mark.to, Duration{}}); };
  const auto nearest = std::min_element(marks.begin(), marks.end(),
                                        [&](const ChainMark& a, const ChainMark& b) { return away(a) < away(b); });
  return nearest == marks.end() ? nullptr : &*nearest;
}

}  // namespace netsplit
