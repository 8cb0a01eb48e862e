#include "core/checkers/transactions/transaction_watch.h"

#include <algorithm>
#include <tuple>

namespace netsplit::checkers {
namespace {

/// The text of a value is its number, and between these two its place among all values.
constexpr char kMarkBegins = '\x0e';
constexpr char kMarkEnds = '\x0f';
constexpr std::size_t kFullList = 1'000;  ///< as in database::written
constexpr std::size_t kMostAbsentRows = 2'000'000;
/// The lanes of connection pools are random numbers from here on. Readers get them numbered in the order of their first use.
constexpr std::uint32_t kFirstRandomLane = 1u << 31;

}  // namespace

std::string TransactionWatch::plain(std::string_view text) {
  std::string out;
  bool in_mark = false;
  for (const char c : text) {
    in_mark = in_mark || c == kMarkBegins;
    if (!in_mark) out += c;
    in_mark = in_mark && c != kMarkEnds;
  }
  return out;
}

std::string TransactionWatch::distinct(std::string_view text) {
  std::string out;
  for (const char c : text)
    if (c != kMarkEnds) out += c == kMarkBegins ? '#' : c;
  return out;
}

void TransactionWatch::invoked(OpId op, RecordId id, NodeId client, const Value& operation) {
  const auto* asked = operation.as<database::Transaction>();
  if (!asked) return;
  const auto [place, is_new] =
      process_of_.try_emplace({client, asked->lane}, static_cast<std::uint32_t>(processes_.size()));
  if (is_new) processes_.push_back({client, asked->lane});
  if (promised_.size() <= index_of(client)) promised_.resize(index_of(client) + 1);
  attempts_.push_back(
      {.op = op, .process = place->second, .invoked = id, .purpose = static_cast<std::uint32_t>(purposes_.size())});
  purposes_ += asked->purpose;
}

std::uint32_t TransactionWatch::find(OpId op) const {
  const auto found =
      std::partition_point(attempts_.begin(), attempts_.end(), [&](const Attempt& a) { return a.op < op; });
  return found == attempts_.end() || found->op != op ? kNone : static_cast<std::uint32_t>(found - attempts_.begin());
}

std::uint32_t TransactionWatch::key_of(std::string_view name) {
  const std::uint32_t key = names_.of(name) - 1;
  if (key == keys_.size()) keys_.push_back({.name = atoms_.of(name)});
  return key;
}

/// An item whose number is not the one that was known is another version, which nobody wrote.
std::uint32_t TransactionWatch::version_of(const database::Item& item, std::uint32_t key) {
  std::uint64_t name = scatter(item.writer) + item.step;
  for (std::uint32_t known = 0; (known = version_of_.find(name)) != kNone; ++name)
    if (versions_[known].item == item) return known;
  const auto version = static_cast<std::uint32_t>(versions_.size());
  version_of_.insert(name, version);
  const std::string text = std::to_string(item.number) + kMarkBegins + std::to_string(version) + kMarkEnds;
  versions_.push_back({.item = item, .atom = atoms_.of(text), .key = key});
  keys_[key].written = true;
  return version;
}

void TransactionWatch::take_read(std::string_view name, const database::Content& content, std::int64_t initial,
                                 RecordId id) {
  const std::uint32_t key = key_of(name);
  if (initial != 0 && keys_[key].initial == kNothing) keys_[key].initial = atoms_.of(std::to_string(initial));
  keys_[key].list |= content.size() > 1;
  keys_[key].full |= content.size() >= kFullList;
  steps_.push_back(
      {Step::Kind::read, key, static_cast<std::uint32_t>(items_.size()), static_cast<std::uint32_t>(content.size())});
  for (const database::Item& item : content) {
    Version& version = versions_[version_of(item, key)];
    version.first_seen = std::min(version.first_seen, id);
    version.leads |= &item == content.data();
    items_.push_back(version.atom);
  }
}

void TransactionWatch::take(const database::Trace::Step& step, std::uint32_t number, Attempt& attempt) {
  using database::Verb;
  static const database::Content kNoContent;
  const database::Statement& statement = step.statement;
  const database::Content& content = step.rows.empty() ? kNoContent : step.rows.front().content;
  const Verb verb = statement.verb;
  const bool counts = step.answered && attempt.end == Transaction::End::committed;
  if (counts && verb == Verb::scan) {
    const std::uint32_t from = key_of(statement.key);
    steps_.push_back({Step::Kind::scan, from, key_of(statement.end), static_cast<std::uint32_t>(step.rows.size())});
    for (const database::Row& row : step.rows) take_read(row.key, row.content, 0, attempt.answered);
  }
  // An insert and a delete are answered with what the row was before, so they read it. A delete writes a tombstone.
  const bool found_version = database::is_row_statement(verb) && !step.rows.empty();
  if (counts && (verb == Verb::read || verb == Verb::read_for_update || verb == Verb::add || found_version))
    take_read(statement.key, content, statement.initial, attempt.answered);
  if (!database::writes(verb) || (verb == Verb::erase && step.answered && !statement.clauses->matches(content))) return;
  const std::uint32_t key = key_of(statement.key);
  (verb == Verb::append ? keys_[key].list : keys_[key].is_register) = true;
  database::Item item{statement.number, attempt.op, number};
  if ((verb == Verb::add || verb == Verb::erase) && !step.answered) {
    attempt.told = std::min(attempt.told, number - 1);
    return;
  }
  if (verb == Verb::add || verb == Verb::erase)
    item = database::written({.txn = attempt.op, .step = number, .statement = statement}, content)[0];
  steps_.push_back({verb == Verb::append ? Step::Kind::append : Step::Kind::write, key, version_of(item, key), 0});
}

void TransactionWatch::completed(OpId op, RecordId id, Outcome outcome, const Value& result) {
  const std::uint32_t nth = find(op);
  if (nth == kNone) return;
  ++ended_;
  const auto* trace = result.as<database::Trace>();
  if (!trace) return;
  Attempt& attempt = attempts_[nth];
  attempt.answered = id;
  attempt.told = kNone;
  if (outcome == Outcome::ok) {
    attempt.end = Transaction::End::committed;
    commits_.push_back(nth);
  }
  if (outcome == Outcome::fail) attempt.end = Transaction::End::aborted;
  if (trace->begun) {
    promise_ = std::min(promise_.value_or(trace->promise), trace->promise);
    promised_[index_of(processes_[attempt.process].client)] = true;
  }
  attempt.first = static_cast<std::uint32_t>(steps_.size());
  std::uint32_t number = 0;
  for (const database::Trace::Step& step : trace->steps) take(step, ++number, attempt);
  attempt.last = static_cast<std::uint32_t>(steps_.size());
}

std::string_view TransactionWatch::purpose(std::uint32_t transaction) const {
  const std::size_t end = transaction + 1 < attempts_.size() ? attempts_[transaction + 1].purpose : purposes_.size();
  return std::string_view(purposes_).substr(0, end).substr(attempts_[transaction].purpose);
}

bool TransactionWatch::has_promise(std::uint32_t transaction) const {
  return promised_[index_of(processes_[attempts_[transaction].process].client)];
}

RecordId TransactionWatch::first_seen(Atom value) const {
  const auto found =
      std::partition_point(versions_.begin(), versions_.end(), [&](const Version& v) { return v.atom < value; });
  return found == versions_.end() || found->atom != value ? kNoRecord : found->first_seen;
}

/// Whether a key is a list, and which keys a scan has missed, is known only when all has been heard.
class TransactionWatch::Maker {
 public:
  Maker(const TransactionWatch& watch, View view) : watch_(watch), view_(view), ignored_(watch.keys_.size()) {}

