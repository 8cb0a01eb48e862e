#include "core/promql/parser.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "core/base/ascii.h"
#include "core/promql/credentials.h"
#include "core/promql/durations.h"
#include "core/promql/format.h"
#include "core/promql/functions.h"
#include "core/promql/scanner.h"
#include "core/promql/type_check.h"
#include "core/text/credentials.h"
#include "core/text/plain_text.h"

namespace netsplit::promql {
namespace {

std::optional<AggregateOp> aggregate_named(std::string_view name) {
  for (int i = 0; i <= static_cast<int>(AggregateOp::count_values); ++i)
    if (name_of(static_cast<AggregateOp>(i)) == name) return static_cast<AggregateOp>(i);
  return {};
}

std::string similar_function(std::string_view name) {
  std::vector<std::string_view> names;
  for (const Function& function : all_functions())
    if (function.feature.empty()) names.push_back(function.name);
  for (int i = 0; i <= static_cast<int>(AggregateOp::count_values); ++i)
    names.push_back(name_of(static_cast<AggregateOp>(i)));
  return did_you_mean(name, names);
}

/// Recursive descent, with precedence climbing for binary operators.
class QueryParser {
 public:
  explicit QueryParser(std::string_view text) : in_(text) {}

  Expr whole() {
    Expr root = expression(0);
    if (!in_.at_end()) expected_operator("the end");
    return root;
  }

  /// The first use of an experimental feature. Such syntax is read to its end, so that it hides no other error.
  const std::optional<QueryError>& experimental() const { return experimental_; }

 private:
  using Target = DurationFormula::Target;

  void note_experimental(std::uint32_t begin, std::string_view what, std::string_view feature) {
    if (experimental_) return;
    experimental_ = {
        .message = fmt::format("{} is experimental in Prometheus ({}) and is not supported", what, feature),
        .place = in_.since(begin),
        .feature = std::string(feature)};
  }

  [[noreturn]] void expected_operator(std::string_view otherwise) {
    const std::string word = lower_case(in_.peek_name(true));
    std::string_view advice;
    if (in_.peek() == '=') advice = "; a comparison is \"==\"";
    if (word == "by" || word == "without") advice = "; only an aggregation such as sum() takes it";
    in_.expected(fmt::format("an operator or {}{}", otherwise, advice));
  }

  std::optional<BinaryOp> accept_operator(int lowest) {
    std::optional<BinaryOp> longest;
    Scanner after = in_;
    for (int i = 0; i <= static_cast<int>(BinaryOp::set_unless); ++i) {
      const std::string_view name = name_of(static_cast<BinaryOp>(i));
      if (longest && name.size() <= name_of(*longest).size()) continue;
      in_.start();
      Scanner ahead = in_;
      if (!(is_name_character(name[0]) ? ahead.accept_keyword(name) : ahead.accept(name))) continue;
      longest = static_cast<BinaryOp>(i);
      after = ahead;
    }
    if (!longest || precedence_of(*longest) < lowest) return {};
    in_ = after;
    return longest;
  }

  /// Makes `expr` the first argument of a new node, which takes its place.
  static void wrap(Expr& expr, Expr::Kind kind) {
    Expr parent{.kind = kind};
    parent.args.push_back(std::move(expr));
    expr = std::move(parent);
  }

  void finish(Expr& expr, std::uint32_t begin) {
    expr.place = in_.since(begin);
    check_node(expr);
  }

  Expr expression(int lowest) {
    const std::uint32_t begin = in_.start();
    if (++depth_ > kMaxNesting)
      fail({begin, begin}, fmt::format("this expression is nested more than {} deep", kMaxNesting));
    Expr expr = signed_operand();
    while (const std::optional<BinaryOp> op = accept_operator(lowest)) {
      wrap(expr, Expr::Kind::binary);
      expr.op = *op;
      binary_modifiers(expr);
      expr.args.push_back(expression(precedence_of(*op) + (*op == BinaryOp::power ? 0 : 1)));
      finish(expr, begin);
    }
    --depth_;
    return expr;
  }

