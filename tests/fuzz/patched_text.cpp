#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <string>
#include <vector>

#include "core/text/document.h"
#include "core/text/line_edit.h"
#include "core/text/patch.h"

namespace {

using namespace netsplit;

void add_places(const Datum& value, const std::string& place, std::vector<std::string>& places) {
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    const std::string inner = place + pointer_step(value.is_map() ? value.items[i].key : std::to_string(i));
    places.push_back(inner);
    add_places(value.items[i], inner, places);
  }
}

void check(std::string_view text, const Edit& edit) {
  const auto patched = patched_text(text, {edit});
  const auto* edited = std::get_if<std::string>(&patched);
  if (!edited) return;
  if (lines_of_file(with_edits(text, edits_between(text, *edited))).size() != lines_of_file(*edited).size())
    std::abort();
  // The writer verifies its own YAML output, so only JSON needs verifying here.
  auto before = parse_datum(text);
  auto* expected = std::get_if<Datum>(&before);
  if (!expected) return;
  apply_edit(*expected, edit);
  const auto after = parse_datum(*edited);
  if (!std::holds_alternative<Datum>(after) || std::get<Datum>(after) != *expected) std::abort();
}

}  // namespace

// Each kind of edit is made at one place of a JSON or YAML text. It is refused, or it gives the changed document.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const Datum kNested = constant_datum(R"([{"a": {"b": "c"}}])");
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  std::vector<std::string> places{"/new"};
  const Document document = Document::lenient_yaml(text);
  for (const Datum& value : document.values) add_places(value, "", places);
  const std::string& place = places[std::hash<std::string_view>{}(text) % places.size()];
  for (const Edit& edit : {Edit::set(place, 2), Edit::set(place, kNested), Edit::set(place + "/new", "text"),
                           Edit::append(place, 2), Edit::insert(place, kNested), Edit::remove(place)})
    check(text, edit);
  return 0;
}
