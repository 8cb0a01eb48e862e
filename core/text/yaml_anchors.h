#pragma once
#include <cstddef>
#include <string_view>

namespace netsplit {

/// One of the documents of a file. No anchor reaches beyond it.
struct YamlDocumentText {
  std::string_view text;
  std::size_t first_line = 1;
  std::size_t next_line = 1;  ///< The first of the next document.
};
/// The last one for a line past the end.
YamlDocumentText document_at_line(std::string_view file, std::size_t line);

/// Whether this part of a YAML text has an anchor that an alias repeats, or such an alias. It does not parse, so a comment or a string
/// may be taken for one, but none is missed.
bool may_share_values(std::string_view part, std::string_view whole);
inline bool may_share_values(std::string_view text) { return may_share_values(text, text); }

}  // namespace netsplit
