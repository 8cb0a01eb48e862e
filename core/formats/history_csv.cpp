#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "core/formats/csv_rows.h"
#include "core/formats/jepsen_events.h"
#include "core/formats/other_checkers.h"
#include "core/text/plain_text.h"

// A table that anyone can write; core/cli/README.md describes it. A row is a beginning or an end of an operation (process, type, f, key, value), a
// whole operation with its times (process, f, key, value, start, end), or a step of a transaction (process, transaction, f, key, value).
// Whatever it is, it becomes the events that Jepsen would have told.
namespace netsplit {
namespace {

enum class CsvColumn : std::uint8_t { process, type, f, key, value, expected, start, end, transaction };
constexpr std::size_t kCsvColumns = 9;
constexpr std::array<std::pair<std::string_view, CsvColumn>, 33> kCsvNames{{{"process", CsvColumn::process},
                                                                            {"client", CsvColumn::process},
                                                                            {"session", CsvColumn::process},
                                                                            {"thread", CsvColumn::process},
                                                                            {"worker", CsvColumn::process},
                                                                            {"type", CsvColumn::type},
                                                                            {"status", CsvColumn::type},
                                                                            {"outcome", CsvColumn::type},
                                                                            {"f", CsvColumn::f},
                                                                            {"op", CsvColumn::f},
                                                                            {"operation", CsvColumn::f},
                                                                            {"function", CsvColumn::f},
                                                                            {"key", CsvColumn::key},
                                                                            {"object", CsvColumn::key},
                                                                            {"register", CsvColumn::key},
                                                                            {"value", CsvColumn::value},
                                                                            {"expected", CsvColumn::expected},
                                                                            {"old", CsvColumn::expected},
                                                                            {"start", CsvColumn::start},
                                                                            {"starttime", CsvColumn::start},
                                                                            {"begin", CsvColumn::start},
                                                                            {"invoked", CsvColumn::start},
                                                                            {"call", CsvColumn::start},
                                                                            {"end", CsvColumn::end},
                                                                            {"endtime", CsvColumn::end},
                                                                            {"finish", CsvColumn::end},
                                                                            {"completed", CsvColumn::end},
                                                                            {"answered", CsvColumn::end},
                                                                            {"return", CsvColumn::end},
                                                                            {"transaction", CsvColumn::transaction},
                                                                            {"txn", CsvColumn::transaction},
                                                                            {"tx", CsvColumn::transaction},
                                                                            {"transactionid", CsvColumn::transaction}}};

/// "Start time (ms)" is starttime.
std::string plain_name(std::string_view heading) {
  std::string name;
  for (const char c : heading.substr(0, heading.find('('))) {
    if (c >= 'A' && c <= 'Z') name.push_back(static_cast<char>(c - 'A' + 'a'));
    if (c >= 'a' && c <= 'z') name.push_back(c);
  }
  return name;
}
std::optional<CsvColumn> csv_column(std::string_view heading) {
  if (heading.find_first_of("{}[]\":=,;") != std::string_view::npos) return std::nullopt;  // no heading, but JSON
  const std::string name = plain_name(heading);
  for (const auto& [known, column] : kCsvNames)
    if (known == name) return column;
  return std::nullopt;
}

struct CsvRow {
  std::uint32_t line = 0;
  std::array<std::string, kCsvColumns> fields;
  const std::string& at(CsvColumn column) const { return fields[static_cast<std::size_t>(column)]; }
};

/// An operation or a transaction: one row, or several that follow one another.
struct CsvDeed {
  std::span<const CsvRow> rows;
  HistoryEvent::Type ended = HistoryEvent::Type::ok;
  CsvTime start;
  std::optional<CsvTime> end;
  const std::string& process() const { return rows[0].at(CsvColumn::process); }
};

struct CsvEvent {
  std::span<const CsvRow> rows;
  HistoryEvent::Type type = HistoryEvent::Type::invoke;
  std::string process;
};

std::optional<HistoryEvent::Type> csv_type(std::string_view word) {
  using Type = HistoryEvent::Type;
  static constexpr std::array<std::pair<std::string_view, Type>, 17> kWords{{{"invoke", Type::invoke},
                                                                             {"call", Type::invoke},
                                                                             {"begin", Type::invoke},
                                                                             {"start", Type::invoke},
                                                                             {"ok", Type::ok},
                                                                             {"return", Type::ok},
                                                                             {"end", Type::ok},
                                                                             {"success", Type::ok},
                                                                             {"committed", Type::ok},
                                                                             {"true", Type::ok},
                                                                             {"fail", Type::fail},
                                                                             {"failed", Type::fail},
                                                                             {"aborted", Type::fail},
                                                                             {"false", Type::fail},
                                                                             {"info", Type::info},
                                                                             {"unknown", Type::info},
                                                                             {"timeout", Type::info}}};
  const std::string name = word.starts_with(':') ? std::string() : plain_name(word);
  for (const auto& [known, type] : kWords)
    if (known == name) return type;
  return std::nullopt;
}

bool swaps_csv(std::string_view f) { return f == "cas" || f.starts_with("compare"); }

/// Tells them one after another.
class CsvEvents final : public JepsenEvents {
 public:
  explicit CsvEvents(std::span<const CsvEvent> events) : events_(events) {}

