#pragma once
#include <optional>
#include <vector>

#include "web/base/geometry.h"
#include "web/model/mesh/mesh_words.h"

namespace netsplit::mesh_view {

inline constexpr float kLineHeight = 15;
inline constexpr float kLeastRoomForColumns = 530;

/// Which service calls which, as a mesh or a tracing system knows it. Each label stands just before the node at which its call
/// ends, so that no two overlap. Boxes are measured from the upper left corner.
struct CallGraph {
  struct Node {
    std::string name;
    std::size_t service = 0;  ///< The node under which it is grouped. That may be itself.
    bool has_instances = true;
    std::vector<Line> lines = {};
    Box box = {};                              ///< This and the next two are set by `laid_out`.
    std::vector<std::string> name_lines = {};  ///< As many as the name needs.
    bool is_heading = false;                   ///< It is only a Service.
  };
  struct Call {
    std::size_t from = 0;
    std::size_t to = 0;
    std::vector<Line> lines = {};
    Tone tone = Tone::plain;
    bool is_idle = false;
    std::optional<bool> is_encrypted = {};
    bool is_chosen = false;
    Box box = {};  ///< Of the label; set by `laid_out`.
  };
  std::vector<Node> nodes;
  std::vector<Call> calls;
  std::vector<Box> groups;  ///< Around a Service and its workloads.
  Point size;
  bool stacked = false;
};

/// Its nodes and edges keep their indices.
CallGraph call_graph_of(const MeshGraph& mesh);

/// Columns in the order of calls, which may be wider than `room`. With too little room for columns there is only one: each label
/// names its caller, and callers without instances have an empty box. No other box is lower than `least_height`.
CallGraph laid_out(CallGraph graph, float room, float least_height);

/// The last edge with the largest share of failures. Without any, the last in plaintext if there is one graph; or null.
const MeshGraph::Edge* worst_edge(const std::vector<MeshGraph>& graphs);

}  // namespace netsplit::mesh_view
