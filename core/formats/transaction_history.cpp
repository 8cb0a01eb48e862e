#include "core/formats/transaction_history.h"

#include <algorithm>
#include <tuple>

#include "core/checkers/transactions/transaction_watch.h"
#include "core/text/json_text.h"

namespace netsplit {
namespace {

class TransactionWriter {
 public:
  TransactionWriter(const checkers::TransactionHistory& history, Notation notation)
      : history_(history), json_(notation == Notation::json) {}

  std::string run() {
    using Turn = std::tuple<checkers::Moment, std::size_t, bool>;  // when, which transaction, whether it ends
    std::vector<Turn> turns;
    std::vector<std::size_t> process_of, current(history_.processes.size());
    for (std::size_t p = 0; p < current.size(); ++p) current[p] = p;
    for (const checkers::Transaction& t : history_.transactions) {
      turns.emplace_back(t.invoked, process_of.size(), false);
      turns.emplace_back(t.answered, process_of.size(), true);
      process_of.push_back(current[t.process]);
      // In Jepsen a process that has lost track of an operation is never heard of again.
      if (t.end == End::unknown) current[t.process] += current.size();
    }
    std::sort(turns.begin(), turns.end());
    text_ = json_ ? "[" : "";
    for (std::size_t i = 0; i < turns.size(); ++i) {
      const std::size_t t = std::get<1>(turns[i]);
      event(i, process_of[t], history_.transactions[t], std::get<2>(turns[i]));
      text_ += !json_ ? "\n" : i + 1 < turns.size() ? ",\n" : "";
    }
    if (json_) text_ += "]\n";
    return std::move(text_);
  }

 private:
  using End = checkers::Transaction::End;
  using Kind = checkers::TransactionStep::Kind;

  static std::string in_string(std::string_view text) {
    JsonText json;
    json.put({}, text);
    return std::move(json).take();
  }
  std::string word(const char* name) const { return json_ ? in_string(name) : std::string(":") + name; }
  std::string value(checkers::Atom atom) const {
    return in_string(checkers::TransactionWatch::distinct(history_.atoms.text(atom)));
  }
  void extend(std::string& list, const std::string& item) const {
    list.append(list.empty() ? "" : json_ ? ", " : " ").append(item);
  }
  void field(const char* name, const std::string& value) {
    text_.append(text_.ends_with('{') ? "" : ", ").append(word(name)).append(json_ ? ": " : " ").append(value);
  }

  std::string what_was_read(const checkers::TransactionStep& step, bool answered) const {
    const auto initial = history_.initial.find(step.key);
    const bool nil =
        step.value == checkers::kNothing || (initial != history_.initial.end() && initial->second == step.value);
    if (!answered || (step.kind == Kind::read && nil)) return json_ ? "null" : "nil";
    if (step.kind == Kind::read) return value(step.value);
    std::string items;
    for (const checkers::Atom item : step.list) extend(items, value(item));
    return "[" + items + "]";
  }

  void event(std::size_t index, std::size_t process, const checkers::Transaction& t, bool ends) {
    const bool ok = ends && t.end == End::committed;
    std::string steps, absent;
    for (std::size_t i = 0; i < t.steps.size(); ++i) {
      const checkers::TransactionStep& step = t.steps[i];
      const bool reads = step.kind == Kind::read || step.kind == Kind::read_list;
      std::string parts = word(reads ? "r" : step.kind == Kind::write ? "w" : "append");
      extend(parts, in_string(history_.atoms.text(step.key)));
      extend(parts, reads ? what_was_read(step, ok) : value(step.value));
      extend(steps, "[" + parts + "]");
      if (ok && step.absent_row) extend(absent, std::to_string(i));
    }
    text_ += '{';
    field("index", std::to_string(index));
    field("process", std::to_string(process));
    field("client", in_string(history_.processes[t.process]));
    field("type", word(!ends ? "invoke" : ok ? "ok" : t.end == End::aborted ? "fail" : "info"));
    field("f", word("txn"));
    field("value", "[" + steps + "]");
    if (!absent.empty()) field("absent", "[" + absent + "]");
    text_ += '}';
  }

  const checkers::TransactionHistory& history_;
  bool json_;
  std::string text_;
};

}  // namespace

std::optional<std::string> transaction_history(const Timeline& timeline, Stretch stretch, Notation notation) {
  if (timeline.recorder().first_operation() > 0) return std::nullopt;
  checkers::TransactionWatch watch;
  for (const Operation& op : timeline.recorder().operations()) {
    if (op.invoked > stretch.to || !op.operation.as<database::Transaction>()) continue;
    if (op.invoked < stretch.from) return std::nullopt;
    watch.invoked(op.id, op.invoked_record, op.client, op.operation);
    if (op.outcome != Outcome::pending && op.completed <= stretch.to)
      watch.completed(op.id, op.completed_record, op.outcome, op.result);
  }
  return TransactionWriter(watch.history({}, timeline.world().hosts()).history, notation).run();
}

}  // namespace netsplit
