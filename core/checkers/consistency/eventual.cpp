#include "core/checkers/consistency/eventual.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <map>
#include <optional>
#include <set>

#include "core/checkers/consistency/reads_from.h"
#include "core/checkers/history/list_text.h"

namespace netsplit::checkers {
namespace {

class EventualCheck {
 public:
  EventualCheck(const History& history, std::span<const Call> failed, Budget budget)
      : history_(history), budget_(budget) {
    for (const Call& call : failed) note_attempt(attempts_[{call.object, call.process}], call);
  }

  LevelResult run(bool of_sets) {
    result_.answer = Answer::holds;
    for (const ObjectCalls& object : by_object(history_.calls)) {
      const LastReads last = last_reads(object.calls);
      if (last.final.empty())
        leave_open(fmt::format("no process reads {} after the last add", name_of_object(object.object)));
      else
        check_reads(object.calls, last.final, of_sets);
      if (result_.answer == Answer::holds) check_unfinished(object.calls, last, of_sets);
      if (result_.answer != Answer::broken) of_sets ? check_elements(object.calls) : check_range(object.calls);
      if (result_.answer == Answer::broken) break;
    }
    name_unjudged();
    return result_;
  }

  LevelResult run_without_final_reads(bool of_sets) {
    result_.answer = Answer::holds;
    for (const ObjectCalls& object : by_object(history_.calls))
      of_sets ? check_elements(object.calls) : check_range(object.calls);
    return result_;
  }

 private:
  std::string_view text(Atom atom) const { return history_.atoms.text(atom); }
  std::optional<std::int64_t> number(Atom atom) const {
    const std::string_view digits = text(atom);
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return error == std::errc{} && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
  }
  void leave_open(std::string why) {
    if (result_.answer != Answer::holds) return;
    result_.answer = Answer::unknown;
    result_.why = {std::move(why)};
  }
  void refute(const Call& read, std::string_view why, std::string_view which = "the last") {
    result_.answer = Answer::broken;
    result_.why = {fmt::format("{} read of {} {}", which, name_of_process(history_, read.process), why)};
    result_.calls = {read};
  }

  std::string_view name_of_object(Atom object) const { return object == kNothing ? "it" : text(object); }

  /// When a process last invoked something that has no result.
  struct Attempts {
    Moment any = 0;
    Moment read = 0;
  };
  static void note_attempt(Attempts& attempts, const Call& call) {
    attempts.any = std::max(attempts.any, call.invoked);
    if (call.verb == Verb::read) attempts.read = std::max(attempts.read, call.invoked);
  }

  struct LastReads {
    std::vector<Call> final;
    std::vector<Call> superseded;             ///< after the last add, but their process tried something later
    std::optional<std::uint32_t> unanswered;  ///< a process that tried to read after the last add, and never succeeded
  };

  LastReads last_reads(std::span<const Call> calls) {
    const Atom object = calls[0].object;
    Moment quiet_from = 0;
    std::map<std::uint32_t, const Call*> last;  // by process: its last read with an answer
    for (const Call& call : calls) {
      if (call.verb == Verb::add) quiet_from = std::max(quiet_from, call.known() ? call.answered : call.invoked);
      if (!call.known())
        note_attempt(attempts_[{object, call.process}], call);
      else if (call.verb == Verb::read)
        last[call.process] = &call;
    }
    for (auto at = attempts_.lower_bound({object, 0}); at != attempts_.end() && at->first.first == object; ++at)
      if (at->second.read != 0) last.try_emplace(at->first.second, nullptr);
    LastReads reads;
    for (const auto& [process, read] : last) {
      const auto found = attempts_.find({object, process});
      const Attempts attempts = found == attempts_.end() ? Attempts{} : found->second;
      if (read && read->invoked > quiet_from)
        (attempts.any < read->invoked ? reads.final : reads.superseded).push_back(*read);
      else if (attempts.read > quiet_from)
        reads.unanswered = reads.unanswered.value_or(process);
      else
        unjudged_.insert(process);
    }
    return reads;
  }

  void check_reads(std::span<const Call> calls, std::span<const Call> reads, bool of_sets) {
    of_sets ? check_set(calls, reads) : check_counter(calls, reads);
  }

  /// A process whose final read has no answer may have caught up since its last answer, or not.
  void check_unfinished(std::span<const Call> calls, const LastReads& last, bool of_sets) {
    if (last.unanswered)
      return leave_open(fmt::format("the final read of {} has no answer, so it is not known whether it caught up",
                                    name_of_process(history_, *last.unanswered)));
    if (last.superseded.empty()) return;
    check_reads(calls, last.superseded, of_sets);
    if (result_.answer != Answer::broken) return;
    result_.answer = Answer::unknown;
    result_.why[0] += ", and what it tried afterwards has no result";
    result_.calls.clear();
  }

  void name_unjudged() {
    if (result_.answer != Answer::holds || unjudged_.empty()) return;
    const std::size_t others = unjudged_.size() - 1;
    result_.why.push_back(fmt::format("not judged: {}{} did not read again after the last add",
                                      name_of_process(history_, *unjudged_.begin()),
                                      others == 0 ? "" : fmt::format(" and {} more", others)));
  }

