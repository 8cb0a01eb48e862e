#include "web/views/common/log_marks.h"

#include <fmt/format.h>

#include <algorithm>

namespace netsplit {
namespace {

LogMark::Kind kind_of_offset(std::string_view name) {
  using Kind = LogMark::Kind;
  if (name == "log start") return Kind::start;
  if (name == "log end") return Kind::end;
  if (name == "high watermark") return Kind::committed;
  return name == "last stable offset" ? Kind::stable : Kind::reader;
}

std::string marks_in_words(const Described& group) {
  // Its first field says what a replica is: "leader".
  const Described* standing = group.children.empty() ? nullptr : &group.children.front();
  if (standing && (standing->kind != Described::Kind::field || standing->number)) standing = nullptr;
  std::string out = standing ? standing->text : std::string();
  for (const LogMark& mark : marks_of(group))
    out += fmt::format("{}{} {}", out.empty() ? "" : ", ", mark.name, mark.position);
  return out;
}

}  // namespace

bool is_offset(const Described& field) { return field.number && field.text.ends_with(" offset"); }

bool has_offsets(const Described& group) {
  return std::any_of(group.children.begin(), group.children.end(), is_offset);
}

std::vector<LogMark> marks_of(const Described& around) {
  std::vector<LogMark> marks;
  for (const Described& child : around.children)
    if (is_offset(child) && *child.number >= 0)
      marks.push_back({child.name, static_cast<std::uint64_t>(*child.number), kind_of_offset(child.name)});
  return marks;
}

std::string logs_in_words(const Described& role) {
  std::string out;
  for (const Described& group : role.children)
    if (has_offsets(group)) out += fmt::format("; {}: {}", group.name, marks_in_words(group));
  return out;
}

void draw_entry_box(ImDrawList& out, const Theme& theme, ImVec2 min, ImVec2 max, ImU32 hue, bool committed,
                    ImU32 outline) {
  const ImU32 usual = faded(committed ? hue : mixed(hue, theme.colours.text, 0.3f), 0.9f);
  if (committed) out.AddRectFilled(min, max, faded(hue, 0.34f), 3);
  out.AddRect(min, max, outline ? outline : usual, 3, 0, outline ? 2.0f : 1.0f);
}

void draw_offset(ImDrawList& out, const Theme& theme, LogMark::Kind kind, float x, float top, float bottom, float size,
                 ImU32 reader) {
  using Kind = LogMark::Kind;
  const float half = size * 0.85f;
  switch (kind) {
    case Kind::start:
    case Kind::end: out.AddRectFilled({x - 1, top}, {x + 1, bottom}, theme.colours.muted); break;
    case Kind::committed:
      out.AddRectFilled({x - 1, top - size / 2}, {x + 1, bottom + size / 2}, theme.colours.text);
      break;
    case Kind::stable:
      out.AddTriangleFilled({x - half, top - size}, {x + half, top - size}, {x, top + 1}, theme.tone(Tone::waiting));
      break;
    case Kind::reader:
      out.AddTriangleFilled({x, bottom - 1}, {x + half, bottom + size}, {x - half, bottom + size}, reader);
      break;
  }
}

void draw_offset_key(ImDrawList& out, const Theme& theme, LogMark::Kind kind, ImVec2 centre, ImU32 reader) {
  const float y = centre.y + (kind == LogMark::Kind::stable ? 6.0f : kind == LogMark::Kind::reader ? -6.0f : 0.0f);
  draw_offset(out, theme, kind, centre.x, y - 4, y + 4, 5, reader);
}

}  // namespace netsplit
