#include "core/protocols/payment/claims.h"

#include <algorithm>
#include <array>

#include "core/protocols/payment/customer.h"

namespace netsplit::payment {

std::vector<Monitor> OrderMonitor::monitors(std::span<const NodeId>) { return {Monitor::of(OrderMonitor{})}; }

std::span<const Label* const> OrderMonitor::claims() {
  static constexpr std::array<const Label*, 5> kClaims{&kNoOrderPaidTwice, &kNoMailSentTwice, &kNoConfirmedOrderUnpaid,
                                                       &kMoneyIsConserved, &kChargedAsOrdered};
  return kClaims;
}

void OrderMonitor::observe(NodeId changed, const Role& role, Time, std::vector<Finding>& findings) {
  if (const auto* provider = role.as<Provider>()) {
    for (const Deed& deed : provider->latest)
      if (deed.customer != kNobody) take(deed, findings);
  } else if (const auto* customer = role.as<Customer>()) {
    agreed[changed] = customer->config.cents;
    if (!customer->purchases.empty())  // one at a time
      for (const OrderId again : customer->purchases.back().repeats)
        repeats.try_emplace(again, customer->purchases.back().order);
    if (customer->confirmed != 0) confirm(customer->confirmed, "the page", findings);
    if (customer->mailed != 0) confirm(customer->mailed, "a mail", findings);
  }
}

/// The number under which it was ordered first.
OrderId OrderMonitor::first_of(OrderId order) const {
  const auto found = repeats.find(order);
  return found == repeats.end() ? order : found->second;
}

void OrderMonitor::charge(const Deed& deed, std::vector<Finding>& findings) {
  Counts& counts = orders[deed.subject];
  const std::string name = "order " + queue::name_of(deed.subject);
  const OrderId first = first_of(deed.subject);
  Counts& wanted = orders[first];
  wanted.repeats_paid += first != deed.subject;
  if (++counts.charges > counts.refunds + 1) {
    findings.push_back({&kNoOrderPaidTwice, name + " is charged again, although it has been paid"});
  } else if (wanted.repeats_paid > (wanted.charges > wanted.refunds ? 0 : 1)) {
    findings.push_back(
        {&kNoOrderPaidTwice, name + " is charged, although the same thing has been paid for under another number"});
  }
  if (const auto price = agreed.find(deed.customer); price != agreed.end() && price->second != deed.cents)
    findings.push_back({&kChargedAsOrdered, name + " costs " + std::to_string(price->second) + " cents, but " +
                                                std::to_string(deed.cents) + " are charged"});
}

void OrderMonitor::take(const Deed& deed, std::vector<Finding>& findings) {
  Counts& counts = orders[deed.subject];
  const std::string name = "order " + queue::name_of(deed.subject);
  switch (deed.kind) {
    case DeedKind::charge: return charge(deed, findings);
    case DeedKind::refund:
      if (const OrderId first = first_of(deed.subject); first != deed.subject) --orders[first].repeats_paid;
      if (++counts.refunds > counts.charges)
        findings.push_back({&kMoneyIsConserved, name + " is refunded more often than it was charged"});
      break;
    case DeedKind::mail:
      if (++counts.mails > 1) findings.push_back({&kNoMailSentTwice, "a second mail confirms " + name});
      break;
    case DeedKind::apology: break;
  }
}

void OrderMonitor::confirm(OrderId order, const char* how, std::vector<Finding>& findings) {
  Counts& counts = orders[order];
  if (counts.charges > counts.refunds) return;
  findings.push_back({&kNoConfirmedOrderUnpaid,
                      std::string(how) + " confirms order " + queue::name_of(order) +
                          (counts.charges == 0 ? ", which has not been paid" : ", which has been refunded")});
}

NoPaidOrderWithoutMail::NoPaidOrderWithoutMail(std::span<const NodeId> customers) {
  for (const NodeId id : customers) customers_.push_back({.id = id});
}

bool NoPaidOrderWithoutMail::observe(NodeId changed, const Role& role) {
  const auto* customer = role.as<Customer>();
  for (Seen& seen : customers_) {
    if (!customer || seen.id != changed) continue;
    seen.ordered = !customer->purchases.empty();
    seen.open = customer->open();
    seen.without = customer->paid_without_mail();
  }
  return std::all_of(customers_.begin(), customers_.end(),
                     [](const Seen& s) { return s.ordered && s.open == 0 && s.without == 0; });
}

std::string NoPaidOrderWithoutMail::missing() const {
  std::string all;
  for (const Seen& seen : customers_) {
    if (seen.ordered && seen.open == 0 && seen.without == 0) continue;
    all += (all.empty() ? "#" : ", #") + std::to_string(index_of(seen.id));
    if (!seen.ordered)
      all += " had ordered nothing";
    else if (seen.without > 0)
      all += " had paid for " + std::to_string(seen.without) + (seen.without == 1 ? " order" : " orders") +
             " without getting a mail";
    else
      all += " had orders that were not finished";
  }
  return all;
}

}  // namespace netsplit::payment
