#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/application.h"
#include "core/protocols/drill.h"
#include "core/search/drill/excuses.h"
#include "core/timeline/assessment.h"

// What a drill came to, in words. The manual describes the formats.
namespace netsplit::drill {

struct Row {
  enum class Proof : std::uint8_t {
    none,      ///< there is no patch, or it has not been tested yet
    failed,    ///< with the patches, the harm is as bad as before
    improved,  ///< it is smaller
    fixed,     ///< it is gone
  };
  std::string rule;
  ReportLevel level = ReportLevel::error;
  std::string id;
  std::string fault;  ///< the one that hurt most
  std::vector<std::string> other_faults;
  std::string victim;
  std::string severity;  ///< "broken claim", "down" or "degraded"
  Duration length{};
  bool ongoing = false;
  std::string harm;  ///< a clause with the victim: "deployment/web is down for 5 min 50 s"
  std::string cause;
  std::string file;
  std::size_t line = 0;
  std::size_t seeds = 0;  ///< in how many it showed
  std::string fix;
  std::string costs;
  Proof proof = Proof::none;
  std::string after_fix;  ///< what is left of the harm
  std::string page;       ///< empty without alert rules
  std::string link;       ///< a fragment; empty if the scenario is too large for one
  bool accepted = false;
  std::string accepted_because;
  std::string title;                 ///< as in Weakness
  std::string statement;             ///< as in Weakness
  std::vector<std::string> entries;  ///< those whose users need the victim
  std::string tested;                ///< what the patch was tested with, as a clause
  bool in_baseline = false;
  bool fails = true;  ///< it makes the drill fail

  /// Its id without the rule.
  std::string subject() const { return id.substr(id.find(':') + 1); }

  /// "node n2 dies: deployment/web is down for 5 min 50 s; it has one replica"
  std::string sentence() const;
  /// The fix, and what its test showed.
  std::string fix_sentence() const;
  /// "app.yaml:12"; empty if no file has the place.
  std::string place() const;
};

struct Report {
  struct Tried {
    std::string kind;
    std::vector<std::string> faults;
  };
  /// Something that could not be judged.
  struct Gap {
    std::string id;
    std::string clause;
    bool accepted = false;  ///< or in the baseline
  };

  std::vector<Row> rows;  ///< worst first, and those that are accepted last
  std::vector<Tried> tried;
  int seeds = 0;
  std::size_t runs = 0;
  InputReview input;
  std::vector<std::string> notes;    ///< what was done to the files or the scenario
  std::string caveat = {};           ///< the assumption that a clean result depends on, as a clause; may be empty
  std::vector<std::string> unknown;  ///< the gaps that are not accepted, each with its id
  std::vector<std::string> warnings;
  std::string diff;           ///< all patches together, with lines of the user's files
  std::string redacted_diff;  ///< the same without anything that may be a secret
  bool complete = false;
  bool out_of_time = false;   ///< the reason for which it is not complete
  std::size_t runs_left = 0;  ///< of those that look for findings
  std::vector<Gap> gaps = {};
  std::vector<std::string> left_out = {};  ///< sentences about files, or parts of them, that were not read
  Application application = {};
  std::vector<Threshold> thresholds = {};
  FileInventory inventory = {};
  Excuses excuses = {};
  std::size_t accepted_gaps = 0;  ///< by the file, and not by the baseline

  /// How many rows make the drill fail.
  std::size_t findings() const;
  /// The rows that have one cause, as indexes, in the order of their worst.
  std::vector<std::vector<std::size_t>> causes() const;
  search::Assessment assessment() const;
  search::Status verdict() const { return assessment().status(); }
  /// What was left out, the assumptions of at least this level, and then the notes.
  std::vector<std::string> assumed(ReportLevel least = ReportLevel::info) const;
  /// As Excuses::lines.
  std::vector<std::string> excused() const;
  /// For each effect of a slow start the lowest threshold, or with `all` every threshold.
  std::vector<std::string> threshold_lines(bool all) const;
  /// "2 findings in 41 faults with 3 seeds each"
  std::string summary() const;
};

/// The full diff is only for a user who has asked for the patches.
enum class ShownDiff : bool { redacted, full };
/// `layout` is the page's own field, and may be null.
std::string report_json(const Report& report, ShownDiff shown = ShownDiff::redacted, const JsonText* layout = nullptr);

}  // namespace netsplit::drill
