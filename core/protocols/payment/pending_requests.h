#pragma once
#include "core/contracts/pending_request.h"
#include "core/protocols/payment/customer.h"
#include "core/protocols/payment/provider.h"
#include "core/protocols/payment/shop.h"

namespace netsplit::payment {

/// Orders whose customer has no page yet. With an outbox they have it at once, and what waits are the things still to be done.
/// Only what is under way is looked at, and not all orders there ever were.
inline void report_pending_requests(const Shop& shop, PendingRequestReader& reader) {
  const auto tell = [&](const Shop::Order& order) {
    const OrderLine& line = order.line;
    if (shop.config.design != Design::outbox)
      reader.holds({.asker = line.customer, .id = line.order});
    else if (line.step < Step::mailed)
      reader.keeps(1);
  };
  for (const DeadlineQueue::Entry& due : shop.deadlines.heap)
    if (const Shop::Order& order = shop.orders[due.slot]; order.serial == due.serial) tell(order);
  // The others wait for the disk, with the last lines that were written down.
  for (std::size_t i = shop.disk.lines.size(); i-- > 0;) {
    const Shop::Order& order = shop.orders[shop.places.at(shop.disk.lines[i].order)];
    if (order.unwritten == 0) break;
    if (order.line == shop.disk.lines[i]) tell(order);
  }
}

/// They place one order after the other.
inline void report_pending_requests(const Customer& customer, PendingRequestReader& reader) {
  if (customer.purchases.empty() || !customer.purchases.back().open) return;
  const Purchase& purchase = customer.purchases.back();
  const std::vector<OrderId>& repeats = purchase.repeats;
  const std::vector<NodeId>& shops = customer.config.servers;
  const NodeId asked = shops[(customer.purchases.size() + purchase.clicks - 2) % shops.size()];
  reader.awaits(asked, repeats.empty() ? purchase.order : repeats.back(), purchase.clicks > 1);
}

/// Shops and consumers of queues ask it, each by names of its own.
inline void report_pending_requests(const Provider& provider, PendingRequestReader& reader) {
  for (const Provider::Job& job : provider.jobs)
    if (job.stage != Provider::Stage::free) reader.holds({.begun = true});
}

}  // namespace netsplit::payment
