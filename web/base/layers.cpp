#include "web/base/layers.h"

#include <algorithm>

namespace netsplit {

std::vector<std::size_t> longest_path_layers(const std::vector<std::vector<std::size_t>>& successors) {
  const std::size_t count = successors.size();
  std::vector<bool> has_predecessor(count), seen(count), placed(count);
  for (const auto& list : successors)
    for (const std::size_t next : list) has_predecessor[next] = true;
  std::vector<std::size_t> postorder;
  const auto visit = [&](const auto& self, std::size_t node) -> void {
    if (seen[node]) return;
    seen[node] = true;
    for (const std::size_t next : successors[node]) self(self, next);
    postorder.push_back(node);
  };
  for (const bool is_inner : {false, true})
    for (std::size_t node = count; node-- > 0;)
      if (has_predecessor[node] == is_inner) visit(visit, node);
  std::vector<std::size_t> layers(count);
  for (auto node = postorder.rbegin(); node != postorder.rend(); ++node) {
    placed[*node] = true;
    for (const std::size_t next : successors[*node])
      if (!placed[next]) layers[next] = std::max(layers[next], layers[*node] + 1);
  }
  return layers;
}

}  // namespace netsplit
