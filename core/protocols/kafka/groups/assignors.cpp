#include "core/protocols/kafka/groups/assignors.h"

#include <numeric>
#include <tuple>

namespace netsplit::kafka {
namespace {

class Dealer {
 public:
  Dealer(const std::vector<Subscription>& members, const Image& image)
      : members_(members),
        image_(image),
        order_(members.size()),
        readers_(image.topics.size()),
        hands_(members.size()) {
    // Static members come first, by their names, so that a restart changes nobody's place (KIP-345).
    const auto rank = [&](std::size_t i) {
      return std::tuple(members[i].instance.empty(), std::string_view(members[i].instance), members[i].member, i);
    };
    std::iota(order_.begin(), order_.end(), std::size_t{0});
    std::sort(order_.begin(), order_.end(), [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
    for (std::size_t topic = 0; topic < image.topics.size(); ++topic) {
      for (const std::size_t member : order_)
        if (has(members[member].topics, image.topics[topic].name)) readers_[topic].push_back(member);
      if (!readers_[topic].empty()) topics_.push_back(topic);
    }
    std::sort(topics_.begin(), topics_.end(),
              [&](std::size_t a, std::size_t b) { return image.topics[a].name < image.topics[b].name; });
  }

  void in_ranges() {
    for (const std::size_t index : topics_) {
      const Topic& topic = image_.topics[index];
      const std::size_t readers = readers_[index].size();
      PartitionId next = topic.first;
      for (std::size_t i = 0; i < readers; ++i)
        for (std::size_t n = topic.count / readers + (i < topic.count % readers ? 1 : 0); n > 0; --n)
          hands_[readers_[index][i]].push_back(next++);
    }
  }

  void in_turn() {
    std::size_t turn = 0;
    for_each_partition([&](PartitionId id) {
      while (!has(readers_of(id), order_[turn % order_.size()])) ++turn;
      hands_[order_[turn++ % order_.size()]].push_back(id);
    });
  }

  void stickily() {
    std::vector<std::optional<std::size_t>> keeper(image_.partitions.size());
    for (const std::size_t member : order_)
      for (const PartitionId id : members_[member].had)
        if (id < keeper.size() && has(readers_of(id), member) &&
            (!keeper[id] || members_[*keeper[id]].generation < members_[member].generation))
          keeper[id] = member;
    for_each_partition([&](PartitionId id) {
      if (keeper[id]) hands_[*keeper[id]].push_back(id);
    });
    for_each_partition([&](PartitionId id) {
      if (!keeper[id]) hands_[poorest_reader(id)].push_back(id);
    });
    while (move_one()) {}
  }

  /// Its owner gives it up on seeing it gone, and joins again: the second round hands it on.
  void withhold_what_others_own() {
    std::vector<bool> owned(image_.partitions.size());
    for (const Subscription& member : members_)
      for (const PartitionId id : member.owned)
        if (id < owned.size()) owned[id] = true;
    for (std::size_t i = 0; i < hands_.size(); ++i)
      std::erase_if(hands_[i], [&](PartitionId id) { return owned[id] && !has(members_[i].owned, id); });
  }

  std::vector<Partitions> hands() {
    for (Partitions& hand : hands_) std::sort(hand.begin(), hand.end());
    return std::move(hands_);
  }

 private:
  const std::vector<std::size_t>& readers_of(PartitionId id) const { return readers_[image_.partitions[id].topic]; }
  template <class Visit>
  void for_each_partition(const Visit& visit) const {
    for (const std::size_t topic : topics_)
      for (std::uint32_t i = 0; i < image_.topics[topic].count; ++i) visit(image_.topics[topic].first + i);
  }
  std::size_t poorest_reader(PartitionId id) const {
    return *std::min_element(readers_of(id).begin(), readers_of(id).end(),
                             [&](std::size_t a, std::size_t b) { return hands_[a].size() < hands_[b].size(); });
  }
  /// From the richest that can spare one, and what it got last: so nobody gives away what it has to get back.
  bool move_one() {
    std::vector<std::size_t> richest = order_;
    std::sort(richest.begin(), richest.end(), [&](std::size_t a, std::size_t b) {
      return std::pair(hands_[a].size(), a) > std::pair(hands_[b].size(), b);
    });
    for (const std::size_t giver : richest) {
      Partitions& hand = hands_[giver];
      if (hand.size() <= hands_[richest.back()].size() + 1) return false;
      for (auto at = hand.end(); at != hand.begin();) {
        Partitions& other = hands_[poorest_reader(*--at)];
        if (other.size() + 1 >= hand.size()) continue;
        other.push_back(*at);
        hand.erase(at);
        return true;
      }
    }
    return false;
  }

  const std::vector<Subscription>& members_;
  const Image& image_;
  std::vector<std::size_t> order_;
  std::vector<std::size_t> topics_;                ///< that somebody reads, by name
  std::vector<std::vector<std::size_t>> readers_;  ///< by topic
  std::vector<Partitions> hands_;
};

}  // namespace

std::vector<Partitions> assign(Assignor assignor, const std::vector<Subscription>& members, const Image& image) {
  Dealer dealer(members, image);
  if (assignor == Assignor::range)
    dealer.in_ranges();
  else if (assignor == Assignor::round_robin)
    dealer.in_turn();
  else
    dealer.stickily();
  if (assignor == Assignor::cooperative) dealer.withhold_what_others_own();
  return dealer.hands();
}

}  // namespace netsplit::kafka
