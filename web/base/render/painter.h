#pragma once
#include <imgui.h>

#include <array>
#include <cstdint>
#include <vector>

#include "web/base/geometry.h"

namespace netsplit {

/// The size of four 32-bit numbers: one texel of the texture that holds the marks. Each mark takes whole texels.
constexpr std::size_t kTexel = 16;

/// A link's line along a curve.
struct alignas(kTexel) LineMark {
  Curve curve;
  float width = 1;
  float dash = 0;       ///< length of a dash and of the gap after it, in pixels; 0: one stroke
  float gap = 0;        ///< share of the line that is left out: a broken link
  float gap_at = 0.5f;  ///< where on the line its middle is
  ImU32 colour = 0;
};

/// A packet on a curve: a mark that points where it goes.
struct alignas(kTexel) PacketMark {
  Curve curve;
  float progress = 0;  ///< 0 at the sender, 1 at the receiver
  float size = 8;      ///< length in pixels
  float fall = 0;      ///< pixels below the curve: a dropped one
  float shape = 0;     ///< an arrow head. 0: solid, 1: hollow (dropped, or unwanted), 2: split (asked again)
  ImU32 colour = 0;
  ImU32 halo = 0;  ///< drawn around it; 0: none
};

/// The disc of a node and the ring around it.
struct alignas(kTexel) NodeMark {
  enum Ring : int { thin, thick, dashed, twin, notched };

  Point centre;
  float radius = 22;
  float ring_width = 2;
  float ring = thin;
  ImU32 fill = 0;
  ImU32 line = 0;
  ImU32 halo = 0;  ///< a soft light around it: selected, hovered or of a loud tone
};

/// How many straight segments approximate a curve within this tolerance, in pixels.
std::uint32_t pieces_of(const Curve& curve, float off);

/// Draws lines, packets and discs with one call each, in the middle of an ImGui draw list. Shapes are signed
/// distances in the fragment shader, so they are smooth at every size. Without a context only the rest is seen.
class Painter {
 public:
  std::vector<LineMark> lines;
  std::vector<NodeMark> nodes;
  std::vector<PacketMark> packets;
  /// How far a line may be off its curve, in pixels: fewer corners cost less.
  float off_curve = 0.1f;

  /// Everything in the vectors is drawn at this place of the list. They must stay as they are until it is rendered.
  void queue(ImDrawList& list);
  /// The painter that this command of a list calls; null when it calls none.
  static const Painter* of(const ImDrawCmd& command) {
    return command.UserCallback == on_render ? static_cast<const Painter*>(command.UserCallbackData) : nullptr;
  }
  /// Forgets all GL objects without deleting them: their context is gone.
  void forget();
  ~Painter();

 private:
  struct Program {
    unsigned program = 0;
    int to_clip = -1;
    int pixel = -1;
    int first = -1;
  };
  static void on_render(const ImDrawList* list, const ImDrawCmd* command);
  void render(const ImDrawCmd& command);
  bool build();
  /// Adds these marks to the texture's content. Result: the texel of the first.
  template <class Mark>
  int put(const std::vector<Mark>& marks);
  /// Lines are drawn piece by piece. Result: the texel of the first piece.
  int put_lines();
  void upload();

  std::array<Program, 3> programs_;
  std::vector<std::array<std::uint32_t, 4>> texels_;
  unsigned texture_ = 0;
  unsigned vertex_array_ = 0;  ///< empty: the core profile wants one
  bool built_ = false;
  bool broken_ = false;
};

}  // namespace netsplit
