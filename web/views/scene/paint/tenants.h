#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/contracts/console.h"
#include "web/views/scene/paint/paint.h"

namespace netsplit {

/// Where the parts of a machine's shelf are on the screen. The less room it has, the less it says.
struct TenantShape {
  Box box;
  Box chips;        ///< a square for each tenant, in rows
  float pitch = 0;  ///< from one square to the next; 0: there is no room for them
  std::size_t columns = 1;
  Box lanes[2];          ///< all of its CPU, and of its memory
  bool words = false;    ///< The lanes have names.
  bool figures = false;  ///< They also say how much is requested.

  Box chip(std::size_t i) const;
};
TenantShape tenant_shape(const Box& room, std::size_t tenants);

/// How the tenants of a group are told from others. There are few hues, so further groups differ in shade and in a mark.
struct TenantLook {
  enum class Mark : std::uint8_t { none, dash, post, dot };
  ImU32 colour = 0;
  Mark mark = Mark::none;
  bool operator==(const TenantLook&) const = default;
};
/// The first 15 groups differ in colour, and the first 60 in colour or mark.
TenantLook tenant_look(const Theme& theme, std::size_t group);

/// What the stage shows of a cluster that has a console: the tenants of its machines, and who watches and who writes.
class Tenants {
 public:
  static constexpr std::size_t kPerFrame = 12;
  /// How long a link shows what it has carried: a message itself is gone within a millisecond.
  static constexpr Duration kAfterglow = 4s;

  explicit Tenants(const Console& console);
  ~Tenants();

  /// Also takes the room for the legend from the foot of `clear`.
  void follow(const StageContext& context, const Layout& layout, const Standings& standings, Box& clear);
  /// After the camera has moved. A shelf hides the links that pass under it from the pointer.
  void place(const Layout& layout, const Camera& camera, bool pointing, Pick& hovered);
  bool animating() const { return !up_to_date_ || pointed_anew_; }
  /// Selects the machine whose shelf is under the pointer, and asks about the tenant; false when there is no shelf.
  bool click(const StageContext& context, const Pick& on) const;
  void add_boxes(std::vector<Box>& taken) const;

  // paint_tenants.cpp
  /// Tells the messages in `under` apart, queues it, and paints the shelves over its lines.
  void paint(const Picture& picture, Painter& under, ImDrawList& list);
  void paint_key(const Picture& picture, ImDrawList& list) const;
  void paint_tip(const Picture& picture) const;
  void forget_context() { over_.forget(); }

 private:
  struct Machine {
    NodeId node = kNobody;
    std::uint64_t edition = 0;  ///< of its standing when it was looked at
    std::int64_t second = 0;
    Tenancy tenancy;
    std::vector<std::size_t> groups;  ///< by tenant
    TenantShape shape;
  };
  /// Tenants of one hue: those of a workload that run the same image, so that a rollout is seen.
  struct Group {
    std::string workload;
    std::string image;
    std::size_t tenants = 0;
  };
  struct Spot {
    std::size_t machine = 0;
    std::optional<std::size_t> tenant;
    bool operator==(const Spot&) const = default;
  };

  /// A group's entry in the legend. It names the image if the workload runs several.
  std::string name_of(const Group& group) const;
  float legend_lines(const StageContext& context, const Box& clear);
  void look_at(const World& world, Machine& machine);
  std::optional<Spot> spot_at(Point at, float slack) const;
  void mark_loop(const Picture& picture, Painter& under) const;
  void paint_machine(const Picture& picture, ImDrawList& list, const Machine& machine, std::size_t in_sight) const;

  const Console& console_;
  std::vector<Machine> machines_;
  std::vector<Group> groups_;  ///< in the order of their hues
  std::size_t next_ = 0;
  bool up_to_date_ = true;
  bool pointed_anew_ = false;
  std::optional<Spot> pointed_;
  Box legend_;
  float longest_legend_ = 0;  ///< In pixels. It never shrinks, so that the picture does not jump when pods go.
  Painter over_;
};

}  // namespace netsplit