  bool next(JepsenEvent& event) override {
    if (events_.empty()) return false;
    const CsvEvent& told = events_.front();
    events_ = events_.subspan(1);
    const CsvRow& row = told.rows[0];
    event = {};
    event.line = row.line;
    event.process = told.process;
    event.type = told.type;
    readers_.clear();
    if (row.at(CsvColumn::transaction).empty()) {
      event.function = row.at(CsvColumn::f);
      key_ = cell(row.at(CsvColumn::key), row.line);
      value_ = value_of(row);
      if (!key_.is(Edn::Kind::nil)) event.key = &key_;
    } else {
      event.function = "txn";
      value_ = list(row.line);
      for (const CsvRow& step : told.rows) value_.items.push_back(step_of(step));
    }
    if (!value_.is(Edn::Kind::nil)) event.value = &value_;
    return true;
  }

 private:
  static Edn list(std::uint32_t line) {
    Edn made;
    made.kind = Edn::Kind::vector;
    made.line = line;
    return made;
  }
  /// A list in brackets is one; all else is a text as it stands there.
  Edn cell(const std::string& text, std::uint32_t line) {
    Edn made;
    made.line = line;
    if (text.empty() || text == "nil" || text == "null" || text == "NULL") return made;
    if (text[0] == '[' || text[0] == '{' || text[0] == '#')
      if (auto read = readers_.emplace_back(text).next(); read && !readers_.back().error()) return std::move(*read);
    made.kind = Edn::Kind::string;
    made.text = text;
    return made;
  }
  /// Of a compare-and-set the old value and the new one: "1 2" in one field, or in two.
  Edn value_of(const CsvRow& row) {
    const std::string& value = row.at(CsvColumn::value);
    if (!swaps_csv(row.at(CsvColumn::f)) || value.starts_with('[')) return cell(value, row.line);
    Edn both = list(row.line);
    const std::string& expected = row.at(CsvColumn::expected);
    const auto gap = value.find(' ');
    Edn part;
    part.kind = Edn::Kind::string;
    if (!expected.empty() || gap == std::string::npos) {
      both.items.push_back(cell(expected, row.line));
      both.items.push_back(cell(value, row.line));
    } else {
      for (const std::string_view text :
           {std::string_view(value).substr(0, gap), std::string_view(value).substr(gap + 1)}) {
        part.text = text;
        both.items.push_back(part);
      }
    }
    return both;
  }
  Edn step_of(const CsvRow& row) {
    Edn step = list(row.line);
    Edn f;
    f.kind = Edn::Kind::keyword;
    f.text = row.at(CsvColumn::f);
    step.items.push_back(f);
    step.items.push_back(cell(row.at(CsvColumn::key), row.line));
    step.items.push_back(cell(row.at(CsvColumn::value), row.line));
    return step;
  }

