#include <fmt/format.h>

#include <array>
#include <cmath>

#include "core/promql/dashboards/dashboard.h"
#include "core/promql/format.h"

namespace netsplit::promql::dashboards {
namespace {

/// Three significant digits, but all of those before the point.
std::string three_digits(double value) {
  const double size = std::fabs(value);
  if (size == 0) return "0";
  if (size < 1e-6 || size >= 1e15) return fmt::format("{:.3g}", value);
  int decimals = 0;
  for (double limit = 100; size < limit; limit /= 10) ++decimals;
  std::string text = fmt::format("{:.{}f}", value, decimals);
  if (decimals == 0) return text;
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string with_suffix(double value, std::string_view suffix) {
  return suffix.empty() ? three_digits(value) : fmt::format("{} {}", three_digits(value), suffix);
}

struct TimeUnit {
  std::string_view id;
  std::string_view name;
  double seconds;
};
constexpr std::array<TimeUnit, 9> kTimeUnits{{{"ns", "ns", 1e-9},
                                              {"µs", "µs", 1e-6},
                                              {"ms", "ms", 1e-3},
                                              {"s", "s", 1},
                                              {"m", "min", 60},
                                              {"h", "hour", 3600},
                                              {"d", "day", 86'400},
                                              {"week", "week", 604'800},
                                              {"year", "year", 31'536'000}}};

std::string as_time(double value, const TimeUnit& given) {
  const double seconds = value * given.seconds;
  const TimeUnit* best = value == 0 ? &given : kTimeUnits.data();
  for (const TimeUnit& unit : kTimeUnits)
    if (std::fabs(seconds) >= 0.9995 * unit.seconds) best = &unit;
  return with_suffix(seconds / best->seconds, best->name);
}

/// How a unit is written with larger and larger values.
enum class UnitScale : std::uint8_t { binary, decimal, count };

struct ScaledUnit {
  std::string_view id;
  std::string_view symbol;
  UnitScale scale;
  double factor = 1;
};
constexpr ScaledUnit kScaledUnits[] = {
    {"bytes", "B", UnitScale::binary},
    {"kbytes", "B", UnitScale::binary, 0x1p10},
    {"mbytes", "B", UnitScale::binary, 0x1p20},
    {"gbytes", "B", UnitScale::binary, 0x1p30},
    {"bits", "b", UnitScale::binary},
    {"binBps", "B/s", UnitScale::binary},
    {"binbps", "b/s", UnitScale::binary},
    {"KiBs", "B/s", UnitScale::binary, 0x1p10},
    {"MiBs", "B/s", UnitScale::binary, 0x1p20},
    {"decbytes", "B", UnitScale::decimal},
    {"deckbytes", "B", UnitScale::decimal, 1e3},
    {"decmbytes", "B", UnitScale::decimal, 1e6},
    {"decgbytes", "B", UnitScale::decimal, 1e9},
    {"decbits", "b", UnitScale::decimal},
    {"Bps", "B/s", UnitScale::decimal},
    {"KBs", "B/s", UnitScale::decimal, 1e3},
    {"MBs", "B/s", UnitScale::decimal, 1e6},
    {"bps", "b/s", UnitScale::decimal},
    {"Kbits", "b/s", UnitScale::decimal, 1e3},
    {"Mbits", "b/s", UnitScale::decimal, 1e6},
    {"pps", "p/s", UnitScale::decimal},
    {"hertz", "Hz", UnitScale::decimal},
    {"watt", "W", UnitScale::decimal},
    {"short", "", UnitScale::count},
    {"reqps", "req/s", UnitScale::count},
    {"ops", "ops/s", UnitScale::count},
    {"rps", "rd/s", UnitScale::count},
    {"wps", "wr/s", UnitScale::count},
    {"iops", "io/s", UnitScale::count},
    {"cps", "c/s", UnitScale::count},
    {"mps", "msg/s", UnitScale::count},
    {"opm", "ops/min", UnitScale::count},
    {"reqpm", "req/min", UnitScale::count},
};

std::string as_scaled(double value, const ScaledUnit& unit) {
  static constexpr std::array<std::array<std::string_view, 5>, 3> kPrefixes{
      {{"", "Ki", "Mi", "Gi", "Ti"}, {"", "k", "M", "G", "T"}, {"", "K", "Mil", "Bil", "Tri"}}};
  const double base = unit.scale == UnitScale::binary ? 1024 : 1000;
  std::size_t power = 0;
  for (value *= unit.factor; std::fabs(value) >= base - 0.5 && power < 4; ++power) value /= base;
  const bool apart = unit.scale == UnitScale::count && power > 0 && !unit.symbol.empty();
  return with_suffix(value, fmt::format("{}{}{}", kPrefixes[static_cast<std::size_t>(unit.scale)][power],
                                        apart ? " " : "", unit.symbol));
}

}  // namespace

std::string format_value(double value, std::string_view unit) {
  if (!std::isfinite(value)) return format_fixed(value);
  if (unit == "percentunit") return with_suffix(100 * value, "%");
  if (unit == "percent") return with_suffix(value, "%");
  if (unit == "celsius") return with_suffix(value, "°C");
  if (unit == "none" || unit == "locale" || unit == "string") return three_digits(value);
  // tidy: allow family, because "clocks" is the id of one of Grafana's units
  if (unit == "dtdurations" || unit == "dthms" || unit == "dtdhms" || unit == "clocks") unit = "s";
  if (unit == "dtdurationms" || unit == "clockms" || unit.starts_with("dateTime")) unit = "ms";
  for (const TimeUnit& time : kTimeUnits)
    if (unit == time.id) return as_time(value, time);
  for (const ScaledUnit& scaled : kScaledUnits)
    if (unit == scaled.id) return as_scaled(value, scaled);
  if (unit.starts_with("prefix:")) return std::string(unit.substr(7)) + three_digits(value);
  if (unit.starts_with("suffix:")) unit.remove_prefix(7);
  return with_suffix(value, unit);  // As in Grafana, an unknown unit is its own symbol.
}

}  // namespace netsplit::promql::dashboards
