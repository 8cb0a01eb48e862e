#pragma once
#include <string>

#include "web/model/draw/drawing.h"
#include "web/views/common/panel.h"
#include "web/views/draw/panel_form.h"
#include "web/views/draw/part_list.h"
#include "web/views/draw/settings_form.h"

namespace netsplit {

/// Beside the stage while a system is drawn: what can be added, and the form of what is selected. Each thing in it has a key, too.
class DrawPanel {
 public:
  explicit DrawPanel(Drawing& drawing) : drawing_(drawing), list_(drawing) {}
  void draw(const PanelContext& context);

 private:
  void read_keys(const PanelContext& context);
  void read_subject_keys(const PanelContext& context);
  void draw_title(const PanelContext& context);
  void draw_part(const PanelContext& context, std::size_t part);
  void draw_subject(const PanelContext& context);
  void draw_note(const PanelContext& context, std::size_t note);
  void draw_connection(const PanelContext& context, std::size_t from, std::size_t to);
  void draw_line(const PanelContext& context, std::size_t part, std::size_t line);
  void draw_line_head(const PanelContext& context, const std::string& id, std::size_t part, std::size_t line);
  void draw_route(const PanelContext& context, const std::string& id, std::size_t part, std::size_t line);
  void draw_targets(const PanelContext& context);
  std::size_t chosen(const PanelContext& context) const;
  // draw_panel_places.cpp
  void draw_frame(const PanelContext& context, std::size_t frame);
  void draw_part_tools(const PanelContext& context, std::size_t part);
  void draw_frame_choice(const PanelContext& context, ChipRow& row, request::Draw move) const;
  void draw_several(const PanelContext& context) const;

  Drawing& drawing_;
  PanelForm form_;
  PartList list_;
  SettingsForm settings_;
  std::size_t hint_for_ = Drawing::kNone;
  std::size_t shown_part_ = Drawing::kNone;
  bool has_form_first_ = false;
};

}  // namespace netsplit
