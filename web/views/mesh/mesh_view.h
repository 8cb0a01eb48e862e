#pragma once
#include <optional>
#include <string>
#include <vector>

#include "web/model/mesh/call_graph.h"
#include "web/model/view_ids.h"
#include "web/views/common/view.h"

namespace netsplit {

/// The service graph of each mesh at the moment shown, the latest requests, and what one of them met on its way.
class MeshView final : public View {
 public:
  void draw(const PanelContext& context) override;
  /// `request` opens the latest failed request, or else the latest one. Anything else shows the graph.
  void choose(std::string_view what) override;
  ImVec2 padding() const override { return {0, 0}; }
  std::vector<std::string> lines() const override;
  std::string probe() const override;

 private:
  /// An edge by its key, or else a node by its lane and name. Both stay the same on seeks.
  struct Selected {
    std::uint64_t edge = 0;
    std::size_t lane = 0;
    std::string node = {};
    bool operator==(const Selected&) const = default;
  };

  void follow(const PanelContext& context, const MeshReader& reader, float room);
  void read_requests(const PanelContext& context, const MeshReader& reader);
  void select(const Selected& what);
  void draw_graph(const PanelContext& context, std::size_t lane);
  void draw_bar(const PanelContext& context, bool narrow);
  void draw_requests(const PanelContext& context);

  std::vector<MeshGraph> graphs_;
  std::vector<mesh_view::CallGraph> pictures_;
  std::vector<MeshRequest> requests_;
  std::optional<MeshRequest> opened_;  ///< It stays while the run goes on.
  Selected selected_;
  std::string selected_words_;
  MeshFilter filter_;
  bool listing_ = false;       ///< In a narrow view: the requests are shown, and not the graph.
  bool opens_latest_ = false;  ///< `opened_` follows the run, until the reader chooses.
  bool shows_worst_ = false;   ///< A lesson's step has chosen the view, so it scrolls to the edge that matters.
  bool just_opened_ = false;   ///< The row that had the keyboard is gone.

  RunIndex::Edition edition_{};
  std::uint64_t progress_ = 0;  ///< Rises with each event and each command.
  Time read_at_{};
  float room_ = 0;
  double due_ = 0;  ///< While the run plays, it is read only now and then.
  bool stale_ = true;
};

namespace mesh_view {

/// A box for the mouse, a finger and the keyboard. Returns true if it was pressed.
bool offer_box(const PanelContext& context, const std::string& id, Rect box, bool chosen);
/// Draws it at the cursor, which stays there. Returns that position.
Point draw_call_graph(const PanelContext& context, const CallGraph& graph);
/// `plain` is the colour of Tone::plain.
ImU32 ink_of(const PanelContext& context, Tone tone, ImU32 plain);

}  // namespace mesh_view
}  // namespace netsplit
