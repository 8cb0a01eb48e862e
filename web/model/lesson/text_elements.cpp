#include "web/model/lesson/text_elements.h"

#include <fmt/format.h>

#include <utility>

#include "core/text/json_text.h"
#include "web/base/markdown.h"

namespace netsplit {

void TextElements::add(std::string_view is, std::string_view text, std::string_view id, bool on) {
  if (text.empty() && id.empty()) return;
  json_ += fmt::format(R"({}{{"is":{},"text":{},"id":{},"on":{}}})", json_.empty() ? "" : ",", quoted_json(is),
                       quoted_json(text), quoted_json(id), on);
}

void TextElements::slider(std::string_view text, std::string_view id, const Range& range) {
  add("slider", text, id);
  json_.pop_back();
  json_ += fmt::format(R"(,"at_least":{},"at_most":{},"value":{}{}}})", range.at_least, range.at_most, range.value,
                       range.name.empty() ? "" : ",\"name\":" + quoted_json(range.name));
}

void TextElements::prose(std::string_view markdown) {
  std::string row;
  for (const TextBlock& block : parse_markdown(markdown)) {
    if (block.column == 0) add("item", std::exchange(row, {}));
    if (block.kind == TextBlock::Kind::cell)
      row += (row.empty() ? "" : "; ") + plain_text(block);
    else
      add(block.kind == TextBlock::Kind::heading ? "heading"
          : block.marker.empty()                 ? "text"
                                                 : "item",
          plain_text(block));
  }
  add("item", row);
}

}  // namespace netsplit
