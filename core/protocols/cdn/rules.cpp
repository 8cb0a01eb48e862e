#include "core/protocols/cdn/claims.h"
#include "core/protocols/cdn/edge.h"
#include "core/protocols/cdn/origin.h"
#include "core/protocols/parts/advice/suspect.h"

namespace netsplit::cdn {
namespace {

void suspect_stampede(NodeId id, const Edge& edge, advice::Suspects& suspects) {
  if (edge.config.collapse) return;
  suspects.push_back({.node = id,
                      .claims = {std::string(kAtMostOneFetch.name)},
                      .what = {"{} had no fresh copy, so every reader caused another fetch until the first one "
                               "returned (a cache stampede)",
                               called(id)}});
}

void suspect_single_purge(NodeId id, const Origin& origin, advice::Suspects& suspects) {
  if (origin.config.purge_again == Duration{})
    suspects.push_back({.node = id,
                        .claims = {std::string(kPurgesConfirmed.name)},
                        .what = {"{} sends each purge only once (purge_again: 0s)", called(id)}});
}

constexpr advice::Rule kRules[] = {
    {"request-collapsing", "request collapsing", "if that one fetch is slow or fails, every waiting reader is affected",
     advice::Fix("cdn.edge", "collapse=true"), &advice::at_each<suspect_stampede>},
    {"stale-if-error", "stale copies while the origin is down", "readers see outdated pages",
     advice::Fix("cdn.edge", "stale_if_error=1h")},
    {"retry-purges", "purges that are retried until confirmed", "more messages",
     advice::Fix("cdn.origin", "purge_again=1s"), &advice::at_each<suspect_single_purge>},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::cdn