  void binary_modifiers(Expr& expr) {
    expr.returns_bool = in_.accept_keyword("bool");
    expr.keeps_listed = in_.accept_keyword("on");
    if (expr.keeps_listed || in_.accept_keyword("ignoring")) {
      expr.listed = label_list();
      if (in_.accept_keyword("group_left"))
        expr.cardinality = Cardinality::many_to_one;
      else if (in_.accept_keyword("group_right"))
        expr.cardinality = Cardinality::one_to_many;
      if (expr.cardinality != Cardinality::one_to_one && in_.peek() == '(') expr.included = label_list();
    }
    while (true) {
      const std::uint32_t begin = in_.start();
      Scanner ahead = in_;
      const std::string word = lower_case(ahead.take_name(true));
      if ((word != "fill" && word != "fill_left" && word != "fill_right") || !ahead.accept("(")) return;
      in_ = ahead;
      signed_number();
      in_.expect(")");
      note_experimental(begin, word + "()", "promql-binop-fill-modifiers");
    }
  }

  double signed_number() {
    const bool negative = !in_.accept("+") && in_.accept("-");
    return negative ? -in_.take_number() : in_.take_number();
  }

  std::string label_name(bool colons, std::string_view wanted) {
    const std::uint32_t begin = in_.start();
    if (!in_.at_string() && in_.peek_name(colons).empty()) in_.expected(wanted);
    std::string name = in_.at_string() ? in_.take_string() : std::string(in_.take_name(colons));
    if (colons && (name.empty() || !is_utf8(name))) fail(in_.since(begin), "invalid label name " + go_quoted(name));
    return name;
  }

  std::vector<std::string> label_list() {
    std::vector<std::string> names;
    in_.expect("(");
    while (!in_.accept(")")) {
      names.push_back(label_name(true, "a label's name or \")\""));
      if (in_.peek() != ')' && !in_.accept(",")) in_.expected("\",\" or \")\"");
    }
    std::sort(names.begin(), names.end());
    names.erase(std::unique(names.begin(), names.end()), names.end());
    return names;
  }

  Expr signed_operand() {
    const std::uint32_t begin = in_.start();
    const bool negative = in_.accept("-");
    if (!negative && !in_.accept("+")) return operand();
    Expr expr = expression(precedence_of(BinaryOp::power));
    wrap(expr, Expr::Kind::negate);
    finish(expr, begin);
    if (negative) return expr;
    return std::move(expr.args[0]);
  }

  /// A primary expression with its ranges and modifiers.
  Expr operand() {
    const std::uint32_t begin = in_.start();
    const bool parenthesized = in_.peek() == '(';
    Expr expr = primary();
    bool modifiable = !parenthesized && expr.kind == Expr::Kind::selector;
    bool has_offset = false;
    while (true) {
      expr.place = in_.since(begin);
      const std::uint32_t at = in_.start();
      if (in_.accept("[")) {
        brackets(expr, at, modifiable, has_offset || expr.at != At::none);
        modifiable = true;
        has_offset = false;
      } else if (in_.accept_keyword("offset")) {
        check_modifier(at, "offset", modifiable, std::exchange(has_offset, true));
        parse_duration_of(expr, Target::offset, in_);
      } else if (in_.accept("@")) {
        check_modifier(at, "@", modifiable, expr.at != At::none);
        at_modifier(expr);
      } else if (const std::string word = lower_case(in_.peek_name(true)); word == "anchored" || word == "smoothed") {
        in_.take_name(true);
        check_modifier(at, word, modifiable, false);
        note_experimental(at, in_quotes(word), "promql-extended-range-selectors");
      } else {
        return expr;
      }
    }
  }

  void check_modifier(std::uint32_t begin, std::string_view name, bool modifiable, bool repeated) {
    if (!modifiable) fail(in_.since(begin), fmt::format("\"{}\" must directly follow a selector or a subquery", name));
    if (repeated) fail(in_.since(begin), fmt::format("found a second \"{}\", expected at most one", name));
  }

  void brackets(Expr& expr, std::uint32_t bracket, bool modifiable, bool modified) {
    const std::uint32_t begin = expr.place.begin;
    wrap(expr, Expr::Kind::subquery);
    parse_duration_of(expr, Target::range, in_);
    if (in_.accept(":")) {
      if (in_.peek() != ']') parse_duration_of(expr, Target::step, in_);
      in_.expect("]");
      return finish(expr, begin);
    }
    if (!in_.accept("]")) in_.expected(R"("]" or ":")");
    Expr selector = std::move(expr.args[0]);
    if (!modifiable || selector.type != ValueType::vector)
      fail(in_.since(bracket), "a range must directly follow a selector; a subquery has a colon, as in [5m:]");
    if (modified) fail(in_.since(bracket), R"(the range must come before "offset" and "@")");
    selector.type = ValueType::matrix;
    selector.range = expr.range;
    selector.formulas = std::move(expr.formulas);
    expr = std::move(selector);
  }

