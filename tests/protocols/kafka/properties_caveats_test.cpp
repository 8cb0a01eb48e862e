// Files that must not end in an all-clear, logs of settings, and settings that Kafka takes or refuses together.
#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/producer.h"
#include "core/protocols/kafka/properties/config.h"
#include "core/protocols/kafka/properties/importer.h"
#include "tests/edited.h"
#include "tests/protocols/imported.h"
#include "tests/protocols/kafka/lab.h"

namespace netsplit::kafka::properties_caveats_test {
namespace {

using namespace lab;
using Lines = std::vector<std::string>;

std::variant<Imported, ImportError> import_all(const std::vector<TestFile>& files) {
  return import_texts(kPropertiesImporter, scenario_of(load_builtin(kPropertiesImporter.scenario)).text, files);
}

std::string refusal_of(const std::vector<TestFile>& files) {
  const auto result = import_all(files);
  const auto* failed = std::get_if<ImportError>(&result);
  return failed ? failed->error.line() : "none";
}

/// kafka/your_settings with three safe brokers and this file.
Scenario with_file(const TestFile& file) {
  const auto result = import_all({"default.replication.factor=3\nmin.insync.replicas=2\nnum.partitions=3", file});
  if (const auto* failed = std::get_if<ImportError>(&result)) FAIL(failed->error.line());
  return scenario_of(text_of(std::get<Imported>(result)));
}

/// What is left open: "all", "health" and the names of claims.
Lines left_open(const Scenario& scenario) {
  Lines open;
  const auto add = [&](const std::string& name) {
    if (!has(open, name)) open.push_back(name);
  };
  for (const InputCaveat& caveat :
       kPropertiesImporter.ignored(scenario.document().written(), scenario.spec.roles).caveats) {
    if (caveat.all_claims) add("all");
    if (caveat.health) add("health");
    for (const std::string& claim : caveat.claims) add(claim);
  }
  return open;
}
Lines left_open(const TestFile& file) { return left_open(with_file(file)); }

template <class R>
typename R::Config config_of(const Scenario& scenario) {
  const auto& roles = scenario.spec.roles;
  return std::find_if(roles.begin(), roles.end(), [](const Role& r) { return r.as<R>(); })->template as<R>()->config;
}

const Lines kEverything{"all", "health"};

TEST_CASE("a line that is not understood leaves everything open, and a harmless one nothing", "[kafka]") {
  for (const char* file : {"KAFKA_MIN_INSYNC_REPLICAS=1", "min.insync.replica=1", "retention.ms=1",
                           "linger.ms=1\nexport ACKS=0", "zookeeper.connect=z:2181"}) {
    INFO(file);
    CHECK(left_open(file) == kEverything);
  }
  CHECK(left_open("bootstrap.servers=b:9092\nacks=all\nssl.key.password=x\nschema.registry.url=http://r").empty());
  CHECK(left_open("node.id=1\nlog.dirs=/data\nnum.io.threads=8\nlog.flush.interval.ms=1000").empty());
}

TEST_CASE("a key in the file of another role is not applied, and is a caveat if it would decide", "[kafka]") {
  const auto named = [](const char* name, const char* text) { return TestFile(text, name); };
  for (const TestFile& file :
       {named("consumer.properties", "group.id=g\nacks=0"), named("a/server.properties", "acks=0"),
        TestFile("node.id=1\nacks=0"), TestFile("key.deserializer=a\nacks=0")}) {
    INFO(file.file.text);
    CHECK(config_of<Producer>(with_file(file)).producer.acks == Acks::all);
    CHECK(left_open(file) == kEverything);
  }
  CHECK(left_open(named("producer.properties", "isolation.level=read_committed")) == kEverything);
  CHECK(left_open("bootstrap.servers=b:9092\nlog.retention.hours=1") == kEverything);
  CHECK(left_open(named("producer.properties", "log.dirs=/d\nmin.insync.replicas=2\ncompression.type=none")).empty());
  const Scenario mixed =
      with_file(named("producer/all.properties", "bootstrap.servers=b:1\nnum.partitions=2\nacks=1\ngroup.id=g"));
  CHECK(config_of<Producer>(mixed).producer.acks == Acks::leader);
  CHECK_FALSE(has(left_open(mixed), std::string("all")));
}

TEST_CASE("an address or an id with which Kafka does not start leaves health open", "[kafka]") {
  for (const char* file :
       {"bootstrap.servers=private", "bootstrap.servers=", "bootstrap.servers=private:1;b:2",
        "group.id=", "transactional.id=", "advertised.listeners=A://0.0.0.0:1", "listeners=A://0.0.0.0:1",
        "listeners=private:1", "listeners=A://:1\nadvertised.listeners=B://private:1",
        "listeners=A://:1\ninter.broker.listener.name=B", "controller.quorum.voters=a:1,b:1,c:1",
        "process.roles=broker\nlisteners=A://:1\ncontroller.quorum.voters=1@a:1"}) {
    INFO(file);
    CHECK(left_open(file) == Lines{"health"});
    CHECK(with_file(file).text.find("private") == std::string::npos);
  }
  for (const char* file :
       {"bootstrap.servers=[::1]:9092, SSL://b:1", "bootstrap.servers=${BROKERS}", "listeners=A://:1",
        "listeners=A://0.0.0.0:1\nadvertised.listeners=a://b:1", "process.roles=broker\nlisteners=A://:1",
        "ProducerConfig values:\n\tbootstrap.servers = [a:1, b:1]"}) {
    INFO(file);
    CHECK(left_open(file).empty());
  }
  const auto corrected = import_text(kPropertiesImporter, with_file("group.id=").text, "group.id=g");
  CHECK(left_open(scenario_of(text_of(std::get<Imported>(corrected)))).empty());
}

TEST_CASE("a setting that is not modelled leaves open what it could change, unless it has its default", "[kafka]") {
  CHECK(left_open("partitioner.class=com.example.Mine") == claim_names({&kInOrderWithinAKey}));
  CHECK(with_file("partitioner.class=com.example.Mine").text.find("example") == std::string::npos);
  CHECK(left_open("max.block.ms=5") == Lines{"health"});
  CHECK(left_open("max.block.ms=60000\npartitioner.class=null").empty());
  CHECK(left_open("log.cleaner.enable=false").empty());
  CHECK(left_open("log.cleaner.enable=false\nlog.cleanup.policy=compact") == claim_names({&kNoDeletionMissed}));
}

TEST_CASE("imported settings that give up a guarantee get no all-clear from one fault", "[kafka]") {
  for (const char* file : {"acks=0", "min.insync.replicas=1", "unclean.leader.election.enable=true"})
    CHECK(left_open(file) == claims_of_loss());
  CHECK(left_open("acks=1").size() == 6);
  CHECK(has(left_open("enable.idempotence=false"), std::string(kWrittenOnce.name)));
  CHECK(left_open("partitioner.ignore.keys=true") == claim_names({&kInOrderWithinAKey}));
  CHECK(left_open("session.timeout.ms=5000") == Lines{"health"});
  const LoadOptions cured{.settings = {{"shop/config/acks", "all"}}};
  CHECK(left_open(scenario_of(load_scenario(with_file("acks=1").text, "cured", cured))).empty());
}

TEST_CASE("the brokers' defaults count like values that are written out, once a file is the brokers'", "[kafka]") {
  const auto open_after = [](const std::vector<TestFile>& files) {
    return left_open(scenario_of(text_of(std::get<Imported>(import_all(files)))));
  };
  CHECK(open_after({"default.replication.factor=3"}) == claims_of_loss());
  CHECK(open_after({"num.partitions=3"}) == claims_of_loss());
  CHECK(open_after({"acks=all"}).empty());
}

TEST_CASE("a value with which Kafka does not start is refused and not shown", "[kafka]") {
  for (const std::string line : {"compression.type=zip", "compression.type=none", "num.network.threads=abc",
                                 "num.io.threads=0", "node.id=2147483648", "node.id=", "delete.topic.enable=yes",
                                 "process.roles=broker,boss", "num.io.threads=8 password=x"}) {
    const std::string key = line.substr(0, line.find('='));
    const std::string refusal = refusal_of({"num.partitions=3\n" + line});
    INFO(refusal);
    CHECK(refusal.starts_with("line 2: found a value of " + key + " with which Kafka does not start, expected "));
    CHECK(refusal.find("password") == std::string::npos);
  }
  for (const char* file :
       {"compression.type=producer", "acks=all\ncompression.type=none", "node.id=${ID}", "security.protocol=ssl",
        "delete.topic.enable=TRUE", "send.buffer.bytes=-1", "log.flush.interval.ms=null"})
    CHECK(refusal_of({file}) == "none");
  const std::string stored =
      edited_text(with_file("acks=all").text,
                  {Edit::set("/nodes/1/config/properties", constant_datum(R"(["num.io.threads=abc"])"))});
  CHECK(left_open(scenario_of(stored)) == kEverything);
}

TEST_CASE("values that a real cluster does not survive get no all-clear", "[kafka]") {
  for (const char* file :
       {"buffer.memory=1000", "acks=all\nrequest.timeout.ms=30", "group.id=g\nrequest.timeout.ms=300",
        "default.api.timeout.ms=1", "reconnect.backoff.ms=600000", "log.segment.bytes=14",
        "offsets.topic.replication.factor=1", "group.consumer.session.timeout.ms=10"}) {
    INFO(file);
    CHECK(left_open(file) == Lines{"health"});
  }
  CHECK(left_open("replica.socket.timeout.ms=1") == kEverything);
  CHECK(left_open("log.retention.hours=0") == claim_names({&kNoRecordSkipped}));
  CHECK(left_open("connections.max.idle.ms=-1\nreconnect.backoff.ms=1000\ndefault.api.timeout.ms=5000").empty());
}

TEST_CASE("a line that conflicts with a default is refused by its own name", "[kafka]") {
  const std::string file = "group.id=g\nsession.timeout.ms=45";
  CHECK(refusal_of({file}) ==
        "line 2: found 45 for session.timeout.ms, expected more than heartbeat.interval.ms, which is 3000 by default");
  CHECK(refusal_of({file, "heartbeat.interval.ms=3"}) == "none");
  CHECK(refusal_of({file, "session.timeout.ms=45000"}) == "none");
}

TEST_CASE("a limit that the run could exceed leaves health open, and a usual one does not", "[kafka]") {
  for (const char* file : {"message.max.bytes=10", "max.request.size=10", "socket.request.max.bytes=10",
                           "max.connections.per.ip=0", "max.connections=5", "message.max.bytes=${env:LIMIT}"}) {
    INFO(file);
    CHECK(left_open(file) == Lines{"health"});
  }
  CHECK(with_file("message.max.bytes=${env:LIMIT}").text.find("LIMIT") == std::string::npos);
  CHECK(left_open("message.max.bytes=1000000\nsocket.request.max.bytes=104857600\nmax.connections.per.ip=100").empty());
  CHECK(left_open("max.request.size=1048576").empty());
}

TEST_CASE("fewer controllers than the run has, or combined roles, leave health open", "[kafka]") {
  CHECK(left_open("controller.quorum.voters=1@private:9093") == Lines{"health"});
  CHECK(with_file("controller.quorum.voters=1@private:9093").text.find("private") == std::string::npos);
  CHECK(left_open("process.roles=controller, broker") == Lines{"health"});
  CHECK(left_open("process.roles=broker\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1").empty());
}

TEST_CASE("a value that a later file replaces is named, and a risky one stays a caveat", "[kafka]") {
  const auto risky = std::get<Imported>(import_all({"acks=1", "acks=all"}));
  CHECK(assumes(risky, "last-file-counts:acks"));
  CHECK(left_open(scenario_of(text_of(risky))) == claims_of_loss());
  CHECK(left_open(scenario_of(text_of(std::get<Imported>(import_all({"acks=-1", "acks=all"}))))).empty());
  // A file that is pasted later is a correction.
  const auto corrected = import_text(kPropertiesImporter, with_file("acks=1").text, "acks=all");
  CHECK(left_open(scenario_of(text_of(std::get<Imported>(corrected)))).empty());
}

TEST_CASE("the comments of earlier releases are read as notes, and an import writes none", "[kafka]") {
  using Kind = ImportNote::Kind;
  const std::string released = edited_text(
      scenario_of(load_builtin(kPropertiesImporter.scenario)).text,
      {Edit::set(
          "/nodes/1/config/properties",
          constant_datum(
              R"(["# imported: num.partitions:2, broker.rack:7", "# overridden: acks", "# misplaced: acks", "# mine",
          "# unusable: log.dirs", "# doubt: a, b: c", "# topic: t", "# processing is stated", "# drill"])"))});
  std::vector<ImportNote> notes{{Kind::imported, "num.partitions", 2},
                                {Kind::imported, "broker.rack", 7},
                                {Kind::overridden, "acks"},
                                {Kind::misplaced, "acks"},
                                {Kind::unusable, "log.dirs"},
                                {Kind::unsupported, "a, b: c"},
                                {Kind::topic, "t"},
                                {Kind::processing_stated},
                                {Kind::drill}};
  CHECK(notes_of(property_readers(written_in(released))[1].config) == notes);
  Imported migrated{written_in(released)};
  add_notes(migrated, {});
  CHECK(json_of(migrated.scenario.at("/nodes/1/config/properties")) == R"(["# mine"])");
  CHECK(notes_of(property_readers(migrated.scenario)[1].config) == notes);
  CHECK(scenario_of(text_of(migrated)).caveats == scenario_of(released).caveats);
  CHECK(with_file("node.id=1\nacks=0").text.find("\"#") == std::string::npos);
}

TEST_CASE("a client's file alone is told that one copy is assumed", "[kafka]") {
  const auto assumes_one_copy = [](const std::vector<TestFile>& files) {
    return assumes(std::get<Imported>(import_all(files)), "copies");
  };
  CHECK(assumes_one_copy({"acks=all"}));
  CHECK_FALSE(assumes_one_copy({"acks=all", "default.replication.factor=1"}));
}

TEST_CASE("a refusal names the imported line, and says when the limit is the model's", "[kafka]") {
  for (const std::string key : {"default.replication.factor", "offsets.topic.replication.factor"}) {
    const auto imported = std::get<Imported>(import_all({"num.partitions=3\n" + key + "=4"}));
    const std::string error = std::get<InputError>(load_scenario(text_of(imported), "test")).line();
    INFO(error);
    CHECK(error.starts_with("line 2 of the imported file, " + key + ": found 4, expected at most 3"));
  }
  CHECK(refusal_of({"acks=all\nretry.backoff.ms=0"}).ends_with("the model's range, and Kafka's may be wider"));
  CHECK(refusal_of({"num.partitions=0"}).ends_with("from 1 to 1000"));
}

TEST_CASE("a min.insync.replicas that Kafka caps is named", "[kafka]") {
  const Scenario scenario = with_file("offsets.topic.replication.factor=1");
  CHECK(kPropertiesImporter.ignored(scenario.document().written(), scenario.spec.roles).lines ==
        Lines{"min.insync.replicas=2 counts as 1 for __consumer_offsets: Kafka caps it at the replication factor"});
}

TEST_CASE("a file in no known form is refused", "[kafka]") {
  const auto refused_as = [](const TestFile& file, std::string_view start) {
    CHECK(refusal_of({file}).substr(0, start.size()) == start);
  };
  refused_as("acks: 0\n---\nacks: all", "line 2: found nested YAML");
  refused_as("app | ProducerConfig values:\napp | \tacks = 0", "line 1: found no settings below this heading");
  refused_as("acks=0\nConsumerConfig values:\n\tgroup.id = g", "line 1: found a setting outside");
  refused_as("ProducerConfig values:\n\tacks = 0\nProducerConfig values:\n\tacks = -1",
             "line 3: found a second kafka.producer with other settings");
}

TEST_CASE("the settings that a client logs are read, and null is unset", "[kafka]") {
  const std::string producer =
      "[2026-01-05 10:00:00,123] INFO ProducerConfig values: \n\tacks = -1\n\tlinger.ms = 7\n\tclient.id = producer-1\n"
      "\trequest.timeout.ms = 9000\n\ttransactional.id = null\n (org.apache.kafka.clients.producer.ProducerConfig)\n";
  const std::string log =
      "starting\n" + producer + "INFO AdminClientConfig values: \n\tretries = 0\n" + producer +
      "INFO o.a.k.c.c.ConsumerConfig - ConsumerConfig values: \n\tgroup.id = mine\n\tgroup.instance.id = null\n"
      "\tgroup.remote.assignor = null\n\tpartition.assignment.strategy = [class org.apache.kafka.clients.consumer."
      "RangeAssignor, class org.apache.kafka.clients.consumer.StickyAssignor]\nKafka version: 4.1.0\n";
  CHECK(kPropertiesImporter.recognise(log) == Importer::Match::certain);
  const Scenario scenario = with_file(log);
  CHECK(left_open(scenario).empty());
  CHECK(config_of<Producer>(scenario).producer == ProducerSettings{.linger = 7ms});
  CHECK(config_of<Producer>(scenario).client.request_timeout == 9s);
  const ConsumerConfig consumer = config_of<Consumer>(scenario);
  CHECK(consumer.client.request_timeout == 30s);
  CHECK(consumer.consumer.group == "mine");
  CHECK(consumer.consumer.instance.empty());
  CHECK(consumer.consumer.assignors() == std::vector{Assignor::range, Assignor::sticky});
  CHECK_FALSE(
      config_of<Producer>(with_file("enable.idempotence = false\ntransactional.id = null")).producer.transactional());
}

TEST_CASE("a consumer's file may have only the settings of its group protocol", "[kafka]") {
  for (const std::string key : {"session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"}) {
    const std::string line = key + (key.ends_with(".ms") ? "=10000" : "=RangeAssignor");
    const std::string found = "found " + key + " with group.protocol=consumer";
    CHECK(refusal_of({"group.protocol=CONSUMER\n" + line}).starts_with("line 2: " + found));
    CHECK(refusal_of({line, "group.protocol=consumer"}).starts_with("line 1: " + found));
  }
  CHECK(refusal_of({"group.remote.assignor=range"}).starts_with("line 1: found group.remote.assignor with"));
  CHECK(refusal_of({"group.remote.assignor=range\ngroup.protocol=consumer"}) == "none");
  CHECK(refusal_of({"ConsumerConfig values:\n\tgroup.protocol = consumer\n\tsession.timeout.ms = 45000"}) == "none");
}

TEST_CASE("transaction.max.timeout.ms raises the limit of a transaction's timeout", "[kafka]") {
  const Scenario scenario =
      with_file("transaction.max.timeout.ms=3600000\ntransactional.id=sink\ntransaction.timeout.ms=3600000");
  CHECK(config_of<Producer>(scenario).producer.transaction_timeout == 1h);
  CHECK(left_open(scenario).empty());
}

TEST_CASE("a stored scenario that has only the name of a modelled setting opens, with a caveat", "[kafka]") {
  const std::string stored = edited_text(
      with_file("acks=all").text,
      {Edit::set("/nodes/1/config/properties", constant_datum(R"(["broker.rack=", "transaction.max.timeout.ms="])"))});
  CHECK(left_open(scenario_of(stored)) == kEverything);
}

TEST_CASE("one broker's broker.rack does not put all zones into one rack", "[kafka]") {
  const std::string zones = R"({"version": 1, "nodes": [{"name": "k", "role": "kafka.controller"},
      {"name": "b1", "role": "kafka.broker", "zone": "a"}, {"name": "b2", "role": "kafka.broker", "zone": "b"}]})";
  const Scenario scenario =
      scenario_of(text_of(std::get<Imported>(import_text(kPropertiesImporter, zones, "broker.rack=east"))));
  CHECK(scenario.spec.roles[1].as<Broker>()->config.rack == "a");
  CHECK(scenario.spec.roles[2].as<Broker>()->config.rack == "b");
}

TEST_CASE("brokers in a range with zones register those zones as their racks", "[kafka]") {
  const std::string zones = R"({"version": 1, "nodes": [{"name": "k1", "role": "kafka.controller"},
      {"name": "b8..b11", "role": "kafka.broker", "zones": ["a", "b", "c"]}, {"name": "b12", "role": "kafka.broker", "zone": "b"},
      {"name": "c1..c3", "role": "kafka.broker", "zones": ["c", "c", "a", "b"]}]})";
  const Scenario scenario =
      scenario_of(text_of(std::get<Imported>(import_text(kPropertiesImporter, zones, "broker.rack=east"))));
  World world(scenario.spec);
  world.run_until(std::chrono::seconds(8));
  const Image& image = world.role(node_id(1)).as<Broker>()->image();
  for (std::size_t i = 1; i < scenario.spec.hosts.size(); ++i) {
    REQUIRE(image.registration(node_id(i)));
    CHECK(image.registration(node_id(i))->rack == scenario.spec.hosts[i].zone);
  }
}

TEST_CASE("no line of a secret that lacks its backslashes is kept", "[kafka]") {
  for (const char* secret :
       {"ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nMIIEvQ\nnotreal7==\n-----END PRIVATE KEY-----",
        "my.key=QUJD\nnotreal7=", "my.key=QUJD\nnotreal7==", "ssl.key.password=\nnotreal7=x",
        "sasl.jaas.config=a.Module required\n user_notreal7=\"x\";"})
    CHECK(with_file(std::string("acks=all\n") + secret).text.find("notreal7") == std::string::npos);
}

TEST_CASE("a plain server.properties is recognised for certain, and a scenario in YAML is not", "[kafka]") {
  CHECK(kPropertiesImporter.recognise("# mine\nnode.id=1\nnum.partitions=3\nmy.plugin.size=1") ==
        Importer::Match::certain);
  CHECK(kPropertiesImporter.recognise("version: 1\nnodes:\n  - name: p\n    config:\n      acks: 1\n") ==
        Importer::Match::no);
}

}  // namespace
}  // namespace netsplit::kafka::properties_caveats_test
