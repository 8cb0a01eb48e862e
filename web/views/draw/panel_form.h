#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "web/views/draw/draw_widgets.h"

namespace netsplit {

/// The rows of a form beside a drawing: a label on the left, and its control on the right. They show the drawing's values, except
/// while one is typed in. They have no tooltips, which would cover what is being edited: pressing a label explains it below its row.
class PanelForm {
 public:
  struct Label {
    std::string_view words;
    std::string_view help = {};
  };
  /// What was done to a row in this frame.
  struct Stepped {
    int step = 0;  ///< -1 or 1 if a button was pressed.
    std::optional<std::string> typed;
  };

  /// A field without a label. Returns a new value once it is complete.
  std::optional<std::string> text(const PanelContext& context, const std::string& id, std::string_view hint,
                                  const std::string& value, float width = 0, float height = 32);
  /// "words  - [5 ms] +"
  Stepped stepper(const PanelContext& context, const std::string& id, Label label, const std::string& value,
                  bool less = true, bool more = true);
  /// The same for a number that is not negative. The buttons go through round numbers.
  std::optional<double> number(const PanelContext& context, const std::string& id, Label label, double value,
                               std::string_view unit = {});
  /// The same for a whole number from 1 to `most`. Nothing unless it has changed.
  std::optional<std::int64_t> count(const PanelContext& context, const std::string& id, Label label, std::int64_t value,
                                    std::int64_t most);
  /// A switch. True when it was pressed.
  bool toggle(const PanelContext& context, const std::string& id, Label label, bool is_on);
  /// A button with the chosen value. True while its menu is open: then add its choices, and call `end_choices`.
  bool menu(const PanelContext& context, const std::string& id, Label label, std::string_view value);
  /// Shows the help of this row, as after a value that it cannot take.
  void explain(std::string id) { explained_ = std::move(id); }
  /// Says below the row that it cannot take what was typed, until the next value is given.
  void refuse(std::string id, std::string_view typed, std::string_view expected);

 private:
  /// Draws the label, and leaves the cursor where a control of this width begins.
  void begin_row(const PanelContext& context, const std::string& id, Label label, float control_width);
  void end_row(const PanelContext& context, const std::string& id, Label label) const;

  struct Field {
    std::string source;
    std::string typed;
  };
  std::map<std::string, Field> fields_;
  std::string explained_;
  std::string refused_;  ///< The id of a row.
  std::string refusal_;
};

}  // namespace netsplit
