#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/protocols/importer.h"
#include "core/protocols/kafka/properties/settings_file.h"

// All files of one import, read together, and what the user states in lines such as netsplit.brokers=5.
namespace netsplit::kafka {

/// 3.6.1 is 30601.
using KafkaVersion = std::int64_t;
inline constexpr KafkaVersion kModelledVersion = 4'01'00;

struct Inputs {
  std::vector<SettingsFile> files;  ///< in the order in which they count; none is for one of Kafka's internal topics
  KafkaVersion client_version = kModelledVersion;
  KafkaVersion server_version = kModelledVersion;
  std::int64_t brokers = 0;  ///< 0: not told, as for the next two
  std::int64_t controllers = 0;
  std::int64_t zones = 0;
  std::optional<Duration> process_time;
};

/// The text with empty lines in place of the statements, which are appended to `statements`. In YAML they are comments.
std::string without_statements(std::string_view text, std::vector<Property>& statements);

/// Overrides win over the statements in the files.
std::optional<ImportError> read_inputs(std::span<const UserFile> files, std::span<const Override> overrides,
                                       Inputs& inputs);

// For AssumptionKind::check.
std::string check_version(std::string_view value);
std::string check_process_time(std::string_view value);

/// Each topic once, with the modelled settings that all files give it.
std::vector<SettingsFile> topics_in(const Inputs& inputs);
/// Whether faults treat two topics alike, so that a run needs only one of them.
bool are_alike(const SettingsFile& a, const SettingsFile& b);

}  // namespace netsplit::kafka
