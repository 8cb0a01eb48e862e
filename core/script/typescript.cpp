#include "core/script/typescript.h"

#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/ascii.h"
#include "core/script/interpreter.h"
#include "core/text/json_text.h"
#include "core/text/words.h"

namespace netsplit::script {
namespace {

/// For all files together. Sucrase backtracks, so a short text can take it exponential time.
/// It slices the text for each token, which must not count as a pass over the whole text.
constexpr EventBudget kBudgetToStrip{.ticks = 20'000'000, .watchdog_seconds = 10, .charges_built_ins = false};
constexpr std::size_t kTranslationsKept = 4;
constexpr std::string_view kLanguageMarker = "//# language=TypeScript";

#ifdef __EMSCRIPTEN__
constexpr const char* kNoStripper = "TypeScript needs a download, which failed. Check the connection, and run it again";
#else
constexpr const char* kNoStripper = "TypeScript needs a build with the CMake option NETSPLIT_TYPESCRIPT";
#endif

struct Translation {
  Program source;
  std::shared_ptr<const Program> javascript;
};

bool has_typescript_name(const SourceFile& file) {
  const std::string name = lower_case(file.name);
  return name.ends_with(".ts") || name.ends_with(".mts") || name.ends_with(".cts");
}

bool is_typescript(const SourceFile& file) {
  return has_typescript_name(file) || trimmed(file.text).ends_with(kLanguageMarker);
}

/// The JavaScript of each TypeScript file in turn, as far as the budget reaches.
std::vector<Output> strip_types(const Program& program, const char* stripper) {
  JsonText texts;
  texts.array();
  for (const SourceFile& file : program)
    if (is_typescript(file)) texts.put({}, file.text);
  Interpreter interpreter(std::make_shared<const Program>(Program{{"strip-types.js", stripper}}), Arena::kMostBytes,
                          kBudgetToStrip);
  if (interpreter.handle({}).failure) return {};
  return interpreter.handle({Input::Kind::line, std::move(texts.end()).take()}).outputs;
}

/// A TypeScript file for which `stripped` has no text ends the run without a verdict.
std::shared_ptr<const Program> with_stripped(Program program, const std::vector<Output>& stripped,
                                             std::string_view why_missing) {
  const std::string missing = fmt::format(
      R"(throw Object.assign(new Error("{}"), {{ name: "Not supported", unsupported: true }});)", why_missing);
  std::size_t next = 0;
  for (SourceFile& file : program)
    if (is_typescript(file)) file.text = next < stripped.size() ? stripped[next++].text : missing;
  return std::make_shared<const Program>(std::move(program));
}

}  // namespace

std::shared_ptr<const Program> as_javascript(std::shared_ptr<const Program> program) {
  if (std::none_of(program->begin(), program->end(), is_typescript)) return program;
  static std::mutex mutex;  // tidy: allow thread, because whichever thread translates, the result is the same
  static std::vector<Translation> recent;
  const std::scoped_lock lock(mutex);
  for (const Translation& known : recent)
    if (known.source == *program) return known.javascript;

  const char* stripper = netsplit_type_stripper();
  if (!stripper) return with_stripped(*program, {}, kNoStripper);
  auto javascript = with_stripped(*program, strip_types(*program, stripper),
                                  "The TypeScript is too long or too deeply nested. Compile it to JavaScript first");
  if (recent.size() == kTranslationsKept) recent.erase(recent.begin());
  recent.push_back({*program, javascript});
  return javascript;
}

std::string text_with_language(const SourceFile& file) {
  return has_typescript_name(file) ? fmt::format("{}\n{}", file.text, kLanguageMarker) : file.text;
}

}  // namespace netsplit::script
