#pragma once
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/scenario/teaching/diagram_spec.h"
#include "core/scenario/teaching/lesson_picture.h"
#include "core/sim/host.h"

namespace netsplit {

class World;

/// The diagram that a scenario without a picture opens with. It is that of the family that has more than half of the nodes that are no
/// clients; in a larger system that one would hide all the rest. A mixed system is drawn by the queues of its services, or else by what
/// happens when. Nothing for a crowd that serves no client, of which the network tells most.
std::optional<DiagramKind> default_diagram(std::span<const HostSpec> hosts);
/// A picture that is this diagram of all nodes, with its companions or alone. Equal arguments give equal pointers.
const std::shared_ptr<const LessonPicture>& picture_of(DiagramKind kind, bool has_companions = true);
/// What is drawn for these diagrams in a run that begins like this: they, and their companions.
std::vector<DiagramSpec> with_companions(const PictureDiagrams& diagrams, const World& start);
/// The diagrams that stand beside the nodes: what these cards become, and the tables of the roles. Null if there are none.
std::shared_ptr<const LessonPicture> side_picture_of(std::span<const LessonPicture::Card> cards, bool has_tables);

}  // namespace netsplit
