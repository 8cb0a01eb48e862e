#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/timeline/description.h"
#include "web/base/widgets/theme.h"

// The positions that a node names in a log. The inspector and the text view read them here.
namespace netsplit {

/// Roles that answer this contract keep logs with offsets: only their scenarios are searched for such.
inline constexpr std::string_view kLogContract = "log";

/// An offset. It stands before the cell of its position.
struct LogMark {
  enum class Kind : std::uint8_t { start, end, committed, stable, reader };
  std::string name;
  std::uint64_t position = 0;
  Kind kind = Kind::reader;
};

/// The marks among the fields of the group that contains a log.
std::vector<LogMark> marks_of(const Described& around);
/// A number whose unit is "offset".
bool is_offset(const Described& field);
/// A group with such fields: a replica of a partition.
bool has_offsets(const Described& group);

/// For each of a role's logs, after its name: "leader, log start 0, log end 57". Empty for a role without logs.
std::string logs_in_words(const Described& role);

/// Draws the box of a log entry: filled once it is committed. `outline` replaces the usual one, to mark the entry.
void draw_entry_box(ImDrawList& out, const Theme& theme, ImVec2 min, ImVec2 max, ImU32 hue, bool committed,
                    ImU32 outline = 0);
/// Draws an offset's marker at `x`, on cells from `top` to `bottom`. It extends beyond them by `size`.
void draw_offset(ImDrawList& out, const Theme& theme, LogMark::Kind kind, float x, float top, float bottom, float size,
                 ImU32 reader);
/// The same for a legend, around this point.
void draw_offset_key(ImDrawList& out, const Theme& theme, LogMark::Kind kind, ImVec2 centre, ImU32 reader);

}  // namespace netsplit
