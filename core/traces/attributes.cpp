#include "core/traces/attributes.h"

#include <algorithm>

#include "core/base/label.h"
#include "core/text/credentials.h"
#include "core/traces/json_stream.h"
#include "core/traces/operation_names.h"

namespace netsplit::traces {
namespace {

/// A hash of the words that have no digit and stand outside single quotation marks.
std::uint32_t pattern_of(std::string_view text) {
  std::uint32_t hash = 1;
  std::uint32_t word = 0;
  bool has_digit = false;
  bool quoted = false;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    const char c = i < text.size() ? lower_case(text[i]) : ' ';
    if (c == '\'') quoted = !quoted;
    if (quoted) continue;
    const bool digit = c >= '0' && c <= '9';
    if (digit || (c >= 'a' && c <= 'z') || c == '-') {
      has_digit = has_digit || digit;
      word = word * 31 + static_cast<unsigned char>(c);
      continue;
    }
    if (word != 0 && !has_digit) hash = hash * 0x9e3779b1u + word;
    word = 0;
    has_digit = false;
  }
  return hash;
}

/// Of `GET user:alice`, `GET user`. SQL stays as it is.
std::string_view without_key(std::string_view statement) {
  const std::size_t verb_end = statement.find(' ');
  if (verb_end == std::string_view::npos || is_sql_verb(statement.substr(0, verb_end))) return statement;
  const std::size_t prefix_end = statement.find_first_of(": ", verb_end + 1);
  return statement.substr(0,
                          prefix_end != std::string_view::npos && statement[prefix_end] == ':' ? prefix_end : verb_end);
}

/// UNKNOWN, DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, UNIMPLEMENTED, INTERNAL, UNAVAILABLE and DATA_LOSS.
bool is_grpc_failure(std::string_view code) {
  constexpr std::string_view kCodes[] = {"2", "4", "8", "12", "13", "14", "15"};
  return std::find(std::begin(kCodes), std::end(kCodes), code) != std::end(kCodes);
}

/// Some tracers name a service, a peer or a topic by its URL, whose user and query may be secret.
std::uint32_t number_without_secrets(std::string_view name, Names& names) {
  if (name.find_first_of("=@?") == std::string_view::npos) return names.number(name);
  const std::size_t scheme = name.find("://");
  if (scheme == std::string_view::npos) return names.number(without_credentials(name));
  std::string_view rest = name.substr(scheme + 3);
  rest = rest.substr(0, rest.find('?'));
  rest.remove_prefix(rest.rfind('@') + 1);
  return names.number(without_credentials(std::string(name.substr(0, scheme + 3)).append(rest)));
}

}  // namespace

void SpanDraft::take_kind(std::string_view kind) {
  if (kind.size() > 10 && field_key(kind.substr(0, 10)) == field_key("SPAN_KIND_")) kind.remove_prefix(10);
  switch (field_key(kind)) {
    case field_key("2"):
    case field_key("server"): span.kind = SpanKind::server; break;
    case field_key("3"):
    case field_key("client"): span.kind = SpanKind::client; break;
    case field_key("4"):
    case field_key("producer"): span.kind = SpanKind::producer; break;
    case field_key("5"):
    case field_key("consumer"): span.kind = SpanKind::consumer; break;
    default: break;
  }
}

void SpanDraft::take_peer(std::uint8_t rank, std::string_view name, Names& names) {
  if (rank <= peer_rank || name.empty()) return;
  peer_rank = rank;
  span.peer = number_without_secrets(name, names);
}

void SpanDraft::take_remote_service(std::string_view name, Names& names) {
  take_peer(6, name, names);
  span.peer_is_service = !name.empty();
}

