// The shop around the log: outbox, charges, mails and steps, and records that a consumer cannot process.
#include "core/protocols/kafka/clients/shop.h"

#include <catch2/generators/catch_generators.hpp>

#include "core/protocols/payment/provider.h"
#include "tests/protocols/kafka/shop_lab.h"
#include "tests/thorough.h"

namespace netsplit::kafka::shop_test {
namespace {

using namespace shop_lab;
using payment::OperationKind;

/// Twenty orders from 4 s on. `care` is what payment and mailing do about repeats.
std::string whole_shop(const std::string& care, const std::string& bank = {}) {
  return fmt::format(
             R"({{"name": "anna", "role": "payment.customer", "config": {{"start": "4s", "pause": "200ms", "orders": 20, "cents": 777, "clicks": 20}}}},
      {{"name": "shop", "role": "kafka.shop"}}, {{"name": "bank", "role": "payment.provider", "config": {{{}}}}},
      {{"name": "mail", "role": "payment.provider"}})",
             bank) +
         consumer("payment", R"("provider": "bank", "output": "paid", )" + care) +
         consumer("mailing", R"("topics": "paid", "mailer": "mail", )" + care);
}
constexpr const char* kCareless = R"("idempotency_keys": false)";
constexpr const char* kKeys = R"("idempotency_keys": true)";
constexpr const char* kMemory = R"("remembers": "disk")";
constexpr const char* kBoth = R"("idempotency_keys": true, "remembers": "disk")";

std::uint64_t performed(const World& world, const char* provider, OperationKind kind) {
  return node<payment::Provider>(world, provider).disk.counts[static_cast<std::size_t>(kind)];
}
bool all_served_once(const World& world) {
  return performed(world, "bank", OperationKind::charge) == 20 && performed(world, "mail", OperationKind::mail) == 20;
}

TEST_CASE("No Message Lost follows a message that a consumer of Kafka has published", "[kafka]") {
  const auto loses = [](const std::string& mutation) {
    const std::string text = R"({"version": 1, "until": "6s", "nodes": [{"name": "k", "role": "kafka.controller"},
        {"name": "b", "role": "kafka.broker"}, {"name": "p", "role": "kafka.producer", "config": {"rate": 0}},
        {"name": "c", "role": "kafka.consumer",
         "config": {"auto.offset.reset": "earliest", "steps": [{"do": "publish", "to": "q"}]}},
        {"name": "q", "role": "queue.broker", "disk": {"sync": "1s"}, "config": {"mutation": ")" +
                             mutation + R"("}}],
        "faults": [{"at": "3s", "do": "tell", "node": "p", "request": {"send": {}}},
                   {"at": "3400ms", "do": "crash", "node": "q", "for": "100ms"}]})";
    return lab::breaks(lab::Play{lab::scenario_of(text)}.to_end().world(), "No Message Lost");
  };
  CHECK(loses("told_before_sync"));
  CHECK_FALSE(loses("none"));
}

TEST_CASE("each order goes from the outbox through two topics to one charge and one mail", "[kafka]") {
  const World world = after(15s, begin(whole_shop(kCareless), {}, 1, R"("num.partitions": 3)"));
  CHECK(broken(world).empty());
  CHECK(all_served_once(world));
  CHECK(node<payment::Provider>(world, "bank").disk.cents == 20 * 777);
  CHECK(node<Shop>(world, "shop").disk.relayed == 20);
}

