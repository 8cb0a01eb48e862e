// What `kafka-topics --describe` and `kafka-configs --describe` print.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/protocols/kafka/properties/translation.h"
#include "core/protocols/kafka/settings.h"
#include "core/text/line_edit.h"
#include "core/text/refusal.h"

namespace netsplit::kafka {
namespace {

/// The word that follows a label such as "Topic:"; empty if the line has no such label.
std::string_view word_after(std::string_view line, std::string_view label) {
  const std::size_t at = line.find(label);
  if (at == std::string_view::npos) return {};
  line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t'", at + label.size())));
  return line.substr(0, line.find_first_of(" \t'"));
}

bool is_configs_heading(std::string_view line) {
  return line.find("onfigs for ") != std::string_view::npos && line.find(" are") != std::string_view::npos;
}

void add_described(SettingsFile& file, std::string_view assignment, std::size_t line) {
  const std::size_t equals = assignment.find('=');
  if (equals == std::string_view::npos) return;
  if (file.properties.size() == kMostProperties)
    refuse(fmt::format("line {}", line), fmt::format("found more than {} settings, expected fewer", kMostProperties));
  Property property{std::string(assignment.substr(0, equals)), std::string(assignment.substr(equals + 1)), line, true};
  if (file.topic.empty()) return file.properties.push_back(std::move(property));
  add_topic_setting(file, std::move(property));
}

/// A value in "a=1,b=compact,delete" may have commas itself.
void add_described_list(SettingsFile& file, std::string_view list, std::size_t line) {
  std::string assignment;
  for (const std::string& part : split_list(list)) {
    if (part.find('=') == std::string::npos)
      assignment += "," + part;
    else
      add_described(file, std::exchange(assignment, part), line);
  }
  add_described(file, assignment, line);
}

SettingsFile described_topic(std::string_view line, std::size_t number) {
  SettingsFile file = topic_file(word_after(line, "Topic:"), FileForm::command_output);
  if (file.topic.empty() || word_after(line, "ReplicationFactor:").empty())
    refuse(fmt::format("line {}", number),
           "found a part of a topic's line, expected Topic: and ReplicationFactor: too");
  add_described(file, fmt::format("partitions={}", word_after(line, "PartitionCount:")), number);
  add_described(file, fmt::format("replication.factor={}", word_after(line, "ReplicationFactor:")), number);
  add_described_list(file, word_after(line, "Configs:"), number);
  return file;
}

}  // namespace

bool is_command_output(std::string_view text) {
  for (const std::string_view line : lines_of_file(text)) {
    const auto contains = [&](std::string_view part) { return line.find(part) != std::string_view::npos; };
    if (word_after(line, "").starts_with('#')) continue;
    if ((contains(" sensitive=") && contains(" synonyms=")) || line.starts_with("Configs for topic '") ||
        (contains("Topic:") && (contains("PartitionCount:") || contains("Replicas:"))))
      return true;
  }
  return false;
}

std::vector<SettingsFile> read_command_output(std::string_view text) {
  std::vector<SettingsFile> files;
  bool of_other_entity = false;
  std::size_t number = 0;
  for (const std::string_view line : lines_of_file(text)) {
    ++number;
    if (line.find("PartitionCount:") != std::string_view::npos) {
      files.push_back(described_topic(line, number));
    } else if (is_configs_heading(line)) {
      files.push_back(topic_file(word_after(line, "for topic "), FileForm::command_output));
      of_other_entity = files.back().topic.empty() && line.find("for broker") == std::string_view::npos;
      if (of_other_entity) files.back().caveats.emplace_back("the settings of users, clients and groups are not read");
      if (!of_other_entity) add_described_list(files.back(), word_after(line, " are"), number);
    } else if (const std::size_t end = line.find(" sensitive="); end != std::string_view::npos && !of_other_entity) {
      if (files.empty())
        refuse(fmt::format("line {}", number),
               "found a setting without its heading, expected a line such as \"All configs for topic orders are:\"");
      const std::size_t begin = std::min(end, line.find_first_not_of(" \t"));
      add_described(files.back(), line.substr(begin, end - begin), number);
    }
  }
  if (files.empty()) refuse("line 1", "found only partitions, expected the topic's line with PartitionCount: too");
  return files;
}

}  // namespace netsplit::kafka