/// Of a name within a cluster only the first label counts, because that is the name of the service.
void SpanDraft::take_address(std::uint8_t rank, std::string_view address, Names& names) {
  if (const std::size_t scheme = address.find("://"); scheme != std::string_view::npos)
    address.remove_prefix(scheme + 3);
  address = address.substr(0, address.find_first_of("/?"));
  address.remove_prefix(address.rfind('@') + 1);
  address = address.substr(0, address.rfind(':'));
  if (address.ends_with(".local") || address.ends_with(".svc") || address.ends_with(".internal"))
    address = address.substr(0, address.find('.'));
  take_peer(rank, address, names);
}

void SpanDraft::take_host(std::uint8_t rank, std::string_view name, Names& names) {
  if (rank <= host_rank || name.empty()) return;
  host_rank = rank;
  span.host = number_without_secrets(name, names);
}

void SpanDraft::take_target(std::string_view text) {
  span.target = static_cast<std::uint32_t>(fnv1a(text)) | 1;
  span.pattern = pattern_of(span.database != 0 ? without_key(text) : text.substr(0, text.find('?')));
}

void SpanDraft::take_attribute(std::uint64_t key, std::string_view value, Names& names) {
  switch (key) {
    case field_key("service.name"): span.service = number_without_secrets(value, names); break;
    case field_key("span.kind"): take_kind(value); break;
    case field_key("netsplit.kind"): span.is_event = true; break;

    case field_key("error"): span.failed = span.failed || field_key(value) != field_key("false"); break;
    case field_key("otel.status_code"): span.failed = span.failed || field_key(value) == field_key("error"); break;
    case field_key("http.status_code"):
    case field_key("http.response.status_code"):
      span.failed = span.failed || (value.size() == 3 && value[0] == '5') || value == "408" || value == "429";
      span.is_http = true;
      break;
    case field_key("rpc.grpc.status_code"):
      span.failed = span.failed || is_grpc_failure(value);
      span.is_rpc = true;
      break;
    case field_key("http.method"):
    case field_key("http.request.method"): span.is_http = true; break;
    case field_key("rpc.system"):
    case field_key("rpc.method"):
    case field_key("grpc.status_code"): span.is_rpc = true; break;

    case field_key("host.name"):
    case field_key("hostname"): take_host(4, value, names); break;
    case field_key("k8s.pod.name"): take_host(3, value, names); break;
    case field_key("host.id"):
    case field_key("k8s.pod.ip"):
    case field_key("ip"):
    case field_key("ipv4"):
    case field_key("ipv6"): take_host(2, value, names); break;
    case field_key("service.instance.id"): take_host(1, value, names); break;

    case field_key("peer.service"):
    case field_key("service.peer.name"): take_peer(5, value, names); break;
    case field_key("server.address"):
    case field_key("net.peer.name"):
    case field_key("peer.hostname"): take_address(4, value, names); break;
    case field_key("url.full"):
    case field_key("http.url"):
      take_address(3, value, names);
      // Without the host, since a retry may go to another one.
      take_target(value.substr(std::min(value.find('/', value.find("//") + 2), value.size())));
      break;
    case field_key("rpc.service"): take_peer(2, lower_case(value.substr(value.rfind('.') + 1)), names); break;
    case field_key("network.peer.address"):
    case field_key("net.peer.ip"): take_peer(1, value, names); break;

    case field_key("db.system"):
    case field_key("db.system.name"):
    case field_key("db.type"): span.database = number_without_secrets(value, names); break;
    case field_key("db.statement"):
    case field_key("db.query.text"):
    case field_key("sql.query"):
    case field_key("cassandra.query"):
      if (span.database == 0) span.database = names.number("other");
      take_target(value);
      break;
    case field_key("http.path"): take_target(value); break;
    case field_key("http.route"): span.route = number_without_secrets(value, names); break;

    case field_key("messaging.destination.name"):
    case field_key("messaging.destination"):
    case field_key("message_bus.destination"):
    case field_key("kafka.topic"): span.topic = number_without_secrets(value, names); break;
    default: break;
  }
}

}  // namespace netsplit::traces