  void at_modifier(Expr& expr) {
    const std::uint32_t begin = in_.start();
    if (const bool start = in_.accept_keyword("start"); start || in_.accept_keyword("end")) {
      expr.at = start ? At::start : At::end;
      in_.expect("(");
      return in_.expect(")");
    }
    if (!in_.at_number() && in_.peek() != '-' && in_.peek() != '+') in_.expected("a time in seconds, start() or end()");
    const double millis = std::round(signed_number() * 1000);
    if (!(std::abs(millis) <= static_cast<double>(kMaxTime))) fail(in_.since(begin), "this time is out of range");
    expr.at = At::time;
    expr.at_time = static_cast<Millis>(millis);
  }

  Expr primary() {
    if (in_.accept("(")) {
      Expr inner = expression(0);
      if (!in_.accept(")")) expected_operator("\")\"");
      return inner;
    }
    if (in_.at_number()) return {.number = in_.take_number()};
    if (in_.at_string()) return {.kind = Expr::Kind::string, .type = ValueType::string, .text = in_.take_string()};
    const std::uint32_t begin = in_.start();
    const std::string word = lower_case(in_.peek_name(true));
    if (word == "group_left" || word == "group_right") in_.expected("on() or ignoring() before it");
    if ((word.empty() && in_.peek() != '{') || word == "bool" || word == "on" || word == "ignoring" || word == "atan2")
      in_.expected("an expression");
    const std::string_view name = in_.take_name(true);
    if (aggregate_named(word) || word == "limitk" || word == "limit_ratio") {
      const std::string next = lower_case(in_.peek_name(true));
      if (in_.peek() == '(' || next == "by" || next == "without") return aggregation(word, begin);
    }
    return in_.peek() == '(' ? call(name, begin) : selector(name, begin);
  }

  void arguments(Expr& expr) {
    in_.expect("(");
    if (in_.accept(")")) return;
    do expr.args.push_back(expression(0));
    while (in_.accept(","));
    if (!in_.accept(")")) expected_operator("\",\" or \")\"");
  }

  bool accept_grouping(Expr& expr) {
    const bool without = in_.accept_keyword("without");
    if (!without && !in_.accept_keyword("by")) return false;
    expr.keeps_listed = !without;
    expr.listed = label_list();
    return true;
  }

  Expr aggregation(const std::string& name, std::uint32_t begin) {
    const std::optional<AggregateOp> op = aggregate_named(name);
    if (!op) note_experimental(begin, name + "()", "promql-experimental-functions");
    // The experimental ones have the signature of topk.
    Expr expr{
        .kind = Expr::Kind::aggregate, .text = name, .aggregate = op.value_or(AggregateOp::topk), .keeps_listed = true};
    const bool grouped = accept_grouping(expr);
    arguments(expr);
    if (!grouped) accept_grouping(expr);
    finish(expr, begin);
    return expr;
  }

  Expr call(std::string_view name, std::uint32_t begin) {
    Expr expr{.kind = Expr::Kind::call, .function = find_function(name)};
    if (!expr.function)
      fail(in_.since(begin), fmt::format("unknown function {}{}", in_quotes(name), similar_function(name)));
    if (!expr.function->feature.empty()) note_experimental(begin, std::string(name) + "()", expr.function->feature);
    const bool outer = std::exchange(in_info_, name == "info");
    arguments(expr);
    in_info_ = outer;
    finish(expr, begin);
    return expr;
  }

  Expr selector(std::string_view name, std::uint32_t begin) {
    Expr expr{.kind = Expr::Kind::selector, .type = ValueType::vector};
    if (!name.empty()) expr.matchers.push_back(Matcher::equal_to(std::string(kNameLabel), std::string(name)));
    if (!in_.accept("{")) return expr;
    while (!in_.accept("}")) {
      const std::uint32_t at = in_.start();
      expr.matchers.push_back(matcher());
      if (!name.empty() && expr.matchers.back().name == kNameLabel)
        fail(in_.since(at), fmt::format("the metric is already named {} before the braces", in_quotes(name)));
      if (in_.peek() != '}' && !in_.accept(",")) in_.expected(R"("," or "}")");
    }
    if (!in_info_ &&
        std::all_of(expr.matchers.begin(), expr.matchers.end(), [](const Matcher& m) { return m.matches(""); }))
      fail(in_.since(begin),
           "a selector needs a metric's name, or a matcher that an empty label fails, such as job=~\".+\"");
    return expr;
  }

