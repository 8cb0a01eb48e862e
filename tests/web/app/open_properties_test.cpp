// Kafka's settings, pasted on the page: they go into a run, and a bad line is named.
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "tests/web/app/hands.h"

namespace netsplit::open_properties_test {

namespace {

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("pasted properties open a run of Kafka, and further ones go into that") {
  Desk desk;
  REQUIRE(
      desk.app->files().open_anything("default.replication.factor=3\nssl.key.password=hunter2\n", "server.properties"));
  desk.rest(3);
  CHECK(has(desk.state("notice"), "b1..b3: default.replication.factor"));
  REQUIRE(desk.app->files().open_anything("ack=1\nbootstrap.servers=kafka-v1.example:9092\nlinger.ms=0", "pasted"));
  desk.rest(3);
  CHECK(has(desk.state("notice"), "ack is unknown"));
  CHECK(has(desk.state("notice"), "Not modelled: 2."));
  CHECK_FALSE(desk.app->files().open_anything("# mine\nacks=two", "producer.properties"));
  desk.rest(3);
  CHECK(has(desk.state("notice"), "found \"two\" for acks"));
}

}  // namespace netsplit::open_properties_test
