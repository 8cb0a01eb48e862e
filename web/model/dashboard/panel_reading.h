#pragma once
#include <span>
#include <string>
#include <vector>

#include "web/model/dashboard/live_dashboard.h"

namespace netsplit::dashboard {

/// A measured curve and its true one, up to the moment shown. Either may be empty.
struct CurvePair {
  std::string_view name;
  std::span<const double> seen;
  std::span<const double> truth;
};

struct PanelNote {
  Tone tone = Tone::plain;
  std::string text;
};

/// What a panel shows at one moment. It refers to the panel's answers, and holds until they change.
struct PanelReading {
  static constexpr std::size_t kMostCurves = 12;
  Millis first = 0;
  Millis step = 1;
  std::vector<CurvePair> curves;
  bool compares = false;             ///< it has true values
  const PanelData* table = nullptr;  ///< null unless it is a table that has an answer
  const PanelData* true_table = nullptr;
  std::vector<PanelNote> notes;  ///< errors, missing metrics and what is not drawn; the most important first
};

PanelReading read_panel(const LiveDashboard& dashboard, const LivePanel& panel, const World& world);

/// The value that stands for a curve: of a stat or a gauge by its reducer, else the last. NaN if there is none.
double shown_value(const Panel& panel, std::span<const double> values);
/// With its unit; a dash for NaN.
std::string value_words(const Panel& panel, double value);
/// A row of a table, with the true value after each value.
std::vector<std::string> table_row(const Panel& panel, const PanelReading& reading, std::size_t row);
/// The panel in sentences, for screen readers.
std::string panel_words(const LivePanel& panel, const PanelReading& reading);

}  // namespace netsplit::dashboard
