#include "web/model/run/service_words.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/protocols/family.h"
#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

/// In whole seconds, or hundredths of less, so that it can be read while time runs.
std::string in_seconds(Duration d) {
  const Duration step = d < std::chrono::seconds{1} ? ms(10) : std::chrono::seconds{1};
  return short_duration(d / step * step);
}

std::string moment(Time at) { return fmt::format("{:.1f} s", static_cast<double>(at.count()) / 1e9); }

/// The broken claim says only that clients are served by a deadline.
bool breaks_availability(const RunVerdict& verdict) {
  const auto all = families();
  return std::any_of(all.begin(), all.end(), [&](const Family* family) {
    return family->availability_claim && family->availability_claim->name == verdict.claim;
  });
}

/// What else there is to say of the run stays, behind what matters more: a broken promise before an outage.
void put_before(RunVerdict& verdict, std::string badge, std::string sentence) {
  if (!verdict.claim.empty() && !breaks_availability(verdict)) {
    verdict.sentence += " " + sentence;
    return;
  }
  verdict.badge = std::move(badge);
  verdict.sentence = std::move(sentence) + " " + verdict.sentence;
}

/// No other node has its role.
bool is_alone(const World& world, NodeId node) {
  const auto alike = [&](const HostSpec& host) { return host.role_name == world.host(node).role_name; };
  return std::count_if(world.hosts().begin(), world.hosts().end(), alike) == 1;
}

void tell_of_outage(RunVerdict& verdict, const ServiceState& service, const Timeline& timeline) {
  const std::string length = in_seconds(service.length);
  const std::string from = moment(service.from);
  switch (service.kind) {
    case ServiceState::Kind::some:
      put_before(verdict, trf("Some not served for {}", length),
                 is_alone(timeline.world(), service.who)
                     ? trf("{} has not been served for {}, since {} into the run.",
                           node_name(timeline.world(), service.who), length, from)
                     : trf("{} and others like it have not been served for {}, since {} into the run.",
                           node_name(timeline.world(), service.who), length, from));
      break;
    case ServiceState::Kind::silent:
      put_before(verdict, tr("Nobody was served"),
                 trf("Nobody was served for {} from {} on, and nobody has asked since.", length, from));
      break;
    default:
      put_before(verdict, trf("Nobody served for {}", length),
                 trf("Nobody has been served for {}, since {} into the run.", length, from));
  }
  verdict.tone = service.kind == ServiceState::Kind::silent && verdict.claim.empty() ? Tone::waiting : Tone::bad;
  if (verdict.witness == kNoRecord) verdict.witness = timeline.recorder().first_at(service.from);
}

}  // namespace

std::string recovery_words(const ServiceState& service) {
  return trf("Clients are served again after {}", in_seconds(service.length));
}

RunVerdict with_service(RunVerdict verdict, const ServiceState& service, const Timeline& timeline) {
  if (timeline.recorder().divergence()) return verdict;
  const bool late = breaks_availability(verdict);
  if (late) verdict.badge = tr("The service did not recover");
  if (service.is_out()) {
    tell_of_outage(verdict, service, timeline);
  } else if (late ? service.length > Duration{} : service.kind == ServiceState::Kind::again && verdict.claim.empty()) {
    const std::string length = in_seconds(service.length);
    put_before(verdict, trf("Served again after {}", length),
               trf("Clients are served again. Nobody was served for {}, from {} on.", length, moment(service.from)));
    verdict.tone = late ? Tone::waiting : Tone::active;
  }
  return verdict;
}

}  // namespace netsplit
