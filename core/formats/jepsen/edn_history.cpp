#include "core/formats/jepsen/edn_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/formats/ignored_fields.h"
#include "core/formats/jepsen/jepsen_events.h"
#include "core/formats/missing_keys.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

/// The fields of an event; null for one that is missing or nil.
struct EventFields {
  const Edn* process = nullptr;
  const Edn* type = nullptr;
  const Edn* function = nullptr;
  const Edn* key = nullptr;
  const Edn* value = nullptr;
  const Edn* error = nullptr;
  const Edn* time = nullptr;
  std::span<const Edn> more;  ///< See JepsenEvent::more_fields.

  /// One pass over the map, since this runs for every event. It goes backwards so that the first of two equal names counts.
  explicit EventFields(const Edn& map) {
    const Edn* const first = map.items.data();
    for (const Edn* end = first + map.items.size(); end != first; end -= 2) {
      const Edn** field = named(end[-2]);
      if (field)
        *field = end[-1].kind == Edn::Kind::nil ? nullptr : &end[-1];
      else if (end[-2].text != "index")
        more = {end - 2, more.empty() ? end : more.data() + more.size()};
    }
  }

 private:
  const Edn** named(const Edn& name) {
    if (name.kind != Edn::Kind::keyword && name.kind != Edn::Kind::string) return nullptr;
    const std::string_view text = name.text;
    switch (text.size()) {
      case 1: return text[0] == 'f' ? &function : nullptr;
      case 3: return text == "key" ? &key : nullptr;
      case 4: return text == "type" ? &type : text == "time" ? &time : nullptr;
      case 5: return text == "value" ? &value : text == "error" ? &error : nullptr;
      case 7: return text == "process" ? &process : nullptr;
      default: return nullptr;
    }
  }
};

/// What Jepsen does to the system itself is no operation of a client. A client may be named by a keyword, too.
bool is_of_nemesis(const EventFields& fields) {
  if (!fields.process || fields.process->is(Edn::Kind::number)) return false;
  if (fields.process->text == "nemesis") return true;
  const bool of_client =
      fields.function && (fields.function->text == "txn" || is_known_operation(fields.function->text));
  return fields.process->is(Edn::Kind::keyword) && !of_client;
}

/// Tests give the reason for a failure under :error, under a name of their own, or as a keyword in place of the value.
bool tells_of_missing_key(const EventFields& fields, std::string_view function) {
  if (writes_a_value(function)) return false;
  // Most failures in Maelstrom's histories are compare-and-sets that found another value.
  if (fields.error && !fields.error->items.empty() && fields.error->items[0].text == "precondition-failed")
    return false;
  if (fields.error && may_mean_missing(function, *fields.error)) return true;
  if (const Edn* value = fields.value) {
    const Edn& last = value->items.empty() ? *value : value->items.back();
    const bool is_word = last.is(Edn::Kind::keyword) || last.is(Edn::Kind::string);
    if (is_word && answers_with_value(function) && may_mean_missing(function, last)) return true;
  }
  for (std::size_t i = 0; i + 1 < fields.more.size(); i += 2)
    if (is_one_of(plain_name(fields.more[i].text), "err reason cause message msg exception status code result") &&
        may_mean_missing(function, fields.more[i + 1]))
      return true;
  return false;
}

bool is_event_vector(const Edn& form) {
  return form.is_sequence() && form.items.size() >= 3 && form.items[1].is(Edn::Kind::keyword) &&
         event_type(form.items[1].text) && form.items[2].is(Edn::Kind::keyword);
}

/// Maps of EDN or JSON.
class MapEvents : public JepsenEvents {
 public:
  explicit MapEvents(std::string_view text) : text_(text), reader_(text) {}

  bool next(JepsenEvent& event) override {
    if (form_) reader_.recycle(*form_);
    while ((form_ = reader_.next_item())) {
      if (form_->is(Edn::Kind::nil)) continue;
      if (!form_->is(Edn::Kind::map))
        return fail(at_line(form_->line, "found no operation, expected a map such as {:process 0 ...}"));
      const EventFields fields(*form_);
      if (!is_of_nemesis(fields)) return take(fields, event);
    }
    return reader_.error() ? fail(*reader_.error()) : false;
  }
  void rewind() override {
    form_.reset();
    reader_ = EdnReader(text_);
    clear_error();
  }

