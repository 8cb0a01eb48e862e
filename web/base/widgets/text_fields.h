#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "web/base/widgets/widgets.h"

namespace netsplit {

/// Lines of text that a reader types. A page has fields of its own, with the phone's keyboard, a selection, pasting and autocorrection:
/// it lays one over each of these, and tells what is typed into it. Elsewhere Dear ImGui does what it can.
enum class FieldKind : std::uint8_t {
  search,   ///< arrows lead out of it, to what was found
  command,  ///< arrows choose among what was found; it has the keyboard from the start
  number,   ///< phones show their digits
  line,     ///< taken as it is typed, when Enter is pressed in it
};

struct TextFieldLook {
  FieldKind kind = FieldKind::command;
  std::string_view hint;
  float width = 0;  ///< 0: all there is
  float height = 36;
  bool takes_keyboard = false;  ///< in this frame
};
/// Such a field in the flow of a pane; true when Enter was pressed in it.
bool text_field(const Ui& ui, const std::string& id, std::string& text, const TextFieldLook& look);

/// One that was drawn, frame and all but its text, with its place on the screen.
struct PlacedField {
  std::string id;
  FieldKind kind = FieldKind::command;
  ImVec2 min{};
  ImVec2 max{};
  std::string text;
  std::string hint;
  ImU32 ink = 0;
};
/// Takes what was typed, and shows the platform's field here. False where it has none, or something lies over this place: then
/// the text is to be drawn, too.
bool place_field(PlacedField field, std::string& text);
/// Enter is for the field and presses no button: to be called before any is drawn.
void leave_enter_to_fields();

/// What the platform does: it has fields of its own from now on, takes those of a frame, and tells what stands in one. A text that
/// ends in a new line was entered.
void use_platform_fields(bool has_some);
std::vector<PlacedField> take_placed_fields();
void type_into_field(const std::string& id, std::string_view text);

}  // namespace netsplit