  std::span<const CsvEvent> events_;
  std::deque<EdnReader> readers_;  ///< of the lists in the event told last
  Edn key_, value_;
};

/// Puts what has a beginning and an end into the order of the times.
class CsvOrder {
 public:
  explicit CsvOrder(std::span<const CsvDeed> deeds) : deeds_(deeds), lanes_(deeds.size()) {
    for (std::uint32_t d = 0; d < deeds.size(); ++d) {
      ticks_.push_back({deeds[d].start, d, false});
      if (deeds[d].end) ticks_.push_back({*deeds[d].end, d, true});
    }
    std::sort(ticks_.begin(), ticks_.end());
  }

  /// A process does one thing after another, even if one ends at the very time at which the next begins. What several
  /// processes did so at one time is told process by process, and `open` says that this was a choice.
  std::vector<CsvEvent> events() {
    for (std::size_t from = 0, to = 0; from < ticks_.size(); from = to) {
      while (to < ticks_.size() && ticks_[to].at == ticks_[from].at) ++to;
      tell(std::span(ticks_).subspan(from, to - from));
    }
    return std::move(events_);
  }
  bool open() const { return open_; }

  /// The same calls with nothing in order but what the times say.
  std::vector<checkers::Call> by_time_alone(std::span<const checkers::Call> calls) const {
    std::vector<Tick> ticks = ticks_;
    std::stable_sort(ticks.begin(), ticks.end(),
                     [](const Tick& a, const Tick& b) { return std::tie(a.at, a.ends) < std::tie(b.at, b.ends); });
    std::map<std::uint64_t, std::pair<checkers::Moment, checkers::Moment>> moments;  // by line
    for (std::size_t i = 0; i < ticks.size(); ++i) {
      auto& [invoked, answered] = moments[deeds_[ticks[i].deed].rows[0].line];
      (ticks[i].ends ? answered : invoked) = i + 1;
    }
    std::vector<checkers::Call> out(calls.begin(), calls.end());
    for (checkers::Call& call : out) {
      const auto& [invoked, answered] = moments[call.origin];
      call.invoked = invoked;
      if (call.known()) call.answered = answered;
    }
    std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.invoked < b.invoked; });
    return out;
  }

 private:
  struct Tick {
    CsvTime at;
    std::uint32_t deed = 0;
    bool ends = false;
    auto operator<=>(const Tick&) const = default;
  };

  void tell(std::span<const Tick> now) {
    std::map<std::string_view, int> count;
    for (const Tick& tick : now)
      if (!tick.ends || deeds_[tick.deed].start < tick.at) ++count[deeds_[tick.deed].process()];
    const auto busy = [&](const Tick& tick) { return count[deeds_[tick.deed].process()] > 1; };
    for (const Tick& tick : now)
      if (!busy(tick) && !tick.ends) begin(tick.deed);
    bool one = false;
    for (auto& [process, times] : count) {
      if (times < 2) continue;
      open_ |= std::exchange(one, true);
      for (const bool over : {true, false})  // what it was at, and then what it began
        for (const Tick& tick : now)
          if (deeds_[tick.deed].process() == process && over == (deeds_[tick.deed].start < tick.at))
            tick.ends ? end(tick.deed) : begin(tick.deed);
    }
    for (const Tick& tick : now)
      if (!busy(tick) && tick.ends) end(tick.deed);
  }

  /// A process that does two things at once counts as two.
  void begin(std::uint32_t deed) {
    const CsvDeed& d = deeds_[deed];
    auto& taken = taken_[d.process()];
    lanes_[deed] = static_cast<std::uint32_t>(std::find(taken.begin(), taken.end(), false) - taken.begin());
    if (lanes_[deed] == taken.size()) taken.push_back(false);
    tell(deed, HistoryEvent::Type::invoke);
    const bool will_end = d.end && d.ended != HistoryEvent::Type::info;
    taken[lanes_[deed]] = will_end;
    if (!will_end) tell(deed, d.ended == HistoryEvent::Type::fail ? d.ended : HistoryEvent::Type::info);
  }
  void end(std::uint32_t deed) {
    if (deeds_[deed].ended == HistoryEvent::Type::info) return;
    tell(deed, deeds_[deed].ended);
    taken_[deeds_[deed].process()][lanes_[deed]] = false;
  }
  void tell(std::uint32_t deed, HistoryEvent::Type type) {
    const std::uint32_t lane = lanes_[deed];
    const std::string& process = deeds_[deed].process();
    events_.push_back({deeds_[deed].rows, type, lane == 0 ? process : fmt::format("{} ({})", process, lane + 1)});
  }

