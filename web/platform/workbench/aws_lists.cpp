// The page downloads the lists of AWS's actions for a service when they are first needed.
#include <emscripten.h>

#include <cstdlib>
#include <optional>
#include <string>

#include "core/aws/iam/other_actions.h"

// clang-format off
EM_JS(char*, page_aws_lists, (const char* service), {
  const text = netsplitPage.awsLists(UTF8ToString(service));
  const length = lengthBytesUTF8(text) + 1;
  const address = _malloc(length);
  stringToUTF8(text, address, length);
  return address;
});
// clang-format on

// The linker takes this definition, and so leaves out the core's with its lists.
std::optional<netsplit::aws::ServiceLists> netsplit::aws::lists_of_other_service(std::string_view name) {
  char* given = page_aws_lists(std::string(name).c_str());
  const std::string text = given;
  std::free(given);
  const std::size_t tab = text.find('\t');
  if (tab == std::string::npos) return std::nullopt;
  return ServiceLists{text.substr(0, tab), text.substr(tab + 1)};
}