  Matcher matcher() {
    const bool quoted = in_.at_string();
    std::string name = label_name(false, R"(a label's name or "}")");
    if (quoted && (in_.peek() == ',' || in_.peek() == '}')) return Matcher::equal_to(std::string(kNameLabel), name);
    MatchOp op = MatchOp::equal;
    if (in_.accept("=~"))
      op = MatchOp::regex;
    else if (in_.accept("!~"))
      op = MatchOp::not_regex;
    else if (in_.accept("!="))
      op = MatchOp::not_equal;
    else if (!in_.accept("="))
      in_.expected(R"("=", "!=", "=~" or "!~")");
    const std::uint32_t begin = in_.start();
    // The usual message would repeat the value.
    if (!in_.at_string() && !in_.at_end() && in_.peek() != '$' && names_credential(name))
      fail({begin, begin}, fmt::format("found a value of {} without quotation marks, expected a string", name));
    if (op == MatchOp::equal) return Matcher::equal_to(std::move(name), in_.take_string());
    Matcher made{.name = std::move(name), .op = op, .value = in_.take_string()};
    if (op == MatchOp::not_equal) return made;
    if (++regexes_ > kMaxRegexes)
      fail(in_.since(begin), fmt::format("a query may have {} regular expressions", kMaxRegexes));
    auto compiled = Regex::compile(made.value);
    if (const auto* why = std::get_if<std::string>(&compiled)) {
      // The reason quotes the expression.
      const bool is_secret = names_credential(made.name) || may_hold_credentials(made.value);
      fail(in_.since(begin), "invalid regular expression" + (is_secret ? " for the label " + made.name : ": " + *why));
    }
    made.regex = std::get<Regex>(std::move(compiled));
    return made;
  }

  Scanner in_;
  int depth_ = 0;
  int regexes_ = 0;
  bool in_info_ = false;  ///< The selector of info() may match empty labels.
  std::optional<QueryError> experimental_;
};

void collect_nodes(const Expr& expr, std::vector<const Expr*>& nodes) {
  nodes.push_back(&expr);
  for (const Expr& arg : expr.args) collect_nodes(arg, nodes);
}

/// The names in `a|b|c`, or none if the pattern is anything else.
std::vector<std::string> plain_alternatives(std::string_view pattern) {
  std::vector<std::string> names;
  for (std::size_t from = 0; from <= pattern.size(); from += names.back().size() + 1) {
    names.emplace_back(pattern.substr(from, pattern.find('|', from) - from));
    if (!is_plain_name(names.back(), true)) return {};
  }
  return names;
}

}  // namespace

Query::Query(std::string text, Expr root) {
  const std::vector<const Expr*> all = nodes_of(root);
  const bool formulas = std::any_of(all.begin(), all.end(), [](const Expr* node) { return !node->formulas.empty(); });
  parsed_ = std::make_shared<const Parsed>(Parsed{std::move(text), std::move(root), formulas});
}

std::vector<const Expr*> nodes_of(const Expr& root) {
  std::vector<const Expr*> nodes;
  collect_nodes(root, nodes);
  return nodes;
}

std::vector<const Expr*> Query::selectors() const {
  std::vector<const Expr*> nodes = nodes_of(root());
  std::erase_if(nodes, [](const Expr* node) { return node->kind != Expr::Kind::selector; });
  return nodes;
}

std::vector<std::string> Query::metric_names() const {
  std::vector<std::string> names;
  for (const Expr* selector : selectors())
    for (const Matcher& matcher : selector->matchers) {
      if (matcher.name != kNameLabel) continue;
      if (matcher.op == MatchOp::equal && !matcher.value.empty()) names.push_back(matcher.value);
      if (matcher.op != MatchOp::regex) continue;
      for (std::string& name : plain_alternatives(matcher.value)) names.push_back(std::move(name));
    }
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

OrError<Query> parse_query(std::string_view text) {
  bool well_formed = false;
  try {
    if (text.size() > kMaxQueryBytes)
      fail({}, fmt::format("found a query of {} bytes, expected at most {}", text.size(), kMaxQueryBytes));
    QueryParser parser(text);
    Expr root = parser.whole();
    if (parser.experimental()) return *parser.experimental();
    well_formed = true;
    prepare_tree(root);
    return Query(std::string(text), std::move(root));
  } catch (QueryError& error) {
    error.malformed = !well_formed;
    return std::move(error);
  }
}

}  // namespace netsplit::promql
