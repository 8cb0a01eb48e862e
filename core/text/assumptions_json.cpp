#include "core/text/assumptions_json.h"

#include "core/text/finding.h"

namespace netsplit {

JsonText assumptions_json(std::span<const Assumption> assumed) {
  JsonText json;
  json.array();
  for (const Assumption& assumption : assumed) {
    json.object().put("id", assumption.id());
    if (!assumption.subject.empty()) json.put("subject", assumption.subject);
    if (!assumption.place.file.empty()) json.put("file", assumption.place.file);
    if (assumption.place.line > 0) json.put("line", assumption.place.line);
    if (assumption.stated) json.put("stated", *assumption.stated);
    json.put("level", advice::level_name(assumption.level())).put("text", assumption.text()).array("arguments");
    for (const std::string& argument : assumption.arguments) json.put({}, argument);
    json.end().end();
  }
  json.end();
  return json;
}

}  // namespace netsplit
