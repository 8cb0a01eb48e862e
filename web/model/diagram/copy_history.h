#pragma once
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/contracts/facts/copy.h"
#include "web/model/diagram/replay.h"
#include "web/model/diagram/track.h"

namespace netsplit::diagram {

/// Who had which version of one key, which messages carried it, and what readers got.
class CopyHistory {
 public:
  using Tiles = std::vector<facts::Tile>;
  struct Version {
    std::uint64_t hue = 0;  ///< Counted from 0, in the order of first sight.
    Track<bool> outdated;   ///< The original has replaced it; without an original, any holder.
  };
  /// A client's finished operation.
  struct Access {
    Time at{};
    Tiles tiles;
    bool writes = false;
    bool failed = false;
    bool stale = false;  ///< It was outdated before the read began.
  };
  struct Node {
    Track<facts::Copy> copy;  ///< Empty for a node that is no holder.
    std::deque<Access> accesses;
    Time first_held = kForever;
  };
  struct Link {
    Time since{};
    Track<Tiles> delivered;  ///< The last that came this way.
    Track<Time> lost;        ///< When a cut last stopped a message.
  };
  using Way = std::pair<NodeId, NodeId>;

  /// With an empty key, it follows the first that a holder or an operation names.
  explicit CopyHistory(std::string key) : key_(std::move(key)) {}
  void observe(const Step& step);

  const std::string& key() const { return key_; }
  const Node& of(NodeId node) const;
  const std::map<Way, Link>& links() const { return links_; }
  /// Null for a text that has never been seen.
  const Version* version(const std::string& text) const;
  bool is_stale(const facts::Tile& tile, Time at) const;
  /// Null for a message without tiles.
  const Tiles* carried_by(RecordId message) const;

 private:
  void name_key(const Step& step);
  void update_copy(NodeId node, facts::Copy copy, Time now);
  bool is_held(const std::string& text, Time now) const;
  void meet(const Tiles& tiles);
  void note_message(const Packet& packet, Time now);
  void note_link(const Record& record);
  void note_access(const Operation& operation);

  std::string key_;
  bool has_original_ = false;
  std::map<NodeId, Node> nodes_;
  std::map<std::string, Version> versions_;
  std::map<Way, Link> links_;
  std::map<RecordId, Tiles> carried_;
  std::deque<std::pair<NodeId, std::uint64_t>>
      questions_;  ///< The last ones about the key: who asked, and the exchange.
};

}  // namespace netsplit::diagram
