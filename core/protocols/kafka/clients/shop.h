#pragma once
#include <map>

#include "core/contracts/payment.h"
#include "core/protocols/kafka/clients/producer_client.h"

namespace netsplit::kafka {

/// An operator's request: orders from now on are told of in this format.
struct ChangeFormat {
  static constexpr std::string_view kName = "change format";
  std::int64_t format = 2;
  void options(Options& o);
  void describe(Describer& d) const { d.number("format", format); }
  bool operator==(const ChangeFormat&) const = default;
};

struct ShopConfig {
  ClientSettings client;
  ProducerSettings producer;
  std::string topic = "orders";
  Duration relay = ms(50);
  std::int64_t record_bytes = 100;
  void options(Options& o);
  bool operator==(const ShopConfig&) const = default;
};

struct ShopDisk {
  static constexpr std::string_view kName = "orders and outbox";
  struct Order {
    payment::OrderId id = 0;
    std::int64_t cents = 0;
    NodeId customer = kNobody;
    std::uint8_t format = 1;
    bool operator==(const Order&) const = default;
  };
  AppendLog<Order> orders;
  std::uint32_t relayed = 0;  ///< the orders after these are the outbox, so that one write adds to both
  std::uint8_t format = 1;
  void describe(Describer& d) const;
  bool operator==(const ShopDisk&) const = default;
};

/// The order service of an event-driven shop: the transactional outbox with a polling publisher (Richardson, "Microservices
/// patterns", 2018, section 3.3.7). The relay sends all that is in the outbox, and crosses it off when all is acknowledged. After
/// a crash or a failure it sends it again, which an idempotent producer doesn't notice: to it these are new records.
struct Shop {
  using Config = ShopConfig;
  using Disk = ShopDisk;
  Config config;
  Disk disk;
  bool started = false;
  ProducerClient client;
  DeadlineTimer deadline_timer;
  std::map<payment::OrderId, std::uint32_t> places;
  std::uint32_t durable = 0;       ///< orders
  std::uint32_t sent = 0;          ///< ahead of `relayed` during a round of the relay
  std::int64_t failed_before = 0;  ///< the client's count when the round began
  Time next_round = kForever;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Shop&) const = default;

 private:
  void open(Turn& turn);
  void on_order(NodeId from, const payment::PlaceOrder& place, Outbox& out);
  void relay(Turn& turn);
  void finish(Turn& turn);
};

}  // namespace netsplit::kafka
