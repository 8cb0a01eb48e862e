#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/checkers/consistency/levels.h"
#include "tests/protocols/levels_table.h"

// Which level of consistency a store keeps, at each setting: the same clients, faults and checkers for all of them. The table of each
// family is kept in tests/protocols/levels. NETSPLIT_RECORD=1 build/dev/netsplit-tests "[levels]" makes all runs again and writes
// them anew.
namespace netsplit {

/// What kind of a day it is.
enum class Day : std::uint8_t { calm, faults, clocks };
constexpr std::size_t kDays = 3;

struct StoreSetting {
  std::string role;
  std::string setting;        ///< as people would say it
  std::string config;         ///< of s1 to s5
  std::string_view together;  ///< the claim that its servers have the same in the end, where there is one
  std::string others = {};    ///< further nodes, each with a comma in front
  std::string master = {};    ///< that of them which watches the servers, and may lose sight of some
  std::string front = {};     ///< whom clients ask; the servers when empty
  bool in_parts = false;      ///< a server has some of the keys only, so that all ask the front
  std::string events = {};    ///< that belong to every day, each with a comma behind
  bool by_clock = false;      ///< else it makes no difference whether clocks are right
  bool one_value = true;      ///< else a read may give several, and is no read of a register
  std::array<std::optional<checkers::Level>, kDays> keeps = {};  ///< what it promises on each day
  Claims gives_up = {};                                          ///< of its own claims, and `together`
};

constexpr std::array<std::optional<checkers::Level>, 3> always(checkers::Level level) { return {level, level, level}; }
constexpr std::array<std::optional<checkers::Level>, 3> without_faults(checkers::Level level) {
  return {level, std::nullopt, level};
}

/// Each store makes random runs, which break nothing but what it gives up, and as the table of this family says.
void check_levels(std::string_view family, const std::vector<StoreSetting>& stores);

/// The same of objects that have no levels but claims.
void check_claims(std::string_view family, std::vector<SettingRow> rows);

/// What this run broke: levels, where a read gives one value, and the stores' own claims. `together`, the claim that all have the same
/// in the end, goes by the name kTogether.
Claims broken_in(const std::string& text, std::string_view together, bool one_value);

inline constexpr std::string_view kTogether = "together in the end";

/// The beginning of a row.
std::string setting_of(std::string_view role, std::string_view setting, Day day);

/// Of what has no levels.
Claims all_levels();

}  // namespace netsplit
