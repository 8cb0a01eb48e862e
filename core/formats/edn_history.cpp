#include "core/formats/edn_history.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/formats/jepsen_events.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

/// Maps of EDN or JSON.
class MapEvents final : public JepsenEvents {
 public:
  explicit MapEvents(std::string_view text) : reader_(text) {}

  bool next(JepsenEvent& event) override {
    if (form_) reader_.recycle(*form_);
    while ((form_ = reader_.next_item())) {
      if (form_->is(Edn::Kind::nil)) continue;
      if (!form_->is(Edn::Kind::map))
        return fail(at_line(form_->line, "found no operation, expected a map such as {:process 0 ...}"));
      const Edn* process = form_->find("process");
      // What Jepsen does to the system itself is no operation of a client.
      if (process && (process->is(Edn::Kind::keyword) || process->text == "nemesis")) continue;
      return take(process, event);
    }
    return reader_.error() ? fail(*reader_.error()) : false;
  }

 private:
  bool take(const Edn* process, JepsenEvent& event) {
    const auto said = [&](std::string_view name) {
      const Edn* field = form_->find(name);
      return field && !field->is(Edn::Kind::nil) ? field : nullptr;
    };
    const Edn* type = said("type");
    if (!type && said("valid?"))
      return fail(at_line(form_->line,
                          "found the results of a test, expected its history, which Jepsen keeps in "
                          "history.edn beside them"));
    if (!type)
      return fail(at_line(form_->line, "found an operation without :process, :type or :f, expected all three"));
    const auto known = event_type(type->text);
    if (!known)
      return fail(at_line(type->line,
                          fmt::format("found the type {}, expected invoke, ok, fail or info", in_quotes(type->text))));
    const Edn* function = said("f");
    event.line = form_->line;
    event.process = process ? process->text : std::string_view();
    event.type = *known;
    event.function = function ? function->text : std::string_view();
    event.key = said("key");
    event.value = said("value");
    event.explained = said("error") != nullptr;
    event.whole = &*form_;
    return true;
  }

  EdnReader reader_;
  std::optional<Edn> form_;
};

constexpr std::size_t kLongestEvent = 64 * 1024;

/// What stands first in the first map, if the text begins with one: ':' in EDN, '"' in JSON.
char first_key(std::string_view text) {
  constexpr std::string_view kBlank = " \t\n,";
  std::string_view rest = text.substr(0, kLongestEvent);
  for (bool inside = false; !rest.empty();) {
    const char c = rest.front();
    rest.remove_prefix(1);
    if (kBlank.find(c) != std::string_view::npos) continue;
    if (inside) return c;
    inside = c == '{';
    if (c == ';')  // a remark
      rest.remove_prefix(std::min(rest.find('\n'), rest.size()));
    else if (c == '#')  // a tag
      rest.remove_prefix(std::min(rest.find_first_of(" \t\n[({"), rest.size()));
    else if (!inside && c != '[' && c != '(')
      break;
  }
  return '\0';
}

}  // namespace

bool is_edn_history(std::string_view text) { return first_key(text) == ':'; }

bool is_jepsen_json(std::string_view text) {
  if (first_key(text) != '"') return false;
  EdnReader reader(text.substr(0, kLongestEvent));
  const auto first = reader.next_item();
  if (!first || !first->is(Edn::Kind::map)) return false;
  const Edn* type = first->find("type");
  return type && type->is(Edn::Kind::string) && event_type(type->text);
}

Expected<ReadHistory> read_edn_history(std::string_view text) {
  return read_jepsen(MapEvents(text), MapEvents(text), "EDN, as Jepsen writes it");
}

Expected<ReadHistory> read_jepsen_json(std::string_view text) {
  return read_jepsen(MapEvents(text), MapEvents(text), "JSON, as Jepsen writes it");
}

}  // namespace netsplit
