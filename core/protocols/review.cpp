#include "core/protocols/review.h"

#include <utility>

#include "core/protocols/importer.h"
#include "core/protocols/parts/advice/rule.h"
#include "core/text/document.h"

namespace netsplit::advice {
namespace {

void check_object(const Cursor& object, const RuleTable& rules, std::vector<Finding>& findings) {
  for (const Cursor& item : object["items"].items()) check_object(item, rules, findings);
  for (const Rule* rule : rules) {
    FileCheck check{object, *rule, findings};
    rule->check.look(check);
  }
}

}  // namespace

void FileCheck::report(const std::string& subject, const Cursor& place, Message problem) {
  findings.push_back(
      {std::string(rule.id), subject, std::move(problem), {rule.change, subject}, place.location(), ReportLevel::info});
}

std::vector<Finding> check_files(std::span<const UserFile> files) {
  std::vector<Finding> findings;
  for (const UserFile& file : files) {
    RuleTable rules;
    for (const Rule* rule : family_rules())
      if (rule->check.look && file.text.find(rule->check.key) != std::string::npos) rules.push_back(rule);
    if (rules.empty()) continue;
    const Document document = Document::yaml(file.text, {.allows_repeated_keys = true}, file.name);
    if (document.error) continue;
    for (const Cursor& object : document.roots()) check_object(object, rules, findings);
  }
  return findings;
}

}  // namespace netsplit::advice
