#include "core/aws/iam/arn.h"

#include <algorithm>

namespace netsplit::aws {

std::optional<Arn> parse_arn(std::string_view text) {
  if (!text.starts_with("arn:")) return std::nullopt;
  text.remove_prefix(4);
  Arn arn;
  for (std::string_view* part : {&arn.partition, &arn.service, &arn.region, &arn.account}) {
    const std::size_t colon = text.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    *part = text.substr(0, colon);
    text.remove_prefix(colon + 1);
  }
  arn.resource = text;
  return arn;
}

bool is_account_id(std::string_view text) {
  return text.size() == 12 && text.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string origin_access_identity(std::string_view text) {
  const auto arn = parse_arn(text);
  std::string name(arn && arn->account == "cloudfront" && arn->type() == "user" ? text : "");
  std::replace(name.begin(), name.end(), '_', ' ');
  return name;
}

}  // namespace netsplit::aws
