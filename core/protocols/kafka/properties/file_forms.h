#pragma once
#include <string_view>
#include <vector>

#include "core/protocols/kafka/properties/settings_file.h"

// Tells the forms apart in which people have Kafka's settings, and reads those with Kafka's own names: a .properties file, and the
// list that a broker or a Java client logs at its start. translation.h has the others.
namespace netsplit::kafka {

/// Whether a line ends in "ProducerConfig values:", or the same for a consumer or a broker.
bool is_log_of_settings(std::string_view text);
/// Whether the text has nested keys or several documents.
bool is_nested_yaml(std::string_view text);
/// Whether it has Strimzi's resources and no workload, whatever their values are.
bool is_strimzi_file(std::string_view text);
/// Whether it has only empty lines and comments.
bool is_blank_file(std::string_view text);
/// Whether it looks like a file of Spring Boot or Compose that mentions Kafka, even if its syntax is bad.
bool may_be_translated(std::string_view text);

/// A file that begins so is meant to replace the values of earlier files.
inline constexpr std::string_view kReplacesComment = "# These settings replace those of the other files.";

/// A file with this name has the settings of one topic, as `kafka-configs --add-config-file` takes them.
std::string file_name_of_topic(std::string_view topic);

/// Refuses a text in no known form, or with bad syntax (core/text/refusal.h). Lines that may be parts of a secret get the key "?".
/// `name`, without folders, can say whose settings they are.
std::vector<SettingsFile> settings_files_in(std::string_view text, std::string_view name = {});

}  // namespace netsplit::kafka
