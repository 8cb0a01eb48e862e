#pragma once
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/protocols/application.h"
#include "core/protocols/assumptions.h"
#include "core/protocols/drill.h"
#include "core/text/input_error.h"

namespace netsplit::drill {

inline constexpr char kRisksFile[] = ".netsplit-drill.yaml";
/// The id of everything that could not be judged begins with this.
inline constexpr std::string_view kUnknownPrefix = "unknown:";

struct Gravity {
  ReportLevel level = ReportLevel::error;
  Duration length{};
};

/// What the files had when a baseline was made.
struct EarlierFiles {
  std::vector<FileInventory::Object> objects = {};
  /// What they referred to and lacked. Nothing for a report of release 1.0 or earlier, which does not say.
  std::optional<std::set<std::string>> missing = {};
};

/// What a team says about its application, and has decided to live with. web/manual/check/ci.md has the file's format.
struct AcceptedRisks {
  struct Risk {
    std::string id;  ///< of a finding; a last `*` stands for any ending
    std::optional<Duration> up_to;
    std::string because;
    bool names(std::string_view finding) const;
  };
  /// What excused findings when the baseline was made.
  struct EarlierExcuses {
    Duration tolerated{};
    std::vector<Risk> risks = {};
    std::vector<Override> overrides = {};
    /// Reports up to release 1.1 list no excuses. Then `tolerated` is the most that it can have been, `risks` has the ids that were
    /// accepted, and `overrides` has each kind and purpose, stated or not.
    bool is_inferred = false;
  };
  Duration tolerated{};  ///< a disruption that ends within this time is no finding
  std::vector<Risk> risks;
  std::vector<Override> statements = {};  ///< kinds and purposes

  // From the command line.
  std::string file = kRisksFile;
  ReportLevel fail_on = ReportLevel::error;
  std::map<std::string, Gravity> baseline = {};  ///< by id
  EarlierFiles earlier_files = {};
  std::optional<EarlierExcuses> earlier_excuses = {};  ///< nothing without a baseline

  /// From the files: an id may have the name on the right in place of that on the left. See written_names().
  std::map<std::string, std::string> written_names = {};

  /// The id with its object's name as the file has it.
  std::string as_written(const std::string& id) const;
  bool is_about(const Risk& risk, const std::string& id) const { return risk.names(id) || risk.names(as_written(id)); }
  /// `tolerated`, but no more than the baseline tolerated.
  Duration tolerance() const;
  /// False if its level has risen, or its harm has more than doubled and grown by a minute.
  bool is_in_baseline(const std::string& id, Gravity now) const;
  /// For a finding that is not accepted.
  bool fails(const std::string& id, Gravity now) const { return now.level <= fail_on && !is_in_baseline(id, now); }
};

Expected<AcceptedRisks> read_accepted_risks(std::string_view text);

/// Adds the workloads and Services that the file lacks, and keeps all its lines. REQUIRES: the file can be read; it may be empty.
std::string with_application(std::string file, const Application& application);

inline constexpr std::size_t kLongestBaseline = 256 * 1024 * 1024;

/// Sets `baseline`, `earlier_files` and `earlier_excuses` from a report in JSON.
std::optional<InputError> read_baseline(std::string_view report, AcceptedRisks& into);

/// The id of something that could not be judged and has no name. It stays the same when lines move or counts change.
std::string unknown_id(std::string_view clause);
/// The clause without the words that begin with a digit.
std::string without_measures(std::string_view clause);

/// In the order of ReportLevel.
inline constexpr std::array<std::string_view, 3> kLevelNames{"error", "warning", "note"};
inline std::string_view level_word(ReportLevel level) { return kLevelNames[static_cast<std::size_t>(level)]; }
/// "error" for any other word.
ReportLevel level_named(std::string_view word);

}  // namespace netsplit::drill
