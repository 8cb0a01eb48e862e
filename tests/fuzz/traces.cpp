#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <utility>

#include "core/formats/traces/model_nodes.h"
#include "core/formats/traces/report.h"
#include "core/scenario/scenario.h"
#include "core/text/patch.h"
#include "core/traces/reader.h"

// Each input is read whole and in small pieces, with the same result. A refusal is one line. What has spans can be reported on, and
// its model is a scenario that loads.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit;
  std::string_view text(reinterpret_cast<const char*>(data), size);
  traces::SpanSet whole;
  traces::SpanSet in_pieces;
  const auto error = traces::read_spans(text, "input", whole);
  const traces::TextSource pieces = [&] {
    const std::string_view piece = text.substr(0, 7);
    text.remove_prefix(piece.size());
    return piece;
  };
  traces::read_spans(pieces, "input", in_pieces);
  if (whole.spans.size() != in_pieces.spans.size() || error.has_value() != whole.spans.empty()) std::abort();
  if (error) {
    if (error->line().find('\n') != std::string::npos) std::abort();
    return 0;
  }

  const traces::Analysis analysis = traces::analyse(std::move(whole));
  for (const traces::ReportSection& section : traces::report_sections(analysis, traces::Audience::terminal))
    if (traces::section_text(section).find('\x1b') != std::string::npos) std::abort();
  const traces::Model model = traces::build_model(analysis, {.services = 4, .routes = 2, .variants = 1});
  if (model.handlers.empty()) return 0;
  Datum scenario = Datum::map({{"version", 1}});
  traces::write_model_nodes(model, true, scenario);
  if (std::holds_alternative<InputError>(load_scenario(printed(scenario), "input"))) std::abort();
  return 0;
}
