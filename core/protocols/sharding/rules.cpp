#include "core/protocols/parts/advice/suspect.h"
#include "core/protocols/sharding/router.h"

namespace netsplit::sharding {
namespace {

void suspect_stale_cache(NodeId id, const Router& router, advice::Suspects& suspects) {
  if (router.config.remember == Duration{}) return;
  suspects.push_back(
      {.node = id,
       .claims = {"Linearizability"},
       .what = {"{} answers reads of a key for {} from its cache, even if the key is written in the meantime",
                called(id), router.config.remember}});
}

void suspect_missing_cache(NodeId id, const Router& router, advice::Suspects& suspects) {
  if (router.config.remember == Duration{})
    suspects.push_back(
        {.node = id,
         .what = "routers have no cache (remember: 0s), so every read of a key goes to the one shard that has it",
         .change = "a cache of 100 ms"});
}

constexpr advice::Rule kRules[] = {
    {"no-router-cache", "no cache in the routers", "each read goes to a shard",
     advice::Fix("shard.router", "remember=0s"), &advice::at_each<suspect_stale_cache>},
    {"router-cache", "a cache of 100ms in the routers", "reads may be that old",
     advice::Fix("shard.router", "remember=100ms"), &advice::at_each<suspect_missing_cache>},
    {"global-index", "a global index", "a write goes to two shards", advice::Fix("shard.router", "index=global")},
    {"more-cores", "shards with four times the cores", "larger machines for all shards, even the idle ones",
     advice::Fix("shard.server", "../cpu/cores=*4")},
    {"consistent-hashing", "consistent hashing", "keys are no longer in order",
     advice::Fix("shard.balancer", "scheme=jump")},
};

}  // namespace

advice::RuleTable rule_table() { return advice::table_of(kRules); }

}  // namespace netsplit::sharding