  std::span<const CsvDeed> deeds_;
  std::vector<Tick> ticks_;
  std::vector<std::uint32_t> lanes_;  ///< by deed
  std::map<std::string_view, std::vector<bool>> taken_;
  std::vector<CsvEvent> events_;
  bool open_ = false;
};

class CsvHistory {
 public:
  explicit CsvHistory(std::string_view text) : table_(text) {}

  Expected<ReadHistory> read() {
    if (auto error = read_rows()) return *error;
    if (has(CsvColumn::start) || has(CsvColumn::transaction)) {
      if (auto error = find_deeds()) return *error;
    } else if (auto error = find_events()) {
      return *error;
    }
    std::optional<CsvOrder> order;
    if (has(CsvColumn::start)) events_ = order.emplace(deeds_).events();
    // Where the times leave open in which order transactions were, their order is none.
    if (has(CsvColumn::transaction) && (!order || order->open())) only_answers();
    auto read = read_jepsen(CsvEvents(events_), CsvEvents(events_), "a table (CSV)");
    auto* history = std::get_if<ReadHistory>(&read);
    if (const auto* calls = history ? std::get_if<checkers::History>(&history->history) : nullptr;
        calls && order && order->open())
      history->by_time_alone = order->by_time_alone(calls->calls);
    return read;
  }

 private:
  bool has(CsvColumn column) const { return std::find(columns_.begin(), columns_.end(), column) != columns_.end(); }

  /// Which columns there are; without headings those of an event.
  std::optional<InputError> take_headings(const std::vector<std::string>& headings) {
    for (const std::string& heading : headings) {
      const auto column = csv_column(heading);
      columns_.push_back(column && !has(*column) ? column : std::nullopt);
    }
    if (has(CsvColumn::f) &&
        (has(CsvColumn::start) || (has(CsvColumn::process) && (has(CsvColumn::type) || has(CsvColumn::transaction)))))
      return std::nullopt;
    std::string meant;
    for (std::size_t i = 0; i < headings.size() && meant.empty(); ++i)
      if (!columns_[i])
        meant = did_you_mean(
            plain_name(headings[i]),
            std::array<std::string_view, 8>{"process", "type", "f", "key", "value", "start", "end", "transaction"});
    return at_line(table_.line(),
                   fmt::format("found the columns {}, expected process, type, f, key and value, or process, f, key, "
                               "value, start and end{}",
                               one_line(fmt::format("{}", fmt::join(headings, ", ")), 120), meant));
  }

  std::optional<InputError> read_rows() {
    std::vector<std::string> fields;
    while (table_.next(fields)) {
      if (columns_.empty()) {
        const bool without_headings =
            fields.size() > 2 && !csv_column(fields[0]) && csv_type(fields[1]) == HistoryEvent::Type::invoke;
        if (without_headings)
          columns_ = {CsvColumn::process, CsvColumn::type, CsvColumn::f, CsvColumn::key, CsvColumn::value};
        if (!without_headings) {
          if (auto error = take_headings(fields)) return error;
          continue;
        }
      }
      CsvRow& row = rows_.emplace_back();
      row.line = table_.line();
      for (std::size_t i = 0; i < fields.size(); ++i) {
        if (i >= columns_.size() && !fields[i].empty())
          return at_line(
              row.line,
              fmt::format("found {} fields, expected {} as in the first row: a field with a \"{}\" in it stands in "
                          "quotation marks",
                          fields.size(), columns_.size(), table_.separator()));
        if (i < columns_.size() && columns_[i])
          row.fields[static_cast<std::size_t>(*columns_[i])] = std::move(fields[i]);
      }
      // Whoever doesn't say who did it may mean that each was somebody else.
      std::string& process = row.fields[static_cast<std::size_t>(CsvColumn::process)];
      if (process.empty() && has(CsvColumn::start)) process = fmt::format("in line {}", row.line);
    }
    return table_.error();
  }

