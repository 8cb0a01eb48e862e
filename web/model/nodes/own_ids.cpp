#include "web/model/nodes/own_ids.h"

#include "core/link/aws_ids.h"
#include "core/text/plain_text.h"
#include "web/base/words.h"

namespace netsplit::aws_view {

std::string warning_of_ids(std::string_view json) {
  const std::set<std::string_view> ids = own_aws_ids(json);
  if (ids.empty()) return {};
  return trf(
      "This scenario has AWS account ids or ARNs of yours, such as {} ({} in all). Whoever gets a link, an embed "
      "or a file of it can read them.",
      one_line(*ids.begin(), 60), ids.size());
}

}  // namespace netsplit::aws_view
