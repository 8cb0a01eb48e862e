#include "core/protocols/kafka/clients/shop.h"

#include "core/protocols/kafka/clients/handler.h"

namespace netsplit::kafka {
namespace {

constexpr Label kShopSaved{"written"};  ///< its key: how many orders the disk has then
constexpr Label kRelayed{"relayed"};

}  // namespace

void ChangeFormat::options(Options& o) { o.integer("format", format, 1, 255, "The version of the event's format."); }

void ShopConfig::options(Options& o) {
  o.text("topic", topic, 60, "Where its relay sends an event for each order. The order's number is the key.");
  o.duration("relay", relay, ms(1), kLongest, "How long it takes the relay to find what is in the outbox.");
  o.integer("record_bytes", record_bytes, 1, 1'000'000, "The size of an event.");
  client.options(o);
  producer.options(o);
}

void ShopDisk::describe(Describer& d) const {
  const std::int64_t waiting = static_cast<std::int64_t>(orders.size()) - relayed;
  d.number("orders", static_cast<std::int64_t>(orders.size()));
  d.number("in the outbox", waiting, {}, waiting > 0 ? Tone::waiting : Tone::plain);
  d.number("format", format);
}

void Shop::start(Outbox& out) {
  Turn turn(out);
  open(turn);
  finish(turn);
}

/// An order may come before `start`.
void Shop::open(Turn& turn) {
  if (std::exchange(started, true)) return;
  for (const ShopDisk::Order& order : disk.orders) places[order.id] = durable++;
  sent = disk.relayed;
  client.start(config.client, config.producer, turn);
}

bool Shop::receive(NodeId from, const Value& message, Outbox& out) {
  Turn turn(out);
  open(turn);
  const bool own = match(
      message, [&](const payment::PlaceOrder& place) { on_order(from, place, out); },
      [&](const ChangeFormat& change) {
        disk.format = static_cast<std::uint8_t>(change.format);
        out.sync(disk, {kShopSaved, durable});
      });
  const bool understood = client.receive(own ? Value{} : message, turn);
  finish(turn);
  return understood;
}

void Shop::on_order(NodeId from, const payment::PlaceOrder& place, Outbox& out) {
  const auto [at, fresh] = places.try_emplace(place.order, static_cast<std::uint32_t>(disk.orders.size()));
  if (at->second < durable) out.send(from, payment::OrderReply{place.order, payment::Page::accepted});
  if (!fresh) return;
  disk.orders.push_back({place.order, place.cents, from, disk.format});
  out.sync(disk, {kShopSaved, at->second + 1});
}

void Shop::timeout(Timer timer, Outbox& out) {
  Turn turn(out);
  if (!timer.is(kShopSaved)) deadline_timer.fired();
  for (; timer.is(kShopSaved) && durable < timer.key; ++durable)
    out.send(disk.orders[durable].customer, payment::OrderReply{disk.orders[durable].id, payment::Page::accepted});
  client.receive({}, turn);
  finish(turn);
}

void Shop::finish(Turn& turn) {
  relay(turn);
  client.advance(turn);
  if (sent > disk.relayed && client.is_idle()) turn.wake_at(turn.now);
  turn.set_timer(deadline_timer);
}

void Shop::relay(Turn& turn) {
  if (!client.is_idle()) return;
  if (std::exchange(failed_before, client.failed) < client.failed) sent = disk.relayed;
  if (sent > disk.relayed) {
    turn.out.note(kRelayed, sent - std::exchange(disk.relayed, sent));
    turn.out.sync(disk, {kShopSaved, durable});
  }
  if (sent == durable) return;
  if (next_round == kForever) next_round = turn.now + config.relay;
  if (!turn.passed(next_round)) return;
  for (; sent < durable && client.can_send(config.topic); ++sent) {
    const ShopDisk::Order& order = disk.orders[sent];
    client.send(config.topic, event_of(order.id, order.cents, order.format), config.record_bytes, kNone, turn);
    next_round = kForever;
  }
}

void Shop::describe(Describer& d) const {
  const bool relays = disk.relayed < disk.orders.size();
  d.standing(relays ? "relaying" : "idle", relays ? Tone::active : Tone::plain);
  disk.describe(d);
  d.nested("relay", client);
}

}  // namespace netsplit::kafka
