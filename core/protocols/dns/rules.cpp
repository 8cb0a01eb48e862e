#include <algorithm>

#include "core/protocols/dns/dns.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::dns {
namespace {

void suspect_long_ttl(const WorldSpec& spec, advice::Suspects& suspects) {
  const bool changes = std::any_of(spec.script.begin(), spec.script.end(), [](const ScriptedCommand& c) {
    const auto* tell = std::get_if<command::Tell>(&c.command);
    return tell && tell->request.as<SetRecord>();
  });
  for_each_of<Server>(spec, [&](NodeId id, const Server& server) {
    if (changes && server.config.ttl > 1s)
      suspects.push_back({.node = id,
                          .what = {"clients may use an old answer of {} for {} after the name has changed (ttl)",
                                   called(id), server.config.ttl},
                          .change = "a ttl of 1 s"});
  });
}

constexpr advice::Rule kRules[] = {
    {"short-ttl", "a time to live of 1 s", "a lookup every second", advice::Fix("dns.server", "ttl=1s"),
     &suspect_long_ttl},
    {"respect-ttl", "resolvers that respect the time to live", "more lookups",
     advice::Fix("dns.resolver", "at_least=0s")},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::dns
