#include "core/protocols/cockroach/kv.h"

namespace netsplit::cockroach {

std::string_view name_of(TxnStatus status) {
  static constexpr std::string_view kNames[] = {"PENDING", "STAGING", "COMMITTED", "ABORTED", "no record"};
  return kNames[static_cast<std::size_t>(status)];
}

std::string in_words(Timestamp timestamp) { return std::to_string(timestamp.wall / ms(1)) + " ms"; }

KvRequest addressed(TxnRequest&& args) {
  KvRequest request{.key = args.method >= Method::heartbeat ? args.txn.anchor : args.key};
  if (args.method <= Method::write) request.timestamp = args.read_at;
  // "There is no such intent" is true only if no later leaseholder can have written it.
  if (args.method >= Method::refresh && args.method <= Method::resolve_intent) request.timestamp = args.write_at;
  if (args.method == Method::push_txn) request.timestamp = args.write_at;
  request.body = Value::of(std::move(args));
  return request;
}

void TxnRequest::describe(Describer& d) const {
  static constexpr std::string_view kNames[] = {"Get",         "Get for update", "Put",          "Refresh",
                                                "QueryIntent", "ResolveIntent",  "HeartbeatTxn", "EndTxn",
                                                "PushTxn",     "QueryTxn",       "RecoverTxn"};
  const bool scans = method == Method::read && end != key_after(key);
  d.text("method", scans ? "Scan" : kNames[static_cast<std::size_t>(method)]);
  d.number("transaction", txn.id);
  if (method < Method::heartbeat) d.text("key", key);
  if (method <= Method::refresh) d.duration("read timestamp", read_at.wall);
  if (method >= Method::write && method <= Method::resolve_intent) d.duration("write timestamp", write_at.wall);
  if (status != TxnStatus::pending) d.text("status", name_of(status));
}

void TxnResponse::describe(Describer& d) const {
  static constexpr std::string_view kNames[] = {
      "ok",      "uncertain",      "write too old",          "changed", "intent missing",
      "aborted", "pusher aborted", "below the GC threshold", "pushed"};
  d.text("result", kNames[static_cast<std::size_t>(error)], error == TxnError::none ? Tone::plain : Tone::bad);
  if (!rows.empty()) d.number("rows", as_number(rows.size()));
  if (write_at != kEarliest) d.duration("write timestamp", write_at.wall);
  if (status != TxnStatus::pending) d.text("status", name_of(status));
}

}  // namespace netsplit::cockroach
