#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace netsplit::aws {

/// The parts of arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE, as views of the text.
struct Arn {
  std::string_view partition;
  std::string_view service;
  std::string_view region;
  std::string_view account;
  std::string_view resource;

  /// Of "role/team/deploy": "role" and "deploy".
  std::string_view type() const { return resource.substr(0, resource.find('/')); }
  std::string_view name() const { return resource.substr(resource.rfind('/') + 1); }
};

std::optional<Arn> parse_arn(std::string_view text);
bool is_account_id(std::string_view text);
/// The ARN of an origin access identity of CloudFront, with spaces where AWS also writes underscores. Empty for other texts.
std::string origin_access_identity(std::string_view text);
/// Of "s3:GetObject": "s3".
inline std::string_view service_of(std::string_view action) { return action.substr(0, action.find(':')); }

}  // namespace netsplit::aws