 protected:
  bool take(const EventFields& fields, JepsenEvent& event) {
    if (!fields.type && form_->find("valid?"))
      return fail(at_line(form_->line,
                          "found the results of a test, expected its history, which Jepsen keeps in "
                          "history.edn beside them"));
    if (!fields.type)
      return fail(at_line(form_->line, "found an operation without :process, :type or :f, expected all three"));
    const auto known = event_type(fields.type->text);
    if (!known)
      return fail(at_line(fields.type->line, fmt::format("found the type {}, expected invoke, ok, fail or info",
                                                         in_quotes(fields.type->text))));
    event.line = form_->line;
    event.process = fields.process ? fields.process->text : std::string_view();
    event.type = *known;
    event.function = fields.function ? fields.function->text : std::string_view();
    event.key = fields.key;
    event.value = fields.value;
    event.explained = fields.error != nullptr;
    event.may_be_missing = (*known == HistoryEvent::Type::fail || *known == HistoryEvent::Type::info) &&
                           tells_of_missing_key(fields, event.function);
    event.whole = &*form_;
    event.more_fields = fields.more;
    event.time = fields.time ? fields.time->text : std::string_view();
    return true;
  }

  std::string_view text_;
  EdnReader reader_;
  std::optional<Edn> form_;
};

/// Vectors such as [0 :ok :read 3], one after another or in a vector. A fifth item is the reason for a failure.
class VectorEvents final : public MapEvents {
 public:
  using MapEvents::MapEvents;

  bool next(JepsenEvent& event) override {
    while (taken_ < vectors_.size() || read_more()) {
      Edn& vector = vectors_[taken_++];
      if (!is_event_vector(vector) || vector.items.size() > kNames.size())
        return fail(at_line(vector.line, "found no event, expected a vector such as [0 :ok :read 3]"));
      if (vector.items.size() == 3 && vector.items[1].text == "ok" && answers_with_value(vector.items[2].text))
        return fail(at_line(vector.line, "found the answer to a read without a value, expected one, or nil"));
      form_ = Edn{.kind = Edn::Kind::map, .line = vector.line};
      for (std::size_t i = 0; i < vector.items.size(); ++i) {
        form_->items.push_back({.kind = Edn::Kind::keyword, .text = kNames[i]});
        form_->items.push_back(std::move(vector.items[i]));
      }
      const EventFields fields(*form_);
      if (!is_of_nemesis(fields)) return take(fields, event);
    }
    return reader_.error() ? fail(*reader_.error()) : false;
  }
  void rewind() override {
    vectors_.clear();
    taken_ = 0;
    MapEvents::rewind();
  }

 private:
  static constexpr std::array<std::string_view, 5> kNames{"process", "type", "f", "value", "error"};

  bool read_more() {
    std::optional<Edn> form = reader_.next();
    if (!form) return false;
    vectors_.clear();
    taken_ = 0;
    if (form->is_sequence() && !form->items.empty() && form->items[0].is_sequence())
      vectors_ = std::move(form->items);
    else
      vectors_.push_back(*std::move(form));
    return true;
  }

  std::vector<Edn> vectors_;
  std::size_t taken_ = 0;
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

bool is_knossos_vectors(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\n,");
  if (first == std::string_view::npos || std::string_view("[(;").find(text[first]) == std::string_view::npos)
    return false;
  EdnReader reader(text.substr(0, kLongestEvent));
  std::array<std::optional<Edn>, 3> items{reader.next_item(), reader.next_item(), reader.next_item()};
  if (std::any_of(items.begin(), items.end(), [](const std::optional<Edn>& item) { return !item; })) return false;
  return is_event_vector({.kind = Edn::Kind::vector, .items = {*items[0], *items[1], *items[2]}});
}

Expected<ReadHistory> read_knossos_vectors(std::string_view text) {
  return read_jepsen(VectorEvents(text), "EDN with a vector for each event");
}

Expected<ReadHistory> read_edn_history(std::string_view text) {
  return read_jepsen(MapEvents(text), "EDN, as Jepsen writes it");
}

Expected<ReadHistory> read_jepsen_json(std::string_view text) {
  return read_jepsen(MapEvents(text), "JSON, as Jepsen writes it");
}

}  // namespace netsplit
