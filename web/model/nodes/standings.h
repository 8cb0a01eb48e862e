#pragma once
#include <string_view>
#include <vector>

#include "core/timeline/standing.h"
#include "core/timeline/timeline.h"

namespace netsplit {

/// Each node's standing at this moment, in the one word that its role gives. A role is described again only after a
/// record of its own, so most nodes cost nothing in a frame.
class Standings {
 public:
  /// The most roles that are described in one frame. The rest follow in the next frames.
  static constexpr std::size_t kPerFrame = 48;

  void follow(const Timeline& timeline);
  const Standing& of(NodeId node) const { return standings_[index_of(node)]; }
  /// Differs whenever the node may have changed.
  std::uint64_t edition_of(NodeId node) const { return editions_[index_of(node)]; }
  bool up_to_date() const { return stale_ == 0; }
  void clear() { *this = Standings(); }

 private:
  void mark_changed(const Timeline& timeline);

  std::vector<Standing> standings_;
  std::vector<std::uint64_t> editions_;
  std::vector<bool> dirty_;
  std::size_t stale_ = 0;
  std::size_t next_ = 0;
  std::size_t commands_ = 0;
  const Timeline* timeline_ = nullptr;  ///< only compared
  std::uint64_t records_hash_ = 0;
  RecordId seen_ = 0;
  std::uint64_t steps_ = 0;
};

/// Its word as readers see it. A role cannot change its own, because lessons test for it.
std::string_view plain_word(const Standing& standing);

}  // namespace netsplit
