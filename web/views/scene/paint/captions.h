#pragma once
#include <string>
#include <vector>

#include "web/model/nodes/standings.h"

namespace netsplit {

/// What the stage shows at a node besides its name and its standing.
struct Caption {
  std::vector<std::string> values;     ///< "price: $10"; none if the servers store too many keys to show
  std::string stamp;                   ///< of the only value, where the store orders writes by it
  std::vector<std::string> discarded;  ///< lines about a write that lost to that value
  bool has_sidecar = false;
  bool ejected = false;  ///< by the proxy of a caller
};

/// A role offers its data as the group "value", with a field for each key, and their timestamps as the group "stamp".
/// The group "discarded write" has the value and the stamp of a write that it did not keep.
class Captions {
 public:
  static constexpr std::size_t kMostNodes = 24;
  static constexpr std::size_t kMostNodesWithValues = 10;
  static constexpr std::size_t kMostKeys = 2;

  void follow(const World& world, const Standings& standings);
  const Caption& of(NodeId node) const;
  bool any_sidecar() const { return any_sidecar_; }

 private:
  void read_values(const World& world, NodeId node);

  std::vector<Caption> captions_;
  std::vector<std::uint64_t> editions_;
  bool too_many_keys_ = false;  ///< It stays set, so that values do not come and go.
  bool any_sidecar_ = false;
};

}  // namespace netsplit