  Made run(std::span<const HostSpec> hosts) {
    TransactionHistory& history = made_.history;
    history.atoms = watch_.atoms_;
    std::map<NodeId, std::uint32_t> random_lanes;
    for (const Process& p : watch_.processes_) {
      const std::uint32_t lane = p.lane < kFirstRandomLane ? p.lane : random_lanes[p.client]++;
      history.processes.push_back(hosts[index_of(p.client)].name + (lane == 0 ? "" : "/" + std::to_string(lane + 1)));
    }
    const std::vector<Untold> untold = untold_writes();
    choose_keys(untold);
    history.transactions.reserve(watch_.attempts_.size());
    for (const Attempt& attempt : watch_.attempts_) {
      if (attempt.invoked > view_.until) break;
      const bool in_time = attempt.answered <= view_.until;
      const bool known = in_time && attempt.end != Transaction::End::unknown;
      history.transactions.push_back({attempt.process,
                                      known ? attempt.end : Transaction::End::unknown,
                                      attempt.invoked,
                                      known ? attempt.answered : kNever,
                                      attempt.op,
                                      {}});
      steps_ = &history.transactions.back().steps;
      steps_->reserve(attempt.last - attempt.first);
      for (std::uint32_t i = attempt.first; i < attempt.last; ++i)
        if (in_time || watch_.steps_[i].kind >= Step::Kind::write) add(i);
    }
    for (const auto& [transaction, step, version] : untold) {
      if (transaction >= history.transactions.size()) break;
      steps_ = &history.transactions[transaction].steps;
      add_write(watch_.versions_[version].key, version);
    }
    return std::move(made_);
  }

 private:
  using Kind = TransactionStep::Kind;
  using Untold = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>;  ///< transaction, step, version

