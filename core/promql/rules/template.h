#pragma once
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <variant>

#include "core/promql/engine.h"

// The templates of alerts' labels and annotations: Go's text/template with Prometheus' functions. web/manual/reference/promql.md lists what is supported.
namespace netsplit::promql::rules {

/// The budget of one expansion. Each text on the way is limited like the output, and long texts cost steps.
inline constexpr std::size_t kMaxTemplateOutput = 256 * 1024;
inline constexpr std::size_t kMaxTemplateSteps = 200'000;
/// Of blocks and parentheses, and of the templates that call each other.
inline constexpr int kMaxTemplateDepth = 64;

/// What a template can see.
struct TemplateInput {
  const Storage& storage;
  Millis time = 0;             ///< Of `query` and `now`.
  QueryOptions query_options;  ///< All queries of an expansion share one budget of samples.
  Labels labels;
  SampleValue value = 0.0;
  Labels external_labels;
  std::string_view external_url;
};

struct TemplateError {
  std::string message;  ///< One line.
};

struct TemplateTree;

/// A parsed template. Copies share it; it is immutable and safe across threads.
class Template {
 public:
  /// A text that expands to itself, whatever it contains.
  explicit Template(std::string literal = {}) : text_(std::move(literal)) {}
  static std::variant<Template, TemplateError> parse(std::string text);

  const std::string& text() const { return text_; }
  std::variant<std::string, TemplateError> expand(const TemplateInput& input) const;

  bool operator==(const Template& o) const { return text_ == o.text_ && !tree_ == !o.tree_; }
  void hash_into(Hasher& h) const { netsplit::hash_into(h, text_); }

 private:
  std::string text_;
  std::shared_ptr<const TemplateTree> tree_;  ///< Null for a literal.
};

}  // namespace netsplit::promql::rules
