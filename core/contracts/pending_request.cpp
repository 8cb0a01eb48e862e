#include "core/contracts/pending_request.h"

#include "core/contracts/kv.h"
#include "core/contracts/queue.h"
#include "core/contracts/service.h"

namespace netsplit {

/// The multiplier spreads sessions over all 64 bits, so the ids of different sessions do not collide in practice.
std::uint64_t pending_request_id(const kv::RequestId& id) { return id.session * 0x9e3779b97f4a7c15u + id.number; }

std::optional<PendingRequest> pending_request_of(const Value& message) {
  if (const auto* request = message.as<service::Request>()) return PendingRequest{request->id, false};
  if (const auto* reply = message.as<service::Reply>()) return PendingRequest{reply->id, true};
  if (const auto* request = message.as<kv::Request>()) return PendingRequest{pending_request_id(request->id), false};
  if (const auto* reply = message.as<kv::Reply>()) return PendingRequest{pending_request_id(reply->id), true};
  if (const auto* publish = message.as<queue::Publish>()) return PendingRequest{publish->message.id, false};
  if (const auto* published = message.as<queue::Published>()) return PendingRequest{published->id, true};
  return std::nullopt;
}

bool is_request(const Label& message) {
  const std::string_view name = message.name;
  return name == service::Request::kName || name == kv::Request::kName || name == queue::Publish::kName;
}

bool is_reply(const Label& message) {
  const std::string_view name = message.name;
  return name == service::Reply::kName || name == kv::Reply::kName || name == queue::Published::kName;
}

}  // namespace netsplit