  std::vector<Untold> untold_writes() const {
    std::vector<bool> told(watch_.versions_.size());
    for (const Step& step : watch_.steps_)
      if (step.kind == Step::Kind::write || step.kind == Step::Kind::append) told[step.at] = true;
    std::vector<Untold> untold;
    for (std::uint32_t v = 0; v < watch_.versions_.size(); ++v) {
      const database::Item& item = watch_.versions_[v].item;
      const std::uint32_t writer = told[v] ? kNone : watch_.find(item.writer);
      if (writer != kNone && item.step > watch_.attempts_[writer].told) untold.emplace_back(writer, item.step, v);
    }
    std::sort(untold.begin(), untold.end());
    return untold;
  }

  /// What is wrong without a key is wrong with it, too.
  void choose_keys(const std::vector<Untold>& untold) {
    const auto ignore = [&](std::uint32_t key, const char* why) {
      ignored_[key] = true;
      made_.left_out = std::string(name(key)) + why;
    };
    for (const Untold& write : untold) {
      const Version& version = watch_.versions_[std::get<2>(write)];
      if (!version.leads || !watch_.keys_[version.key].list) continue;
      made_.has_doubtful_lists = true;
      if (!view_.doubtful_lists)
        ignore(version.key, " may have been overwritten by a transaction whose steps nobody knows");
    }
    for (std::uint32_t k = 0; k < watch_.keys_.size(); ++k) {
      const Key& key = watch_.keys_[k];
      if (key.list && key.is_register) ignore(k, " is used both as a list and as a single number");
      if (!key.list && key.initial != kNothing)
        made_.history.initial.emplace_hint(made_.history.initial.end(), key.name, key.initial);
    }
  }

  std::string_view name(std::uint32_t key) const { return watch_.names_.text(key + 1); }

  void add(std::uint32_t nth) {
    const Step& step = watch_.steps_[nth];
    if (step.kind == Step::Kind::read)
      add_read(step.key, std::span(watch_.items_).subspan(step.at, step.size));
    else if (step.kind != Step::Kind::scan)
      add_write(step.key, step.at);
    else if (view_.absent_rows)
      add_absent_rows(nth);
  }

  void add_read(std::uint32_t k, std::span<const Atom> items) {
    if (ignored_[k]) return;
    const Key& key = watch_.keys_[k];
    if (key.list)
      steps_->push_back({Kind::read_list, key.name, kNothing, {items.begin(), items.end()}});
    else
      steps_->push_back({Kind::read, key.name, items.empty() ? key.initial : items[0], {}});
  }

  void add_write(std::uint32_t k, std::uint32_t v) {
    const Key& key = watch_.keys_[k];
    const Version& version = watch_.versions_[v];
    if (ignored_[k] || (key.full && version.first_seen == kNoRecord)) return;
    steps_->push_back({key.list ? Kind::append : Kind::write, key.name, version.atom, {}});
  }

  void add_absent_rows(std::uint32_t nth) {
    if (returned_by_.empty()) sort_keys();
    const Step& scan = watch_.steps_[nth];
    for (std::uint32_t row = 1; row <= scan.size; ++row) returned_by_[watch_.steps_[nth + row].key] = nth;
    auto key = std::partition_point(sorted_.begin(), sorted_.end(), [&](auto k) { return name(k) < name(scan.key); });
    const auto end = std::partition_point(key, sorted_.end(), [&](auto k) { return name(k) < name(scan.at); });
    for (; key != end; ++key) {
      if (returned_by_[*key] == nth || ignored_[*key]) continue;
      if (made_.absent_rows == kMostAbsentRows) {
        made_.left_out = "the scans passed over too many rows that were written later";
        return;
      }
      ++made_.absent_rows;
      add_read(*key, {});
      steps_->back().absent_row = true;
    }
  }

  void sort_keys() {
    returned_by_.assign(watch_.keys_.size(), kNone);
    for (std::uint32_t k = 0; k < watch_.keys_.size(); ++k)
      if (watch_.keys_[k].written) sorted_.push_back(k);
    std::sort(sorted_.begin(), sorted_.end(), [&](auto a, auto b) { return name(a) < name(b); });
  }

  const TransactionWatch& watch_;
  View view_;
  Made made_;
  std::vector<bool> ignored_;                      ///< by key
  std::vector<std::uint32_t> sorted_;              ///< the keys that anybody writes
  std::vector<std::uint32_t> returned_by_;         ///< by key: the latest scan
  std::vector<TransactionStep>* steps_ = nullptr;  ///< of the transaction that is being made
};

TransactionWatch::Made TransactionWatch::history(View view, std::span<const HostSpec> hosts) const {
  return Maker(*this, view).run(hosts);
}

}  // namespace netsplit::checkers