TEST_CASE("a consumer that crashes charges again, unless it has keys or a memory", "[kafka]") {
  // All orders are done by then, and no automatic commit has come.
  const auto with = [](const std::string& care) {
    return after(30s, begin(whole_shop(care + R"(, "auto.commit.interval.ms": 60000)"), crash(12'000, "payment")));
  };
  const World careless = with(kCareless);
  CHECK(breaks(careless, "No Order Paid Twice"));
  CHECK(breaks(careless, "No Mail Sent Twice"));
  const World keys = with(kKeys);
  CHECK(all_served_once(keys));
  CHECK(breaks(keys, "No Record Processed Twice"));
  const World memory = with(kMemory);
  CHECK(all_served_once(memory));
  CHECK(node(memory, "payment").known == 20);
  CHECK(node(memory, "mailing").known == 20);
  CHECK_FALSE(breaks(memory, "No Record Processed Twice"));
  CHECK_FALSE(breaks(memory, "No Record Skipped"));
}

TEST_CASE("a consumer's memory doesn't cover a crash between the charge and its own write", "[kafka]") {
  const auto with = [](const char* care) {
    return after(50s, begin(whole_shop(care, R"("processing": "900ms")"), crash(7'000, "payment")));
  };
  CHECK(breaks(with(kMemory), "No Order Paid Twice"));
  CHECK(all_served_once(with(kBoth)));
}

TEST_CASE("with keys and a memory each order is served once, whoever around the log crashes", "[kafka]") {
  int sent_again = 0;
  for (std::int64_t seed = 1; seed <= thorough(60, 6); ++seed) {
    INFO("seed " << seed);
    std::string faults = crash(4'300 + seed * 37 % 900, "shop");
    std::int64_t stride = 101;
    for (const char* whom : {"payment", "mailing", "bank", "mail"})
      faults += "," + crash(4'500 + seed * (stride += 212) % 4'000, whom);
    const World world =
        after(35s, begin(whole_shop(kBoth), faults, static_cast<std::uint64_t>(seed), R"("num.partitions": 2)"));
    INFO(broken(world));
    CHECK(all_served_once(world));
    for (const Violation& v : world.violations()) CHECK(v.claim == &kWrittenOnce);
    sent_again += breaks(world, "No Record Written Twice");
  }
  CHECK(sent_again >= thorough(1, 0));
}

TEST_CASE("the outbox keeps orders while the relay's sends fail", "[kafka]") {
  std::string nodes = whole_shop(kBoth);
  const std::string role = R"("kafka.shop")";
  nodes.insert(nodes.find(role) + role.size(),
               R"(, "config": {"request.timeout.ms": 500, "delivery.timeout.ms": 1000})");
  World world = after(12s, begin(nodes, R"({"at": "6s", "do": "cut", "from": "shop", "to": "b", "for": "7s"})"));
  CHECK(node<Shop>(world, "shop").disk.orders.size() == 20);
  CHECK(node<Shop>(world, "shop").disk.relayed < 20);
  CHECK(node<Shop>(world, "shop").client.failed > 0);
  CHECK(all_served_once(after(40s, world)));
}

TEST_CASE("an order whose charge is declined gets an apology, and is not passed on, also when it is read again",
          "[kafka]") {
  std::string nodes = whole_shop(std::string(kBoth) + R"(, "auto.commit.interval.ms": 60000)", R"("declines": 0.5)");
  nodes.insert(nodes.find(R"("output")"), R"("mailer": "mail", )");
  const World world = after(30s, begin(nodes, crash(12'000, "payment")));
  const std::uint64_t paid = performed(world, "bank", OperationKind::charge);
  CHECK((paid > 0 && paid < 20));
  CHECK(performed(world, "mail", OperationKind::mail) == paid);
  CHECK(performed(world, "mail", OperationKind::apology) == 20 - paid);
  CHECK_FALSE(breaks(world, "No Confirmed Order Unpaid"));
}

TEST_CASE("an old consumer waits at a new format until it is upgraded, and stays upgraded after a crash", "[kafka]") {
  World world =
      after(12s, begin(whole_shop(kBoth),
                       tell("6s", "shop", R"("change_format": {})") + "," + tell("7s", "payment", R"("upgrade": {})") +
                           "," + tell("13s", "mailing", R"("upgrade": {})") + "," + crash(14'000, "mailing")));
  CHECK(performed(world, "bank", OperationKind::charge) == 20);
  CHECK(performed(world, "mail", OperationKind::mail) < 12);
  world.run_until(30s);
  CHECK(all_served_once(world));
  CHECK(broken(world).empty());
}

constexpr const char* kThirty =
    R"({"name": "p", "role": "kafka.producer", "config": {"rate": 10, "records": 30, "keys": 10, "start": "4s"}})";

TEST_CASE("a consumer does the steps of a service, and waits while they fail", "[kafka]") {
  const std::string nodes =
      std::string(kThirty) + R"(, {"name": "stock", "role": "service"})" +
      consumer("c", R"("steps": [{"time": "1ms"}, {"do": "call", "to": "stock", "timeout": "100ms"}])");
  const World world = after(15s, begin(nodes, crash(5'500, "stock")));
  CHECK(node(world, "c").processed == 30);
  CHECK(node(world, "c").failures > 0);
  CHECK(broken(world).empty());
}

TEST_CASE("poison is retried for ever, skipped, or made a dead letter, however offsets are committed", "[kafka]") {
  const std::string commits =
      GENERATE(R"("enable.auto.commit": true)", R"("enable.auto.commit": false)", R"("processing": "0s")",
               R"("enable.auto.commit": false, "transactional.id": "t", "output": "out")");
  INFO(commits);
  const auto with = [&](const std::string& policy, const std::string& more = {}) {
    return after(
        25s,
        begin(
            kThirty + consumer("c", commits + R"(, "on_failure": ")" + policy + '"') +
                consumer(
                    "morgue",
                    R"("topics": "dead-letters", "isolation.level": "read_committed", "on_failure": "skip", "attempts": 1)"),
            tell("5s", "p", R"("send": {"kind": "poison", "partition": 0})") + more, 1, R"("num.partitions": 2)"));
  };
  const World stuck = with("retry", "," + tell("10s", "c", R"("redeploy": {})"));
  CHECK(broken(stuck).empty());
  CHECK(node(stuck, "c").failures > 8);
  CHECK((node(stuck, "c").processed > 12 && node(stuck, "c").processed < 30));

  const World repaired = with("retry", "," + tell("10s", "c", R"("upgrade": {})"));
  CHECK(broken(repaired).empty());
  CHECK(node(repaired, "c").processed == 31);

  const World skipped = with("skip");
  CHECK(breaks(skipped, "No Record Skipped"));
  CHECK(node(skipped, "c").processed == 30);
  CHECK(node(skipped, "morgue").skipped == 0);

  const World buried = with("dead_letter", "," + tell("15s", "c", R"("redeploy": {})"));
  CHECK(node(buried, "c").processed == 30);
  CHECK(node(buried, "c").failures == 3);
  CHECK(node(buried, "morgue").skipped == 1);
  for (const Violation& v : buried.violations()) CHECK(v.node == buried.find("morgue"));
}

TEST_CASE("settings of the shop and of a consumer's work that can't be meant are refused", "[kafka]") {
  const auto refused_at = [](const std::string& role, const std::string& config) {
    const auto loaded = load_scenario(
        fmt::format(R"({{"version": 1, "until": "1s", "nodes": [{{"name": "x", "role": "kafka.{}", "config": {{{}}}}},
            {{"name": "k", "role": "kafka.controller"}}, {{"name": "b1..b3", "role": "kafka.broker"}}]}})",
                    role, config),
        "test");
    const auto* error = std::get_if<InputError>(&loaded);
    const std::string line = error ? error->line() : "config/nothing:";
    const std::size_t from = line.find("config/") + 7;
    return line.substr(from, line.find(':', from) - from);
  };
  CHECK(refused_at("shop", "") == "nothing");
  CHECK(refused_at("shop", R"("transactional.id": "t")") == "transactional.id");
  CHECK(refused_at("consumer", R"("mailer": "k")") == "mailer");
  CHECK(refused_at("consumer", R"("provider": "k")") == "provider");
  CHECK(refused_at("consumer", R"("steps": [{"do": "call", "to": "k"}])") == "steps/0/to");
  CHECK(refused_at("consumer", R"("table": true, "group.id": "g")") == "group.id");
  CHECK(refused_at("consumer", R"("table": true, "auto.offset.reset": "latest")") == "auto.offset.reset");
  CHECK(refused_at("consumer", R"("on_failure": "dead_letter", "dead_letter_topic": "orders")") == "dead_letter_topic");
}

}  // namespace
}  // namespace netsplit::kafka::shop_test
