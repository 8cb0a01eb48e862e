#include "core/promql/completion.h"

#include <algorithm>
#include <set>

#include "core/base/ascii.h"
#include "core/promql/format.h"
#include "core/promql/functions.h"

namespace netsplit::promql {
namespace {

/// What the text before a place says about it.
struct TypingContext {
  struct Bracket {
    char mark = 0;
    std::string_view after;  ///< The word before it: a metric, a function or a keyword.
  };
  std::vector<Bracket> open;
  std::string_view word;                              ///< The last one; within braces, a label.
  std::size_t string_begin = std::string_view::npos;  ///< If the place is in a string.
  char quote = 0;
  bool in_comment = false;
  bool after_operand = false;
  char last = 0;  ///< The last character outside words and strings that is no space.
};

bool continues_word(char c) { return is_name_character(c) || c == ':'; }

bool takes_labels(std::string_view word) {
  return word == "by" || word == "without" || word == "on" || word == "ignoring" || word.starts_with("group_");
}

bool awaits_operand(std::string_view word) {
  return word == "and" || word == "or" || word == "unless" || word == "bool" || word == "atan2" || takes_labels(word);
}

TypingContext context_after(std::string_view text) {
  TypingContext context;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t begin = at;
    const char c = text[at++];
    if (continues_word(c)) {
      while (at < text.size() && continues_word(text[at])) ++at;
      context.word = text.substr(begin, at - begin);
      context.after_operand = !awaits_operand(context.word);
      context.last = 0;
    } else if (c == '"' || c == '\'' || c == '`') {
      while (at < text.size() && text[at] != c) at += text[at] == '\\' && c != '`' ? 2u : 1u;
      if (at++ >= text.size()) {
        context.string_begin = begin + 1;
        context.quote = c;
      }
      context.after_operand = true;
    } else if (c == '#') {
      at = std::min(text.find('\n', at), text.size());
      context.in_comment = at == text.size();
    } else if (static_cast<unsigned char>(c) > ' ') {
      context.after_operand = false;
      if (c == '(' || c == '{' || c == '[') context.open.push_back({c, context.last == 0 ? context.word : ""});
      if ((c == ')' || c == '}' || c == ']') && !context.open.empty()) {
        const std::string_view keyword = context.open.back().after;
        context.after_operand = !takes_labels(keyword) || keyword == "by" || keyword == "without";
        context.open.pop_back();
      }
      context.last = c;
    }
  }
  return context;
}

/// The names of the labels, or the values of one, among the series of a metric; among all series if `metric` is empty.
std::set<std::string> labels_in_use(const Storage& storage, std::string_view metric, std::string_view values_of) {
  std::set<std::string_view> found;
  for (SeriesId id = 0; id < storage.series_count(); ++id) {
    const Labels& labels = storage.labels(id);
    if (!metric.empty() && labels.name() != metric) continue;
    for (const LabelPair& pair : labels)
      if (values_of.empty() ? pair.name != kNameLabel : pair.name == values_of)
        found.insert(values_of.empty() ? pair.name : pair.value);
  }
  return {found.begin(), found.end()};
}

using Candidates = std::vector<Completions::Item>;

Candidates operands(const Storage& storage) {
  Candidates all;
  for (const std::string& metric : storage.label_values(kNameLabel))
    all.push_back({is_plain_name(metric, true) ? metric : "{" + go_quoted(metric) + "}", "metric"});
  for (int op = 0; op <= static_cast<int>(AggregateOp::count_values); ++op)
    all.push_back({std::string(name_of(static_cast<AggregateOp>(op))), "aggregation"});
  for (const bool common : {true, false})
    for (const Function& function : all_functions()) {
      const std::string_view name = function.name;
      if (function.feature.empty() && common == (name == "rate" || name == "increase" || name == "histogram_quantile"))
        all.push_back({std::string(name), "function"});
    }
  for (const char* keyword : {"on", "ignoring", "group_left", "group_right", "bool"})
    all.push_back({keyword, "keyword"});
  return all;
}

Candidates candidates_in(const TypingContext& context, const Storage& storage) {
  const TypingContext::Bracket inner = context.open.empty() ? TypingContext::Bracket{} : context.open.back();
  const std::string_view metric = inner.mark == '{' && !awaits_operand(inner.after) ? inner.after : "";
  const bool wants_value = inner.mark == '{' && (context.last == '=' || context.last == '~');
  Candidates all;
  if (context.in_comment || (context.quote != 0 && !wants_value)) return all;
  if (inner.mark == '{' && context.after_operand && context.quote == 0) return all;
  if (wants_value) {
    for (const std::string& value : labels_in_use(storage, metric, context.word)) {
      const std::string quoted = go_quoted(value);
      all.push_back({context.quote == 0 ? quoted : quoted.substr(1, quoted.size() - 2), "value"});
    }
  } else if (inner.mark == '{' || (inner.mark == '(' && takes_labels(inner.after))) {
    for (const std::string& name : labels_in_use(storage, metric, {}))
      all.push_back({is_plain_name(name) ? name : go_quoted(name), "label"});
  } else if (inner.mark == '[' || (context.word == "offset" && context.last == 0)) {
    for (const char* duration : {"1m", "5m", "30s", "10s", "15m", "1h"}) all.push_back({duration, "duration"});
  } else if (context.after_operand) {
    for (const char* keyword : {"by", "without", "and", "or", "unless", "offset"}) all.push_back({keyword, "keyword"});
  } else {
    all = operands(storage);
  }
  return all;
}

}  // namespace

Completions complete(std::string_view query, std::size_t cursor, const Storage& storage, std::size_t most) {
  cursor = std::min(cursor, query.size());
  Completions result{.begin = cursor, .end = cursor, .items = {}};
  TypingContext context = context_after(query.substr(0, cursor));
  if (context.quote != 0) {
    result.begin = context.string_begin;
    if (const std::size_t bar = query.substr(0, cursor).rfind('|');
        context.last == '~' && bar != std::string_view::npos)
      result.begin = std::max(result.begin, bar + 1);
    while (result.end < query.size() && (continues_word(query[result.end]) || query[result.end] == '-')) ++result.end;
  } else {
    const bool in_range = !context.open.empty() && context.open.back().mark == '[';
    const auto in_word = [&](char c) { return in_range ? is_name_character(c) : continues_word(c); };
    while (result.begin > 0 && in_word(query[result.begin - 1])) --result.begin;
    while (result.end < query.size() && in_word(query[result.end])) ++result.end;
    context = context_after(query.substr(0, result.begin));
  }
  const std::string typed = lower_case(query.substr(result.begin, cursor - result.begin));
  const Candidates all = candidates_in(context, storage);
  // First what equals the typed text, then what begins with it, then what has it further in.
  for (const int rank : {0, 1, 2})
    for (const Completions::Item& item : all) {
      const std::size_t at = lower_case(item.text).find(typed);
      if (at == std::string::npos || result.items.size() >= most) continue;
      if (at > 0 && (typed.size() < 2 || is_digit(typed[0]))) continue;
      if (rank == (at > 0 ? 2 : static_cast<int>(item.text.size() > typed.size()))) result.items.push_back(item);
    }
  return result;
}

}  // namespace netsplit::promql
