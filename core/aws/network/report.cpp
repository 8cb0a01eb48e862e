#include "core/aws/network/report.h"

#include <fmt/format.h>

#include "core/aws/network/node.h"
#include "core/text/assumptions_json.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::aws::network {
namespace {

constexpr std::size_t kLongestLine = 1'000;

struct KindNames {
  std::string_view json;
  std::string_view text;
};
/// By HopKind.
constexpr KindNames kKindNames[] = {{"host", ""},
                                    {"security_group", "security group"},
                                    {"network_acl", "network ACL"},
                                    {"route_table", "route table"},
                                    {"vpc", "VPC"},
                                    {"subnet", "subnet"},
                                    {"nat_gateway", "NAT gateway"},
                                    {"internet_gateway", "internet gateway"},
                                    {"peering", "peering connection"},
                                    {"gateway_endpoint", "gateway endpoint"},
                                    {"internet", "the internet"},
                                    {"service", "the service"}};
constexpr std::string_view kOutcomeNames[] = {"passes", "drops", "unknown"};
constexpr std::string_view kOutcomeMarks[] = {"ok", "DROP", "?"};
constexpr std::string_view kVerdictNames[] = {"reaches", "blocked", "partly", "unknown"};

bool has_ports(int protocol) { return protocol == kTcp || protocol == kUdp; }

/// "network ACL acl-1 (public) of subnet-2"
std::string hop_title(const Hop& hop) {
  std::string title(kKindNames[static_cast<std::size_t>(hop.kind)].text);
  if (!hop.id.empty()) title += (title.empty() ? "" : " ") + hop.id;
  if (!hop.name.empty() && hop.name != hop.id) title += fmt::format(" ({})", hop.name);
  if (hop.subnet.empty()) return title;
  if (hop.kind == HopKind::network_acl || hop.kind == HopKind::route_table) title += " of " + hop.subnet;
  if (hop.kind == HopKind::host || hop.kind == HopKind::nat_gateway)
    title += fmt::format(" in {}{}{}", hop.subnet, hop.zone.empty() ? "" : ", ", hop.zone);
  return title;
}

std::string address_text(Range addresses) { return addresses == Range{} ? "public" : format_addresses(addresses); }

std::string packet_text(const Packet& packet) {
  const auto end = [&](Range addresses, Range ports) {
    return (addresses == Range{} ? "a public address" : format_addresses(addresses)) +
           (has_ports(packet.protocol) ? " port " + format_ports(ports) : "");
  };
  return fmt::format("from {} to {}", end(packet.source, packet.source_ports), end(packet.destination, packet.ports));
}

std::string verdict_sentence(const Question& question, const Answer& answer) {
  const std::string how = has_ports(question.protocol)
                              ? fmt::format("on {} {}", format_protocol(question.protocol), question.port)
                          : question.protocol == kIcmp ? "with a ping"
                                                       : "with " + format_protocol(question.protocol);
  switch (answer.verdict) {
    case Verdict::reaches:
      return fmt::format("Yes: {} reaches {} {}, and the reply comes back.", question.from, question.to, how);
    case Verdict::blocked: return fmt::format("No: {} does not reach {} {}.", question.from, question.to, how);
    case Verdict::partly:
      return fmt::format("Partly: {} reaches {} {} only for {}.", question.from, question.to, how,
                         fmt::join(answer.only_for, ", and for "));
    default: return fmt::format("Cannot tell whether {} reaches {} {}.", question.from, question.to, how);
  }
}

void put_hop(const Hop& hop, std::string_view name, JsonText& json) {
  json.object(name).put("kind", kKindNames[static_cast<std::size_t>(hop.kind)].json);
  json.put("outcome", kOutcomeNames[static_cast<std::size_t>(hop.outcome)]);
  using Field = std::pair<std::string_view, std::string_view>;
  for (const auto& [key, value] :
       {Field("id", hop.id), Field("name", hop.name), Field("vpc", hop.vpc), Field("subnet", hop.subnet),
        Field("zone", hop.zone), Field("text", hop.text), Field("fix", hop.fix), Field("file", hop.source.file)})
    if (!value.empty()) json.put(key, value);
  if (!hop.source.file.empty()) json.put("line", hop.source.line);
  json.put("translates", hop.translates).object("packet");
  json.put("source", address_text(hop.packet.source)).put("destination", address_text(hop.packet.destination));
  if (has_ports(hop.packet.protocol))
    json.put("source_ports", format_ports(hop.packet.source_ports)).put("ports", format_ports(hop.packet.ports));
  json.end().end();
}

}  // namespace

std::string answer_text(const Question& question, const Answer& answer) {
  std::string text;
  const auto line = [&](const std::string& content) { text += one_line(content, kLongestLine) + '\n'; };
  const auto place = [](const Hop& hop) {
    return hop.source.file.empty() ? "" : " [" + format_source(hop.source) + ']';
  };
  line(verdict_sentence(question, answer));
  for (const std::string& doubt : answer.doubts) line("Unknown: " + doubt);
  if (const Hop* hop = answer.path.decisive(); hop && hop->outcome == Outcome::drops) {
    line(fmt::format("{} {} ends at {}: {}{}", answer.verdict == Verdict::partly ? "Otherwise the" : "The",
                     answer.path.reply.empty() ? "request" : "reply", hop_title(*hop), hop->text, place(*hop)));
    line("Likely fix: " + hop->fix);
  }
  for (const std::vector<Hop>* hops : {&answer.path.request, &answer.path.reply}) {
    if (hops->empty()) continue;
    text += '\n';
    line(fmt::format("{} {}", hops == &answer.path.request ? "Request" : "Reply", packet_text(hops->front().packet)));
    for (const Hop& hop : *hops)
      line(fmt::format("  {:4}  {}: {}{}", kOutcomeMarks[static_cast<std::size_t>(hop.outcome)], hop_title(hop),
                       hop.text, hop.kind <= HopKind::route_table && hop.kind != HopKind::host ? place(hop) : ""));
  }
  if (!answer.assumed.empty()) text += '\n';
  for (const Assumption& assumed : answer.assumed) line("Assumed: " + assumed.line());
  return text;
}

std::string answer_json(const Question& question, const Answer& answer) {
  JsonText json;
  json.object().put("verdict", kVerdictNames[static_cast<std::size_t>(answer.verdict)]);
  json.put("summary", verdict_sentence(question, answer)).put("from", question.from).put("to", question.to);
  json.put("protocol", question.protocol);
  if (has_ports(question.protocol)) json.put("port", question.port);
  if (const Hop* hop = answer.path.decisive()) put_hop(*hop, "decided_by", json);
  const std::vector<std::string> assumed = assumption_texts(answer.assumed);
  for (const auto& [name, lines] :
       {std::pair("only_for", &answer.only_for), std::pair("doubts", &answer.doubts), std::pair("assumed", &assumed)}) {
    json.array(name);
    for (const std::string& line : *lines) json.put({}, line);
    json.end();
  }
  json.put("assumptions", assumptions_json(answer.assumed));
  for (const auto& [name, hops] :
       {std::pair("request", &answer.path.request), std::pair("reply", &answer.path.reply)}) {
    json.array(name);
    for (const Hop& hop : *hops) put_hop(hop, {}, json);
    json.end();
  }
  json.end();
  return std::move(json).take() + '\n';
}

}  // namespace netsplit::aws::network
