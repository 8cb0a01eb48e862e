#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "core/promql/rules/file_kind.h"
#include "core/promql/rules/group_evaluator.h"
#include "core/promql/rules/unit_test_file.h"

namespace {

template <class Error, class Result>
void require_one_line(const Result& result) {
  const Error* error = std::get_if<Error>(&result);
  if (error &&
      (error->message.empty() || error->message.find('\n') != std::string::npos || error->message.size() > 2000))
    std::abort();
}

}  // namespace

// Each input is read as a template, as unit tests and as a rule file. A refusal is one line, and what is accepted can be evaluated.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit::promql;
  const std::string text(reinterpret_cast<const char*>(data), size);
  const Labels up{{"__name__", "up"}, {"job", "api"}};
  const rules::EvaluationOptions options{.query = {.max_samples = 10'000}};
  Storage storage;
  storage.append(up, 0, 0.0);
  storage.append(up, 120'000, 1.0);

  const auto as_template = rules::Template::parse(text);
  require_one_line<rules::TemplateError>(as_template);
  if (const auto* parsed = std::get_if<rules::Template>(&as_template))
    require_one_line<rules::TemplateError>(
        parsed->expand({.storage = storage, .query_options = options.query, .labels = up}));

  rules::kind_of_file(text);
  require_one_line<rules::FileError>(rules::parse_unit_test_file(text));
  require_one_line<rules::FileError>(rules::parse_rule_file(text));
  const auto as_rules = rules::parse_rule_file(text, Secrets::kept);
  require_one_line<rules::FileError>(as_rules);
  if (const auto* file = std::get_if<rules::RuleFile>(&as_rules)) {
    for (const rules::RuleGroup& group : file->groups) {
      rules::GroupEvaluator evaluator(group);
      for (Millis time = 0; time <= 180'000; time += 60'000) evaluator.evaluate(storage, time, options);
    }
  }
  return 0;
}
