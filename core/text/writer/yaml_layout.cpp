#include <yaml.h>

#include <algorithm>
#include <utility>

#include "core/text/writer/layout.h"

namespace netsplit::writer {
namespace {

class YamlLayoutReader {
 public:
  explicit YamlLayoutReader(std::string_view text) : text_(text) {
    for (std::size_t i = text.starts_with("\xef\xbb\xbf") ? 3 : 0; i < text.size(); ++i)
      if ((static_cast<unsigned char>(text[i]) & 0xc0) != 0x80) characters_.push_back(i);
    characters_.push_back(text.size());
    yaml_parser_initialize(&parser_);
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  }
  YamlLayoutReader(const YamlLayoutReader&) = delete;
  YamlLayoutReader& operator=(const YamlLayoutReader&) = delete;
  ~YamlLayoutReader() {
    yaml_event_delete(&event_);
    yaml_parser_delete(&parser_);
  }

  Layout root() {
    Layout root;
    while (next() != YAML_NO_EVENT && event_.type != YAML_MAPPING_START_EVENT &&
           event_.type != YAML_SEQUENCE_START_EVENT) {}
    root.begin = root.mark = position(event_.start_mark);
    read_value(root);
    return root;
  }

 private:
  /// The marks of libyaml count characters.
  std::size_t position(const yaml_mark_t& mark) const {
    return characters_[std::min(mark.index, characters_.size() - 1)];
  }

  yaml_event_type_t next() {
    yaml_event_delete(&event_);
    yaml_parser_parse(&parser_, &event_);
    return event_.type;
  }

  bool has_member() {
    return next() != YAML_MAPPING_END_EVENT && event_.type != YAML_SEQUENCE_END_EVENT && event_.type != YAML_NO_EVENT;
  }

  void read_key(Layout& member) {
    if (event_.type == YAML_SCALAR_EVENT)
      member.key.assign(reinterpret_cast<const char*>(event_.data.scalar.value), event_.data.scalar.length);
    member.mark = position(event_.end_mark);
    if (const std::size_t colon = next_token(text_, member.mark); text_.substr(colon).starts_with(':'))
      member.mark = colon + 1;
    next();
  }

  std::string name_in_event() const {
    const yaml_char_t* name = nullptr;
    if (event_.type == YAML_ALIAS_EVENT) name = event_.data.alias.anchor;
    if (event_.type == YAML_SCALAR_EVENT) name = event_.data.scalar.anchor;
    if (event_.type == YAML_SEQUENCE_START_EVENT) name = event_.data.sequence_start.anchor;
    if (event_.type == YAML_MAPPING_START_EVENT) name = event_.data.mapping_start.anchor;
    return name ? reinterpret_cast<const char*>(name) : "";
  }

  /// Reads the value that begins with the current event.
  void read_value(Layout& layout) {
    (event_.type == YAML_ALIAS_EVENT ? layout.alias : layout.anchor) = name_in_event();
    layout.value = position(event_.start_mark);
    layout.inside = layout.end = position(event_.end_mark);
    layout.is_map = event_.type == YAML_MAPPING_START_EVENT;
    if (layout.is_map || event_.type == YAML_SEQUENCE_START_EVENT) return read_members(layout);
    if (layout.value == layout.end)
      layout.value = layout.end = layout.mark;
    else if (keeps_empty_lines() && text_[layout.end - 1] == '\n')
      layout.end -= text_[layout.end - 2] == '\r' ? 2 : 1;
    else  // A block scalar takes the line breaks behind it along.
      layout.end = text_.find_last_not_of(" \t\r\n", layout.end - 1) + 1;
  }

  /// After `|+`, the empty lines at the end of a block scalar belong to its value.
  bool keeps_empty_lines() const {
    return event_.type == YAML_SCALAR_EVENT &&
           std::string_view(reinterpret_cast<const char*>(event_.data.scalar.value), event_.data.scalar.length)
               .ends_with("\n\n");
  }

  void read_members(Layout& layout) {
    const bool is_flow = layout.is_map ? event_.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE
                                       : event_.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE;
    // The event of a list that is not indented ends behind its first dash, and that of any other before it.
    std::size_t dash = layout.end - (is_flow || layout.is_map || text_.substr(layout.end).starts_with('-') ? 0 : 1);
    while (has_member()) {
      Layout member;
      member.begin = member.mark = position(event_.start_mark);
      if (layout.is_map) {
        read_key(member);
      } else if (!is_flow) {
        member.begin = next_token(text_, dash);
        member.mark = member.begin + 1;
      }
      read_value(member);
      dash = layout.end = member.end;
      layout.members.push_back(std::move(member));
    }
    if (!is_flow) {
      layout.style = Layout::Style::block;
      layout.inside = std::min(end_of_line(text_, layout.mark), layout.members.front().begin);
      layout.end = end_of_line(text_, layout.end);
    } else if (!layout.is_map ||
               text_[layout.inside - 1] == '{') {  // The pair in `[a: 1]` has no brackets to write between.
      layout.style = Layout::Style::flow;
      layout.end = position(event_.end_mark);
    }
  }

  std::string_view text_;
  std::vector<std::size_t> characters_;  ///< The position of each, and then the size of the text.
  yaml_parser_t parser_{};
  yaml_event_t event_{};
};

}  // namespace

Layout yaml_layout(std::string_view text) { return YamlLayoutReader(text).root(); }

bool holds_comment(std::string_view text, const Layout& layout) {
  if (layout.style == Layout::Style::scalar) return false;
  const auto has_hash = [&](std::size_t from, std::size_t to) {
    return text.substr(from, to - from).find('#') != text.npos;
  };
  std::size_t at = layout.inside;
  for (const Layout& member : layout.members) {
    const std::size_t content = member.style == Layout::Style::block ? member.inside : member.value;
    if (has_hash(at, member.begin) || has_hash(member.mark, content) || holds_comment(text, member)) return true;
    at = member.end;
  }
  return has_hash(at, layout.end);
}

}  // namespace netsplit::writer
