#include <cstddef>
#include <cstdint>
#include <cstdlib>

#include "core/promql/completion.h"
#include "core/promql/dashboards/panel_data.h"

// Each input is completed as a query and read as a dashboard. A refusal is one line, and what is accepted can be reduced and drawn.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace netsplit::promql;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  Storage storage;
  storage.append(Labels{{"__name__", "up"}, {"job", "api"}, {"le", "1"}}, 0, 1.0);
  const Completions offered = complete(text, size / 2, storage);
  if (offered.begin > offered.end || offered.end > size) std::abort();

  dashboards::is_dashboard(text);
  auto parsed = dashboards::parse_dashboard(text);
  if (const auto* error = std::get_if<rules::FileError>(&parsed)) {
    if (error->message.empty() || error->message.find('\n') != std::string::npos) std::abort();
    return 0;
  }
  auto& dashboard = std::get<dashboards::Dashboard>(parsed);
  if (dashboards::parse_dashboard(dashboards::reduced_json(dashboard)).index() != parsed.index()) std::abort();
  const dashboards::Window window{.to = 60'000, .step = 20'000};
  dashboards::refresh_variables(dashboard, storage, window);
  dashboards::metrics_of(dashboard.panels, dashboard.variables);
  for (const dashboards::Panel& panel : dashboard.panels)
    dashboards::evaluate_panel(panel, dashboard.variables, storage, window, {.max_samples = 10'000});
  return 0;
}
