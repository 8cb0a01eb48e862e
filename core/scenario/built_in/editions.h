#pragma once
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

// Links, homework and progress name a built-in scenario instead of holding it. So each release has an edition of all of them, and
// core/scenario/archive keeps a released text when its run, tasks, controls or levels change. New wording and pictures need no copy.
namespace netsplit {

struct Lesson;

/// Of the texts in scenarios/. It rises once between two releases.
inline constexpr std::uint32_t kEdition = 4;
/// What was made up to these releases states no edition.
inline constexpr std::uint32_t kEditionOfRelease04 = 1;
inline constexpr std::uint32_t kEditionOfRelease10 = 2;

struct ArchivedScenario {
  std::string_view name;
  std::uint32_t last_edition = 0;  ///< The text also stands for earlier editions, back to the next one in the archive.
  std::string_view text;
};
/// The oldest edition first.
std::span<const ArchivedScenario> archived_scenarios();

/// Today's text, unless the archive has one for this edition. Empty if there is no such scenario, or if that text has not been
/// supplied (built_in.h).
std::string_view text_in_edition(std::string_view scenario, std::uint32_t edition);
/// Today's text, and then the archived ones from the newest to the oldest. Those that have not been supplied are left out.
std::vector<std::string_view> texts_of_all_editions(std::string_view scenario);
bool is_archived_text(std::string_view scenario, std::string_view text);

/// Whether both have their questions, choices and goals in the same places.
bool have_tasks_in_same_places(const Lesson& a, const Lesson& b);

}  // namespace netsplit
