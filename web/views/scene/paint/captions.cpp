#include "web/views/scene/paint/captions.h"

#include <utility>

#include "core/protocols/catalog.h"
#include "core/protocols/mesh_graph.h"
#include "core/text/plain_text.h"
#include "core/timeline/brief.h"
#include "web/base/words.h"

namespace netsplit {

void Captions::read_values(const World& world, NodeId node) {
  constexpr std::size_t kLongestKey = 12;
  constexpr std::size_t kLongestValue = 20;
  Caption& caption = captions_[index_of(node)];
  caption.values.clear();
  caption.stamp.clear();
  caption.discarded.clear();
  const RoleEntry* role = find_role(world.host(node).role_name);
  if (!role || role->contract != "kv" || is_off(world.state(node))) return;
  const Described described = describe_briefly(world, node).role;
  const Described* values = described.find("value");
  if (!values) return;
  too_many_keys_ = too_many_keys_ || values->children.size() > kMostKeys;
  for (const Described& value : values->children)
    caption.values.push_back(one_line(value.name, kLongestKey) + ": " + one_line(value.text, kLongestValue));
  const Described* stamps = described.find("stamp");
  if (stamps && stamps->children.size() == 1 && caption.values.size() == 1)
    caption.stamp = trf("stamp {}", one_line(stamps->children.front().text, kLongestValue));
  const Described* discarded = caption.stamp.empty() ? nullptr : described.find("discarded write");
  if (!discarded) return;
  caption.discarded = {trf("discarded: {}", one_line(discarded->find("value")->text, kLongestValue)),
                       trf("stamp {}", one_line(discarded->find("stamp")->text, kLongestValue))};
}

void Captions::follow(const World& world, const Standings& standings) {
  captions_.resize(world.nodes() <= kMostNodes ? world.nodes() : 0);
  editions_.resize(captions_.size());
  bool changed = false;
  for (std::size_t i = 0; i < captions_.size(); ++i) {
    if (std::exchange(editions_[i], standings.edition_of(node_id(i))) == standings.edition_of(node_id(i))) continue;
    changed = true;
    if (!too_many_keys_ && captions_.size() <= kMostNodesWithValues) read_values(world, node_id(i));
  }
  if (!changed) return;
  const MeshReader* mesh = mesh_reader_of(world);
  const std::vector<MeshHost> hosts = mesh ? mesh->hosts(world) : std::vector<MeshHost>(captions_.size());
  any_sidecar_ = false;
  for (std::size_t i = 0; i < captions_.size(); ++i) {
    if (too_many_keys_) captions_[i] = {};
    captions_[i].has_sidecar = hosts[i].has_sidecar;
    captions_[i].ejected = hosts[i].ejected;
    any_sidecar_ = any_sidecar_ || hosts[i].has_sidecar;
  }
}

const Caption& Captions::of(NodeId node) const {
  static const Caption kNone;
  return index_of(node) < captions_.size() ? captions_[index_of(node)] : kNone;
}

}  // namespace netsplit