  /// What the counter may hold in the end, ascending. Nothing, with the reason in the result, when that is not known.
  std::optional<std::vector<std::int64_t>> possible_sums(std::span<const Call> calls) {
    std::vector<std::int64_t> sums{0};
    // Acknowledged adds come first, while there is only one sum to change.
    for (const bool acknowledged : {true, false})
      for (const Call& call : calls) {
        if (call.verb != Verb::add || call.known() != acknowledged) continue;
        const auto amount = number(call.value);
        std::vector<std::int64_t> added = sums;
        const auto overflows = [&](std::int64_t& sum) { return __builtin_add_overflow(sum, *amount, &sum); };
        if (!amount || std::any_of(added.begin(), added.end(), overflows)) {
          leave_open(fmt::format("{} is no amount that a 64-bit counter can add", text(call.value)));
          return std::nullopt;
        }
        result_.explored += sums.size();
        if (result_.explored > budget_.steps || sums.size() > budget_.bytes / (4 * sizeof(std::int64_t))) {
          leave_open("the budget did not suffice for the sums of the adds without an answer");
          return std::nullopt;
        }
        if (acknowledged) sums.clear();
        std::vector<std::int64_t> merged;
        std::set_union(sums.begin(), sums.end(), added.begin(), added.end(), std::back_inserter(merged));
        sums = std::move(merged);
      }
    return sums;
  }

  /// Any read may lag behind, but none can be beyond what all adds together could make.
  void check_range(std::span<const Call> calls) {
    std::int64_t least = 0;
    std::int64_t most = 0;
    for (const Call& call : calls) {
      if (call.verb != Verb::add) continue;
      const auto amount = number(call.value);
      std::int64_t& bound = amount && *amount < 0 ? least : most;
      if (!amount || __builtin_add_overflow(bound, *amount, &bound)) return;  // possible_sums says why
    }
    for (const Call& read : calls) {
      if (read.verb != Verb::read || !read.known() || read.result == kNothing) continue;
      if (const auto value = number(read.result); !value || *value < least || *value > most)
        return refute(read, fmt::format("is {}, but the adds can only make {} to {}", text(read.result), least, most),
                      "a");
    }
  }

  /// Any read may lag behind, but none can have an element before somebody adds it.
  void check_elements(std::span<const Call> calls) {
    std::map<std::string, Moment, std::less<>> added;  // the first invocation
    for (const Call& call : calls)
      if (call.verb == Verb::add) added.try_emplace(std::string(text(call.value)), call.invoked);
    for (const Call& read : calls) {
      if (read.verb != Verb::read || !read.known() || read.result == kNothing) continue;
      if (!is_list(text(read.result))) return refute(read, "is no set", "a");
      for (const std::string& element : items_of(text(read.result)))
        if (const auto add = added.find(element); add == added.end() || add->second > read.answered)
          return refute(read, fmt::format("has {}, which nobody had added", element), "a");
    }
  }

  void check_counter(std::span<const Call> calls, std::span<const Call> reads) {
    const auto sums = possible_sums(calls);
    if (!sums) return;
    for (const Call& read : reads) {
      const auto value = number(read.result);
      if (value && std::binary_search(sums->begin(), sums->end(), *value)) continue;
      return refute(read, sums->size() == 1
                              ? fmt::format("is {}, but the adds sum to {}", text(read.result), sums->front())
                              : fmt::format("is {}, which is none of the possible sums of the adds (from {} to {})",
                                            text(read.result), sums->front(), sums->back()));
    }
  }

  void check_set(std::span<const Call> calls, std::span<const Call> reads) {
    std::set<std::string, std::less<>> acknowledged;
    for (const Call& call : calls) {
      if (call.verb == Verb::remove)
        return leave_open("eventual is judged only for sets from which nothing is removed");
      if (call.verb == Verb::add && call.known()) acknowledged.emplace(text(call.value));
    }
    for (const Call& read : reads) {
      std::vector<std::string> elements = items_of(text(read.result));
      std::sort(elements.begin(), elements.end());
      result_.explored += elements.size();
      for (const std::string& element : acknowledged)
        if (!std::binary_search(elements.begin(), elements.end(), element))
          return refute(read, fmt::format("lacks {}, whose add was acknowledged", element));
    }
  }

  const History& history_;
  Budget budget_;
  std::map<std::pair<Atom, std::uint32_t>, Attempts> attempts_;  ///< by object and process
  std::set<std::uint32_t> unjudged_;                             ///< processes that read, but not after the last add
  LevelResult result_;
};

}  // namespace

bool has_eventual_level(const ModelEntry& model) { return model.knows(Verb::add); }

LevelResult check_eventual(const History& history, const ModelEntry& model, std::span<const Call> failed,
                           Budget budget) {
  if (has_eventual_level(model)) return EventualCheck(history, failed, budget).run(model.reads == Reads::list);
  return {.why = {fmt::format("eventual is judged for counters and sets only, not for the model {}", model.name)}};
}

LevelResult check_nothing_invented(const History& history, const ModelEntry& model) {
  return EventualCheck(history, {}, {}).run_without_final_reads(model.name == "set");
}

}  // namespace netsplit::checkers
