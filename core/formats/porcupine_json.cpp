#include <fmt/format.h>

#include <array>
#include <limits>
#include <map>
#include <optional>
#include <utility>

#include "core/formats/ignored_fields.h"
#include "core/formats/jepsen/edn.h"
#include "core/formats/json_sequence.h"
#include "core/formats/other_checkers.h"
#include "core/formats/timed_calls.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

// Porcupine has no file format of its own; people write down what they give it, a []porcupine.Operation, with Go's JSON:
//     {"ClientId": 0, "Input": {"Op": 1, "Key": "x", "Value": "1"}, "Call": 3, "Output": {"Value": ""}, "Return": 8}
// The input is that of the key-value model that its examples and the labs of MIT's course 6.5840 share: 0 get, 1 put, 2 append.
namespace netsplit {
namespace {

using checkers::Verb;

std::optional<Verb> porcupine_verb(std::string_view name) {
  static constexpr std::array<std::pair<std::string_view, Verb>, 8> kNames{{{"0", Verb::read},
                                                                            {"get", Verb::read},
                                                                            {"read", Verb::read},
                                                                            {"1", Verb::write},
                                                                            {"put", Verb::write},
                                                                            {"write", Verb::write},
                                                                            {"2", Verb::append},
                                                                            {"append", Verb::append}}};
  for (const auto& [known, verb] : kNames)
    if (known == name) return verb;
  return std::nullopt;
}

class PorcupineOperations {
 public:
  std::optional<InputError> take(const Cursor& operation, std::uint32_t line) {
    const Cursor input = operation["Input"];
    if (!input || !operation["Call"])
      return at_line(line,
                     "found no operation of Porcupine's, expected one with ClientId, Input, Call, Output and Return");
    const std::string_view name = input["Op"].text();
    const auto verb = porcupine_verb(name);
    if (!verb || !input["Key"])
      return at_line(
          line, fmt::format("found the input's Op {} and Key {}, expected Op 0 (get), 1 (put) or 2 (append), and a Key",
                            in_quotes(name), in_quotes(input["Key"].text())));
    for (const std::string_view field : {"Call", "Return"})
      if (const Cursor time = operation[field]; time && !time.json()->is(Json::Kind::integer))
        return at_line(line, fmt::format("found {} as {}, expected a whole number", in_quotes(time.text()), field));
    checkers::Call call;
    call.process = process(operation["ClientId"].text());
    call.verb = *verb;
    call.object = history_.atoms.of(input["Key"].text());
    if (*verb != Verb::read) call.value = atom(input["Value"].text());
    call.origin = line;
    // People say with the greatest number there is that no answer came.
    const std::int64_t answered = operation["Return"].integer();
    const bool known = answered > 0 && answered < std::numeric_limits<std::int64_t>::max();
    if (known && answered < operation["Call"].integer())
      return at_line(line, "found an operation whose Return is before its Call, expected it after");
    const Cursor output = operation["Output"];
    look_at_fields(operation, *verb, known, line);
    if (*verb == Verb::read) {
      const std::string_view value = output && !output.is_map() ? output.text() : output["Value"].text();
      if (known) call.result = atom(value);
      if (known && !output) doubt(fmt::format("the get in line {} has a Return, but no Output", line));
      if (answered <= 0 && !value.empty()) doubt(fmt::format("the get in line {} has a Value, but no Return", line));
    }
    calls_.add(call, operation["Call"].integer(), known ? std::optional(answered) : std::nullopt);
    return std::nullopt;
  }

  ReadHistory finish() {
    history_.calls = calls_.finish();
    ReadHistory read{std::move(history_), "operations in JSON, as Porcupine is given them", "kv"};
    if (std::string ignored = ignored_.assumption(); !ignored.empty())
      read.assumed.push_back({"columns", std::move(ignored)});
    doubt(ignored_.not_understood());
    read.not_understood = std::move(not_understood_);
    doubt_equal_times(read, calls_.times());
    return read;
  }

 private:
  void doubt(std::string why) {
    if (not_understood_.empty()) not_understood_ = std::move(why);
  }

  /// Input and Output are what a test gives to its own model. Anything more in them means that it has another model.
  void look_at_fields(const Cursor& operation, Verb verb, bool answered, std::uint32_t line) {
    const IgnoredFields::Event event{.line = line, .succeeded = answered, .has_key = true, .has_time = true};
    const auto look_inside = [&](const Cursor& part, std::string_view known) {
      if (!part.is_map()) {
        if (part.is_list() || (verb != Verb::read && !is_success(part, verb))) doubt(beyond_model(part, line));
        return;
      }
      for (const Cursor& field : part.items()) {
        const bool whole = field.is_map() || field.is_list();
        const std::string name = plain_name(field.key());
        if (is_one_of(name, known)) {
          if (whole) doubt(beyond_model(field, line));
        } else if (names_a_remark(name)) {
          ignored_.see({}, field.key(), {}, false);
        } else if (whole || !(field.text().empty() ||
                              (is_one_of(name, "err error ok success status") && is_success(field, verb)))) {
          doubt(beyond_model(field, line));
        }
      }
    };
    for (const Cursor& field : operation.items()) {
      const std::string name = plain_name(field.key());
      if (!field || is_one_of(name, "clientid call return")) continue;
      if (name == "input")
        look_inside(field, " op key value ");
      else if (name != "output")
        ignored_.see(event, field.key(), field.text(), true);
      else if (answered)
        look_inside(field, " value ");
    }
  }
  /// The labs of 6.5840 answer ErrNoKey to the get of a key that is empty.
  static bool is_success(const Cursor& field, Verb verb) {
    const std::string text = plain_name(field.text());
    return field.text().empty() || text == "ok" || (text == "true" && !plain_name(field.key()).starts_with("err")) ||
           (verb == Verb::read && text == "errnokey");
  }
  static std::string beyond_model(const Cursor& field, std::uint32_t line) {
    return fmt::format(
        "the field {} in line {} is not understood; an Input has Op, Key and Value, an Output has Value, "
        "and an operation that failed is left out",
        in_quotes(field.key()), line);
  }

  /// A key that isn't there is an empty text to this model.
  checkers::Atom atom(std::string_view text) { return text.empty() ? checkers::kNothing : history_.atoms.of(text); }
  std::uint32_t process(std::string_view name) {
    const auto [place, is_new] =
        processes_.try_emplace(std::string(name), static_cast<std::uint32_t>(processes_.size()));
    if (is_new) history_.processes.emplace_back(name);
    return place->second;
  }

  checkers::History history_;
  std::map<std::string, std::uint32_t, std::less<>> processes_;
  TimedCalls calls_;
  IgnoredFields ignored_{"field"};
  std::string not_understood_;
};

}  // namespace

bool is_porcupine_json(std::string_view text) {
  const std::string_view begin = text.substr(0, 4096);
  const auto first = begin.find_first_not_of(" \t\n[");
  return first != std::string_view::npos && begin[first] == '{' && begin.find("\"Input\"") != std::string_view::npos &&
         begin.find("\"Call\"") != std::string_view::npos && !is_etcd_operations(text);
}

Expected<ReadHistory> read_porcupine_json(std::string_view text) {
  PorcupineOperations operations;
  const auto take = [&](const Cursor& value, std::uint32_t line) -> std::optional<InputError> {
    for (const Cursor& operation : value.each())
      if (auto error = operations.take(operation, line + operation.line() - 1)) return error;
    return std::nullopt;
  };
  if (auto error = read_json_sequence(text, take)) return *error;
  return operations.finish();
}

}  // namespace netsplit
