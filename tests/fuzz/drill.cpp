#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "core/search/drill/risks.h"
#include "core/search/drill/runner.h"
#include "core/text/line_edit.h"
#include "core/text/patch.h"

// The input is tried as a file of accepted risks, as a shard's result, and as a manifest to be patched.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto risks = drill::read_accepted_risks(text);
  if (const auto* error = std::get_if<InputError>(&risks); error && error->message.empty()) std::abort();
  if (const auto result = drill::read_result_line(text); result && !drill::read_result_line(result_line(*result)))
    std::abort();
  const std::string place = "/spec/replicas";
  for (const Edit& edit :
       {Edit::set(place, 2), Edit::remove(place), Edit::set(place, typed_datum(R"([{"a": {"b": "c"}}])"))}) {
    const auto patched = patched_text(text, {edit});
    const auto* edited = std::get_if<std::string>(&patched);
    if (edited && lines_of_file(with_edits(text, edits_between(text, *edited))).size() != lines_of_file(*edited).size())
      std::abort();
  }
  return 0;
}
