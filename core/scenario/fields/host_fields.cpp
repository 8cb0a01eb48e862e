#include "core/scenario/fields/host_fields.h"

#include <utility>

#include "core/protocols/catalog.h"
#include "core/protocols/version_defaults.h"
#include "core/scenario/document/document.h"
#include "core/scenario/fields/read_fields.h"
#include "core/text/patch.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

constexpr Duration kFurthestOffset = std::chrono::hours{24};
constexpr std::string_view kSchedulingNames[] = {"per_event", "per_request"};

void set_host_default(HostSpec& host, std::string_view path, std::string_view value) {
  Datum fields;
  apply_edit(fields, Edit::set('/' + std::string(path), value));
  ReadContext context;
  read_object(tree_or_refusal(fields).root(), "", context, [&](Fields& f) { host_fields(f, host); });
}

void transport_fields(Fields& f, HostSpec& h) {
  static constexpr std::string_view kTransports[] = {"messages", "tcp", "udp", "by_role"};
  f.one_of("transport", h.transport, kTransports,
           "Two nodes talk over TCP, which sends lost packets again, if one has `tcp` and neither has `udp`. `by_role` "
           "gives `tcp` to real products, `udp` to DNS and `messages` to teaching protocols.");
  f.object(
      "tcp",
      [&](Fields& g) {
        g.duration("keep_alive_timeout", h.tcp.keep_alive_timeout, 0s, 24h,
                   "How long it keeps a caller's idle connection open. A request that is on its way when that time "
                   "ends is reset.");
        g.duration(
            "idle_timeout", h.tcp.idle_timeout, 0s, 24h,
            "How long it keeps its own idle connections for later requests; 0 means that each request opens one.");
        g.duration("max_age", h.tcp.max_age, 0s, 24h, "After how long its connections are replaced.");
        if (g.reading() && h.transport == Transport::messages) h.transport = Transport::by_role;
      },
      "When it closes connections. With this field, a `transport` of `messages` counts as `by_role`.");
}

void certificate_fields(Fields& f, HostSpec& h) {
  Certificate& c = h.certificate;
  std::optional<Time> from;
  std::optional<Time> until;
  f.object(
      "certificate",
      [&](Fields& g) {
        g.text("issuer", c.issuer, 32, "Who issued it. If this is empty, the node has no certificate.");
        g.text("name", c.name, 32, "The name on it; the node's own when left out.");
        g.texts("also", c.also,
                "Further names on it: a node that takes over another one's address needs a certificate for that name.");
        g.moment("valid_from", from,
                 "From when on it is valid, by the clock of whoever checks it; always when left out.");
        g.moment("expires", until, "Until when it is valid, by the same clock; for ever when left out.");
      },
      "The certificate by which the node proves who it is, over TLS.");
  if (from) c.from = *from;
  if (until) c.until = *until;
  std::vector<std::string> trusts;
  f.texts("trusts", trusts, "The issuers whose certificates it trusts; `CA` when left out.");
  if (!trusts.empty()) h.trusts = std::move(trusts);
}

}  // namespace

void host_fields(Fields& f, HostSpec& h) {
  f.text("region", h.region, 32, "Where the node is: a label for links, cuts and the layout.");
  f.text("zone", h.zone, kLongestZone, "A part of the region.");
  f.text("rack", h.rack, 32, "A part of the zone.");
  f.object(
      "clock",
      [&](Fields& g) {
        g.duration("offset", h.clock_offset, -kFurthestOffset, kFurthestOffset,
                   "How far its wall clock is ahead of true time at the start.");
        g.integer("drift_ppm", h.clock_ppm, -500'000, 500'000, "How many microseconds its clock gains in a second.");
      },
      "How wrong its clock is.");
  std::int64_t cores = h.cores;
  std::int64_t queue = h.queue_limit;
  f.object(
      "cpu",
      [&](Fields& g) {
        g.integer("cores", cores, 1, kMostCores, "How many messages and timers it can handle at the same time.");
        g.distribution("service_time", h.service_time, "CPU time for handling one of them.");
        g.duration("per_kilobyte", h.per_kilobyte, 0s, 1s,
                   "CPU time that each 1000 bytes of a message cost on top of that: the sender writes them, and the "
                   "receiver reads them.");
        g.integer("queue", queue, 0, 1'000'000,
                  "How many tasks may wait. Messages that arrive beyond that are dropped.");
        g.one_of("scheduling", h.scheduling, kSchedulingNames,
                 "What waits for a core: every message and timer in turn, or only what takes CPU time, the oldest "
                 "request first.");
      },
      "How fast the node works.");
  h.cores = static_cast<std::uint32_t>(cores);
  h.queue_limit = static_cast<std::uint32_t>(queue);
  transport_fields(f, h);
  certificate_fields(f, h);
  std::int64_t speaks = h.speaks;
  std::int64_t oldest = h.understands_from;
  f.object(
      "protocol",
      [&](Fields& g) {
        g.integer("speaks", speaks, 1, 1'000,
                  "The version in which it sends. It is also the newest that it understands.");
        g.integer("understands_from", oldest, 1, 1'000, "The oldest version that it understands.");
        g.flag("negotiates", h.negotiates,
               "Whether it agrees with other nodes that negotiate on the newest version that both know. The messages "
               "that this takes are not modelled.");
        g.check_that(oldest <= speaks,
                     "found a node that doesn't understand its own version, expected `understands_from` "
                     "to be at most `speaks`");
      },
      "Which versions of its protocol it knows. Messages in any other version are dropped.");
  h.speaks = static_cast<std::uint16_t>(speaks);
  h.understands_from = static_cast<std::uint16_t>(oldest);
  f.object(
      "disk",
      [&](Fields& g) {
        g.distribution("sync", h.sync_time, "How long a write takes to become durable.");
        std::uint64_t bytes = 0;
        g.size("size", bytes, "How large it is, for the cost of a month. It has no effect on the run.");
      },
      "How fast and how large its disk is.");
}

HostSpec default_host(std::uint64_t version) {
  HostSpec host;
  for (const OldDefault& old : old_defaults(version))
    if (old.setting.role.empty()) set_host_default(host, old.setting.option, old.setting.value);
  return host;
}

void add_role_defaults(HostSpec& host, std::uint64_t version, const ScenarioDocument& document) {
  if (version < kFirstVersionWithRoleMachines) return;
  for (const std::string_view setting : words_in(find_role(host.role_name)->machine)) {
    const std::vector<std::string_view> sides = words_in(setting, "=");
    if (!document.written("/defaults/" + std::string(sides[0]))) set_host_default(host, sides[0], sides[1]);
  }
}

}  // namespace netsplit