  std::optional<InputError> find_events() {
    for (const CsvRow& row : rows_) {
      const std::string& word = row.at(CsvColumn::type);
      const auto type = csv_type(word);
      if (!type)
        return at_line(
            row.line, fmt::format("found the type {}, expected invoke, ok, fail or info{}", in_quotes(word),
                                  did_you_mean(word, std::array<std::string_view, 4>{"invoke", "ok", "fail", "info"})));
      events_.push_back({std::span(&row, 1), *type, row.at(CsvColumn::process)});
    }
    return std::nullopt;
  }

  std::optional<InputError> find_deeds() {
    std::set<std::pair<std::string_view, std::string_view>> seen;  // processes and their transactions
    for (std::size_t from = 0, to = 0; from < rows_.size(); from = to) {
      const std::string& transaction = rows_[from].at(CsvColumn::transaction);
      const std::string& process = rows_[from].at(CsvColumn::process);
      for (++to; to < rows_.size() && !transaction.empty() && rows_[to].at(CsvColumn::transaction) == transaction &&
                 rows_[to].at(CsvColumn::process) == process;)
        ++to;
      if (!transaction.empty() && !seen.insert({process, transaction}).second)
        return at_line(
            rows_[from].line,
            fmt::format("found the transaction {} again, expected its rows one after another", in_quotes(transaction)));
      if (auto error = add_deed(std::span(rows_).subspan(from, to - from))) return error;
    }
    return std::nullopt;
  }

  std::optional<InputError> add_deed(std::span<const CsvRow> rows) {
    CsvDeed deed{rows, HistoryEvent::Type::ok, {}, {}};
    for (const CsvRow& row : rows) {
      const std::string& word = row.at(CsvColumn::type);
      if (word.empty()) continue;
      const auto type = csv_type(word);
      if (!type || *type == HistoryEvent::Type::invoke)
        return at_line(row.line, fmt::format("found the outcome {}, expected ok, fail or info", in_quotes(word)));
      if (*type != HistoryEvent::Type::ok) deed.ended = *type;
    }
    if (has(CsvColumn::start)) {
      const auto start = time_in(rows.front(), CsvColumn::start);
      if (!start) return wrong_time(rows.front(), CsvColumn::start);
      deed.start = *start;
      if (!rows.back().at(CsvColumn::end).empty()) {
        deed.end = time_in(rows.back(), CsvColumn::end);
        if (!deed.end) return wrong_time(rows.back(), CsvColumn::end);
        if (*deed.end < deed.start)
          return at_line(rows.back().line, "found an operation that ends before it starts, expected it after");
      }
    }
    deeds_.push_back(deed);
    return std::nullopt;
  }
  static std::optional<CsvTime> time_in(const CsvRow& row, CsvColumn column) { return csv_time(row.at(column)); }
  static InputError wrong_time(const CsvRow& row, CsvColumn column) {
    return at_line(row.line,
                   fmt::format("found {} as the {} of an operation, expected a number such as 12.5 or a time such as "
                               "10:46:01.123; spreadsheets show long numbers cut, unless their column is text",
                               in_quotes(row.at(column)), column == CsvColumn::start ? "start" : "end"));
  }
  void only_answers() {
    events_.clear();
    for (const CsvDeed& deed : deeds_) events_.push_back({deed.rows, deed.ended, deed.process()});
  }

  CsvRows table_;
  std::vector<std::optional<CsvColumn>> columns_;
  std::vector<CsvRow> rows_;
  std::vector<CsvDeed> deeds_;
  std::vector<CsvEvent> events_;
};

}  // namespace

bool is_history_csv(std::string_view text) {
  CsvRows rows(text.substr(0, 4096));
  std::vector<std::string> fields;
  if (!rows.next(fields) || fields.size() < 3) return false;
  return std::count_if(fields.begin(), fields.end(), csv_column) > 1 ||
         csv_type(fields[1]) == HistoryEvent::Type::invoke;
}

Expected<ReadHistory> read_history_csv(std::string_view text) { return CsvHistory(text).read(); }

}  // namespace netsplit
