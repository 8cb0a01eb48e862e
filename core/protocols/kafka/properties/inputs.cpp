#include "core/protocols/kafka/properties/inputs.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/protocols/kafka/properties/assumptions.h"
#include "core/protocols/kafka/properties/file_forms.h"
#include "core/protocols/kafka/properties/lookup.h"
#include "core/protocols/kafka/properties/translation.h"
#include "core/protocols/kafka/types.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"

namespace netsplit::kafka {
namespace {

/// 0 unless the text begins with a version from 1.0 on. Without a third number, it is the last release of that line.
KafkaVersion version_in(std::string_view text) {
  text = text.substr(0, text.find_first_not_of("0123456789."));
  std::array<std::int64_t, 3> parts{0, 0, 99};
  for (std::size_t i = 0; i < parts.size() && !text.empty(); ++i) {
    const std::string_view part = text.substr(0, text.find('.'));
    if (part.empty() || part.size() > 2) return 0;
    parts[i] = whole_number_in(part).value_or(0);
    text.remove_prefix(std::min(text.size(), part.size() + 1));
  }
  return parts[0] < 1 || parts[0] > 4 ? 0 : parts[0] * 10'000 + parts[1] * 100 + parts[2];
}

std::string version_text(KafkaVersion version) { return fmt::format("{}.{}", version / 10'000, version / 100 % 100); }

/// Returns whether it is the version.
bool take_statement(const Property& p, Inputs& inputs) {
  const std::string id = p.key.substr(p.key.find('.') + 1);
  const auto kind =
      std::find_if(kStatedInFiles.begin(), kStatedInFiles.end(), [&](const auto& k) { return k.id == id; });
  const std::string line = fmt::format("line {}", p.line);
  if (kind == kStatedInFiles.end())
    refuse(line,
           fmt::format(
               "found {}, expected netsplit.kafka.version, netsplit.brokers, netsplit.zones or netsplit.process.time",
               in_quotes(p.key)));
  if (const std::string expected = kind->check(p.value); !expected.empty())
    refuse(line, fmt::format("found {} for {}, expected {}", in_quotes(p.value), p.key, expected));
  if (id == "brokers") inputs.brokers = whole_number_in(p.value).value_or(0);
  if (id == "zones") inputs.zones = whole_number_in(p.value).value_or(0);
  if (id == "process.time") inputs.process_time = parse_duration(p.value);
  if (id == "kafka.version") inputs.client_version = inputs.server_version = version_in(p.value);
  return id == "kafka.version";
}

/// Of Kafka's internal topics only the copies count, which are settings of the brokers.
void make_brokers_settings(SettingsFile& file) {
  const std::string topic = std::exchange(file.topic, {});
  const Property* found = find_property(file.properties, "default.replication.factor");
  Property copies = found ? *found : Property{};
  file.properties.clear();
  file.opening = {};
  if (!found || (topic != kOffsetsTopic && topic != kTransactionsTopic)) return;
  copies.key = topic == kOffsetsTopic ? "offsets.topic.replication.factor" : "transaction.state.log.replication.factor";
  file.properties.push_back(std::move(copies));
}

/// What the user states wins over what the files start. Strimzi's node pools win over the cluster's own number.
std::optional<ImportError> count_pools(Inputs& inputs) {
  std::int64_t brokers = 0;
  std::vector<std::string> racks;
  const auto& files = inputs.files;
  for (auto file = files.begin(); file != files.end(); ++file) {
    const ServerPool& pool = file->pool;
    const auto replaces = [&](const SettingsFile& f) { return f.pool.brokers > 0 && f.pool.name == pool.name; };
    const auto is_pool = [](const SettingsFile& f) { return f.pool.brokers > 0 && !f.pool.name.empty(); };
    if (std::any_of(file + 1, files.end(), replaces)) continue;
    if (pool.name.empty() && std::any_of(files.begin(), files.end(), is_pool)) continue;
    brokers += pool.brokers;
    inputs.controllers += pool.controllers;
    if (!pool.rack.empty() && !has(racks, pool.rack)) racks.push_back(pool.rack);
    if (inputs.brokers == 0 && brokers > std::int64_t{kMostServers})
      return ImportError{
          file->file,
          {fmt::format("line {}", pool.size.line),
           fmt::format("found more than {0} brokers, expected fewer; state netsplit.brokers={0}", kMostServers)}};
  }
  inputs.controllers = std::min<std::int64_t>(inputs.controllers, 9);
  if (inputs.brokers == 0) inputs.brokers = brokers;
  if (inputs.zones == 0 && racks.size() > 1) inputs.zones = std::ssize(racks);
  const auto has_racks = [](const SettingsFile& f) {
    return f.form == FileForm::strimzi && find_property(f.properties, "broker.rack");
  };
  if (inputs.zones == 0 && std::any_of(files.begin(), files.end(), has_racks)) inputs.zones = 3;
  return std::nullopt;
}

/// The defaults that have changed; see "Upgrading" in Kafka's documentation.
void add_version_defaults(Inputs& inputs) {
  struct OldDefault {
    KafkaVersion before;
    Owners owners;
    const char* key;
    const char* value;
  };
  static constexpr std::array kOldDefaults{
      OldDefault{2'01'00, kOfProducers, "retries", "0"},
      OldDefault{3'00'00, kOfProducers, "acks", "1"},
      OldDefault{3'00'01, kOfProducers, "enable.idempotence", "false"},  // in 3.0.0 by mistake (KAFKA-13598)
      OldDefault{4'00'00, kOfProducers, "linger.ms", "0"},
      OldDefault{3'00'00, kOfConsumers, "session.timeout.ms", "10000"},
      OldDefault{2'05'00, kOfServers, "replica.lag.time.max.ms", "10000"},
      OldDefault{3'06'00, kOfServers, "transaction.partition.verification.enable", "false"},
      OldDefault{4'00'00, kOfServers, "transaction.version", "1"},
      OldDefault{4'01'00, kOfServers, "eligible.leader.replicas.version", "0"},
  };
  for (const OldDefault& old : kOldDefaults) {
    const auto is_other_client = [&](const SettingsFile& f) {
      return f.form == FileForm::librdkafka && f.owners == old.owners;
    };
    KafkaVersion version = old.owners == kOfServers ? inputs.server_version : inputs.client_version;
    if (version == 3'01'00) version = 3'00'00;  // It has the same mistake.
    if (version < old.before && std::none_of(inputs.files.begin(), inputs.files.end(), is_other_client))
      inputs.files.push_back({.owners = old.owners, .defaults = {{old.key, old.value}}});
  }
  if (inputs.server_version >= 4'00'00) return;
  constexpr std::string_view kOfOldServers =
      "zookeeper.connect inter.broker.protocol.version log.message.format.version";
  for (SettingsFile& file : inputs.files) {
    if (const Property* p = find_property(file.properties, "zookeeper.connect"))
      file.assume("zookeeper-works", p->line);
    std::erase_if(file.properties, [&](const Property& p) { return matches_any(kOfOldServers, p.key); });
  }
}

}  // namespace

std::string without_statements(std::string_view text, std::vector<Property>& statements) {
  constexpr std::string_view kBeginning = "netsplit.";
  if (text.find(kBeginning) == std::string_view::npos) return std::string(text);
  const char* const skipped = is_nested_yaml(text) ? " \t#" : " \t";
  std::string rest;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, std::min(text.size() - 1, text.find('\n')) + 1);
    text.remove_prefix(line.size());
    const std::string_view content = line.substr(std::min(line.size(), line.find_first_not_of(skipped)));
    const auto parsed = parse_properties(content.starts_with(kBeginning) ? content : "");
    const auto* found = std::get_if<std::vector<Property>>(&parsed);
    const bool states = found && found->size() == 1 && found->front().assigns;
    rest += states ? "\n" : line;
    if (states) statements.push_back({found->front().key, found->front().value, number});
  }
  return rest;
}

std::string check_version(std::string_view value) {
  return version_in(value) != 0 ? "" : "a version of Apache Kafka from 1.0 to 4.x, such as 3.6";
}

std::string check_process_time(std::string_view value) {
  const auto time = parse_duration(value);
  return time && *time >= Duration{} && *time <= 1h ? "" : "a time of up to 1h, such as 200ms";
}

std::optional<ImportError> read_inputs(std::span<const UserFile> files, std::span<const Override> overrides,
                                       Inputs& inputs) {
  constexpr std::size_t kMostParts = 2'000;
  bool has_version = false;
  std::vector<std::string_view> names;
  for (std::size_t i = 0; i < files.size(); ++i) {
    names.push_back(std::string_view(files[i].name).substr(files[i].name.find_last_of("/\\") + 1));
    try {
      if (files[i].text.size() > kLongestText)
        refuse({}, fmt::format("found more than {} KiB, expected a file of settings", kLongestText / 1024));
      std::vector<Property> statements;
      const std::string rest = without_statements(files[i].text, statements);
      for (const Property& statement : statements) has_version = take_statement(statement, inputs) || has_version;
      if (!statements.empty() && is_blank_file(rest)) continue;
      for (SettingsFile& file : settings_files_in(rest, names.back())) {
        file.file = i;
        if (file.topic.starts_with("__")) make_brokers_settings(file);
        inputs.files.push_back(std::move(file));
      }
      if (inputs.files.size() > kMostParts)
        refuse({}, fmt::format("found more than {} topics and documents, expected fewer", kMostParts));
    } catch (const Refusal& refusal) {
      return ImportError{i, refusal.error};
    }
  }
  for (const AssumptionKind& kind : kStatedInFiles)
    if (const auto value = stated_value(overrides, kind.id))
      has_version = take_statement({fmt::format("netsplit.{}", kind.id), *value}, inputs) || has_version;
  try {
    apply_spring_profiles(inputs.files, names, stated_value(overrides, "spring-profile"));
  } catch (const Refusal& refusal) {
    return ImportError{0, refusal.error};
  }
  for (const SettingsFile& file : inputs.files)
    if (!has_version && version_in(file.version) != 0) inputs.server_version = version_in(file.version);
  add_version_defaults(inputs);
  inputs.files.emplace_back().assume("kafka.version", 0,
                                     {version_text(inputs.server_version), version_text(inputs.client_version)});
  return count_pools(inputs);
}

std::vector<SettingsFile> topics_in(const Inputs& inputs) {
  std::vector<SettingsFile> topics;
  for (const SettingsFile& file : inputs.files) {
    if (file.topic.empty()) continue;
    const auto known = std::find_if(topics.begin(), topics.end(), [&](const auto& t) { return t.topic == file.topic; });
    SettingsFile& topic = known != topics.end() ? *known : topics.emplace_back(topic_file(file.topic, file.form));
    for (const Property& p : file.properties) {
      std::erase_if(topic.properties, [&](const Property& earlier) { return earlier.key == p.key; });
      if (modelled_by(p.key) != 0) topic.properties.push_back(p);
    }
  }
  return topics;
}

bool are_alike(const SettingsFile& a, const SettingsFile& b) {
  const auto value = [](const SettingsFile& topic, std::string_view key) {
    const Property* p = find_property(topic.properties, key);
    // Only a retention of less than 100 s can end within a run.
    const bool long_kept = p && key == "log.retention.ms" && (p->value.size() > 5 || p->value == "-1");
    return p && !long_kept ? p->value : "";
  };
  for (const char* key : {"default.replication.factor", "min.insync.replicas", "unclean.leader.election.enable",
                          "log.cleanup.policy", "log.flush.interval.messages", "log.retention.ms"})
    if (value(a, key) != value(b, key)) return false;
  return true;
}

}  // namespace netsplit::kafka
