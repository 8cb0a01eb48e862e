#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "core/search/drill/risks.h"
#include "core/search/drill/runner.h"

// The input is tried as a file of accepted risks, and as a shard's result.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto risks = drill::read_accepted_risks(text);
  if (const auto* error = std::get_if<InputError>(&risks); error && error->message.empty()) std::abort();
  if (const auto result = drill::read_result_line(text); result && !drill::read_result_line(result_line(*result)))
    std::abort();
  return 0;
}
