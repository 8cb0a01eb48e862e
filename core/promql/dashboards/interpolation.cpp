#include <algorithm>

#include "core/promql/dashboards/variables.h"
#include "core/promql/format.h"

namespace netsplit::promql::dashboards {
namespace {

std::optional<std::string> built_in_value(std::string_view name, const Window& window) {
  const Millis range_s = std::max<Millis>((window.to - window.from + 500) / 1000, 1);
  const Millis rate_interval = std::max(window.step + window.sample_interval, 4 * window.sample_interval);
  if (name == "__interval") return format_millis(window.step);
  if (name == "__interval_ms") return std::to_string(window.step);
  if (name == "__rate_interval") return format_millis(rate_interval);
  if (name == "__rate_interval_ms") return std::to_string(rate_interval);
  if (name == "__range") return std::to_string(range_s) + "s";
  if (name == "__range_s") return std::to_string(range_s);
  if (name == "__range_ms") return std::to_string(window.to - window.from);
  if (name == "__from") return std::to_string(window.from);
  if (name == "__to") return std::to_string(window.to);
  return std::nullopt;
}

std::string with_backslashes(std::string_view text, std::string_view special) {
  std::string escaped;
  for (const char c : text) {
    if (special.find(c) != std::string_view::npos) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

/// `quote` is the mark that opened the PromQL string in which the values stand, or 0.
std::string formatted_values(std::vector<std::string> values, std::string_view format, bool as_pattern, char quote) {
  const bool pattern = format == "regex" || (format.empty() && as_pattern && quote != 0);
  const bool in_string = (format.empty() || pattern) && (quote == '"' || quote == '\'');
  std::string_view separator = ",";
  if (pattern || format == "pipe") separator = "|";
  if (!pattern && (format.empty() || format == "text")) separator = " + ";
  std::string joined;
  for (std::string& value : values) {
    if (pattern) value = with_backslashes(value, "\\$^*{}[]+?.()|");
    if (in_string) value = with_backslashes(value, quote == '"' ? "\\\"" : "\\'");
    if (format == "doublequote" || format == "json") value = '"' + with_backslashes(value, "\"") + '"';
    if (format == "singlequote") value = '\'' + with_backslashes(value, "'") + '\'';
    joined.append(&value == values.data() ? "" : separator).append(value);
  }
  if (values.size() < 2) return joined;
  if (pattern) return "(" + joined + ")";
  if (format == "glob") return "{" + joined + "}";
  return format == "json" ? "[" + joined + "]" : joined;
}

class Interpolator {
 public:
  Interpolator(std::span<const Variable> variables, const Window& window) : variables_(variables), window_(window) {}

  std::string expand(std::string_view text, int depth) {
    std::string result;
    char quote = 0;
    char before = 0;  // The last character that is no space.
    for (std::size_t at = 0; at < text.size();) {
      const auto reference = reference_at(text, at);
      if (const auto value = reference ? value_of(*reference, quote, depth) : std::nullopt) {
        result += *value;
        at = reference->end;
        continue;
      }
      const char c = text[at++];
      result += c;
      if (quote != 0 && c == '\\' && at < text.size() && (text[at] == quote || text[at] == '\\'))
        result += text[at++];
      else if (c == quote)
        quote = 0;
      else if (quote == 0 && (c == '"' || c == '\'' || c == '`') && opens_string(before))
        quote = c;
      if (static_cast<unsigned char>(c) > ' ') before = c;
    }
    return result;
  }

 private:
  /// An apostrophe in a title or a comment follows none of these.
  static bool opens_string(char before) { return std::string_view("=~(,{").find(before) != std::string_view::npos; }

  std::optional<std::string> value_of(const VariableReference& reference, char quote, int depth) {
    if (auto value = built_in_value(reference.name, window_)) return value;
    const auto variable =
        std::find_if(variables_.begin(), variables_.end(), [&](const Variable& v) { return v.name == reference.name; });
    // Values may refer to variables, even to their own.
    if (variable == variables_.end() || depth > 3 || spent_ > kMaxQueryBytes) return std::nullopt;
    if (variable->chosen == Variable::kAll) {
      const std::string& all = variable->all_value;
      const bool in_title = quote == 0 && reference.format.empty() && (all.empty() || all.starts_with('.'));
      if (in_title || reference.format == "text") return "All";
      if (!all.empty()) return expand_value(all, depth);
    }
    std::vector<std::string> values = chosen_values(*variable);
    for (std::string& value : values) value = expand_value(value, depth);
    return formatted_values(std::move(values), reference.format, variable->multi || variable->offers_all, quote);
  }

  std::string expand_value(std::string_view value, int depth) {
    spent_ += value.size() + 1;
    return expand(value, depth + 1);
  }

  std::span<const Variable> variables_;
  Window window_;
  std::size_t spent_ = 0;  ///< Bytes of values so far.
};

}  // namespace

std::optional<VariableReference> reference_at(std::string_view text, std::size_t at) {
  const std::string_view rest = text.substr(at);
  if (!rest.starts_with('$') && !rest.starts_with("[[")) return std::nullopt;
  std::string_view closing;
  if (rest.starts_with("${")) closing = "}";
  if (rest.starts_with("[[")) closing = "]]";
  std::size_t end = closing.empty() ? 1 : 2;
  const auto word = [&] {
    const std::size_t begin = end;
    while (end < rest.size() && is_name_character(rest[end])) ++end;
    return rest.substr(begin, end - begin);
  };
  VariableReference reference;
  reference.name = word();
  if (!closing.empty() && rest.substr(end).starts_with(':')) {
    ++end;
    reference.format = word();
  }
  if (reference.name.empty() || !rest.substr(end).starts_with(closing)) return std::nullopt;
  reference.end = at + end + closing.size();
  return reference;
}

std::string interpolate(std::string_view text, std::span<const Variable> variables, const Window& window) {
  return Interpolator(variables, window).expand(text, 0);
}

}  // namespace netsplit::promql::dashboards
