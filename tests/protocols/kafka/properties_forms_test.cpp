// Kafka's settings in the files of Spring Boot, Compose, Strimzi and librdkafka, in the output of its tools, and as statements.
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/producer.h"
#include "core/protocols/kafka/controller.h"
#include "core/protocols/kafka/properties/importer.h"
#include "tests/protocols/imported.h"
#include "tests/protocols/kafka/lab.h"
#include "tests/protocols/kafka/sample_settings.h"

namespace netsplit::kafka::properties_forms_test {
namespace {

using Lines = std::vector<std::string>;

std::variant<Imported, ImportError> import_all(const std::vector<TestFile>& files) {
  static const std::string kScenario = lab::scenario_of(load_builtin(kPropertiesImporter.scenario)).text;
  return import_texts(kPropertiesImporter, kScenario, files);
}

struct Read {
  explicit Read(const std::vector<TestFile>& files) {
    const auto result = import_all(files);
    if (const auto* failed = std::get_if<ImportError>(&result)) FAIL(failed->error.line());
    for (const std::string& line : std::get<Imported>(result).lines()) assumed += line + "\n";
    scenario = lab::scenario_of(text_of(std::get<Imported>(result)));
    for (const InputCaveat& caveat : scenario.caveats)
      if (caveat.all_claims) caveats += caveat.text + "\n";
    CHECK(scenario.text.find("hunter2") == std::string::npos);
  }
  template <class R>
  const typename R::Config& config() const {
    const auto& roles = scenario.spec.roles;
    return std::find_if(roles.begin(), roles.end(), [](const Role& r) { return r.as<R>(); })->template as<R>()->config;
  }
  const ProducerSettings& producer() const { return config<Producer>().producer; }
  const ConsumerSettings& consumer() const { return config<Consumer>().consumer; }
  const BrokerConfig& brokers() const { return config<Broker>(); }
  std::string zones() const {
    std::string all;
    for (const NodeId broker : brokers().members) all += scenario.spec.hosts[index_of(broker)].zone;
    return all;
  }
  Scenario scenario;
  std::string assumed;
  std::string caveats;  ///< those about everything
};

TestFile named(const char* name, const std::string& text) { return TestFile(text, name); }
bool contains(const std::string& text, const char* part) { return text.find(part) != std::string::npos; }

TEST_CASE("each form of Kafka's settings is recognised, and Strimzi only without workloads", "[kafka]") {
  for (const char* name : {"compose.yml", "spring.yml", "spring.properties", "strimzi.yaml", "describe.txt",
                           "librdkafka.conf", "producer.log", "server.properties"}) {
    INFO(name);
    CHECK(importer_for(sample_settings(name)) == &kPropertiesImporter);
    CHECK(kPropertiesImporter.recognise(sample_settings(name)) == Importer::Match::certain);
  }
  CHECK(importer_for("netsplit.brokers=5") == &kPropertiesImporter);
  CHECK(importer_for(sample_settings("strimzi.yaml") + "---\napiVersion: apps/v1\nkind: Deployment\n") ==
        find_importer("manifests"));
  CHECK(importer_for("services:\n  web:\n    image: nginx\n") == nullptr);
}

TEST_CASE("Spring's active profile decides, with Spring's names, units and precedence", "[kafka]") {
  const std::string yaml = sample_settings("spring.yml");
  const Read live({yaml});
  CHECK(live.producer() == ProducerSettings{.acks = Acks::leader, .retries = 3, .batch_size = 32'768});
  CHECK(live.consumer().heartbeat_interval == 2s);
  CHECK(live.consumer().session_timeout == 20s);
  CHECK_FALSE(live.consumer().auto_commit);
  CHECK(live.caveats.empty());
  CHECK(contains(live.assumed, "The active Spring profile is live."));
  CHECK(contains(live.assumed, "The settings of audit are left out"));
  CHECK(Read({yaml, "spring.profiles.active=audit"}).producer().acks == Acks::none);
  CHECK(Read({yaml, "spring.profiles.active=live,test"}).producer().acks == Acks::all);
  CHECK(Read({sample_settings("spring.properties")}).producer() == ProducerSettings{.acks = Acks::none, .linger = 9ms});
  CHECK(Read({"spring.kafka.producer.properties.acks=0\nspring.kafka.producer.acks=all"}).producer().acks ==
        Acks::none);
  CHECK(Read({"spring:\n  kafka:\n    producer:\n      acks:\xc2\xa0"
              "0"})
            .producer()
            .acks == Acks::none);
  const TestFile base = named("application.properties", "spring.kafka.producer.acks=all");
  const TestFile prod = named("application-prod.properties", "spring.kafka.producer.acks=0");
  CHECK(Read({prod, base}).producer().acks == Acks::none);
  CHECK(Read({prod, base, "spring.profiles.active=dev"}).producer().acks == Acks::all);
}

TEST_CASE("what could decide and is not read makes every answer unknown", "[kafka]") {
  const std::string service =
      "services:\n  a:\n    image: bitnami/kafka:3.6\n    environment:\n      KAFKA_CFG_NODE_ID: 1\n";
  for (const std::string& file :
       Lines{"spring.kafka.producer.acks=${ACKS}", "spring.kafka.producer.enable-idempotence=true",
             "spring.kafka.main.producer.acks=0",
             sample_settings("strimzi.yaml") + "---\napiVersion: kafka.strimzi.io/v1\nkind: kafka",
             "spring.kafka.client-id=a\nmy.kafka.acks=0", "spring.cloud.stream.kafka.binder.required-acks=0",
             service + "      KAFKA_MIN_INSYNC_REPLICAS: 2\n", service + "    env_file: more.env\n",
             service + "  app:\n    environment: [SPRING_KAFKA_PRODUCER_ACKS=0]\n",
             service + "      KAFKA_CFG_MIN_INSYNC_REPLICAS: 2\n  b:\n    image: bitnami/kafka\n",
             "Dynamic configs for topic orders are:\n  mine=1 sensitive=false synonyms={}"}) {
    INFO(file);
    CHECK_FALSE(Read({file}).caveats.empty());
  }
  CHECK(Read({service}).caveats.empty());
}

TEST_CASE("the services of a Compose file are the cluster", "[kafka]") {
  const Read read({sample_settings("compose.yml")});
  CHECK(read.brokers().usual.replication_factor == 2);
  CHECK(read.zones() == "z1z2z3");
  CHECK(read.config<Consumer>().processing == Distribution::constant(20ms));
  CHECK(read.caveats.empty());
  const Read old(
      {"services:\n  k:\n    image: confluentinc/cp-kafka:7.3.2\n    environment:\n"
       "      KAFKA_ZOOKEEPER_CONNECT: z:2181\n      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n"});
  CHECK(old.brokers().members.size() == 1);
  CHECK(old.config<Controller>().elr_version == 0);
  CHECK(old.caveats.empty());
  CHECK(contains(old.assumed, "Kafka 3.3"));
}

TEST_CASE("the user's topics take the place of the scenario's", "[kafka]") {
  const Read strimzi({sample_settings("strimzi.yaml")});
  CHECK(strimzi.brokers().members.size() == 1);
  CHECK(strimzi.brokers().servers.size() == 1);
  CHECK(strimzi.brokers().topics == std::vector<NewTopic>{{"payments", 2, 1, {}}});
  CHECK(strimzi.config<Producer>().topic == "payments");
  CHECK(strimzi.consumer().topics == "payments");
  const Read described({sample_settings("describe.txt")});
  const TopicConfig config{.min_insync_replicas = 2, .cleanup = Cleanup::both, .retention_ms = 86'400'000};
  CHECK(described.brokers().topics == std::vector<NewTopic>{{"payments", 12, 3, config}, {"clicks", 1, 3, {}}});
  CHECK(described.brokers().replica_lag_time_max == 10s);
  CHECK(described.caveats == "no client of this run writes to the topic clicks; a drill tries it\n");
}

TEST_CASE("librdkafka has its own names and defaults", "[kafka]") {
  const Read read({sample_settings("librdkafka.conf")});
  CHECK(read.producer().acks == Acks::leader);
  CHECK(read.producer().delivery_timeout == 10s);
  CHECK(read.consumer().reset == ConsumerSettings::Reset::earliest);
  CHECK(read.consumer().read_committed);
  CHECK(read.caveats.empty());
  CHECK_FALSE(Read({named("rdkafka.conf", "acks=all")}).producer().idempotent());
  CHECK(Read({"queue.buffering.max.ms=0.5\nenable.idempotence=true"}).producer().idempotent());
}

TEST_CASE("the user states the version and the size of the cluster", "[kafka]") {
  const Read read({sample_settings("server.properties")});
  CHECK(read.producer().acks == Acks::leader);
  CHECK(read.consumer().session_timeout == 10s);
  CHECK(read.zones() == "z1z1z2z2z3");
  CHECK(read.caveats.empty());
  CHECK_FALSE(Read({"acks=all", "netsplit.kafka.version=2.8"}).producer().idempotent());
  CHECK(Read({"netsplit.kafka.version=2.8", "enable.idempotence=true"}).producer().idempotent());
  CHECK(Read({"netsplit.kafka.version=3.0"}).producer().idempotent());
  for (const char* line :
       {"netsplit.brokers=0", "netsplit.kafka.version=7.3", "netsplit.process.time=5", "netsplit.zone=3"})
    CHECK(std::get<ImportError>(import_all({std::string("acks=all\n") + line})).error.path == "line 2");
}

}  // namespace
}  // namespace netsplit::kafka::properties_forms_test
