#pragma once
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/health_probe.h"
#include "core/protocols/importer.h"
#include "core/text/finding.h"
#include "core/text/line_edit.h"
#include "core/text/patch.h"

// What a family adds to `netsplit drill` (core/search/drill): its probing clients, its ordinary faults, and the lines of the user's
// files that make a fault hurt. Nodes that no family speaks for are crashed, paused, slowed down and cut off.
namespace netsplit {

struct WorldSpec;

/// The names of the nodes that a drill adds begin with this.
inline constexpr std::string_view kDrillNodePrefix = "drill-";

/// How a scenario is made ready for the drill. Its own faults and expectations are gone already.
struct DrillSetup {
  Imported scenario;   ///< gets probing clients, and traffic that goes on to the end; `assumed` is reported
  Duration settled{};  ///< faults begin at this moment; a family may only raise it
  int seeds = 3;       ///< a family may only raise it
  /// Claims that a correct set-up breaks under some ordinary fault. `scenario.assumed` must say so.
  std::vector<std::string> ignored_claims = {};
  /// A clause for each thing that could change the answer and that the drill cannot try. Any of them rules out a clean result.
  std::vector<std::string> unknown = {};
  /// Subjects of health that no run is long enough to judge. `scenario.assumed` must say so.
  std::vector<std::string> ignored_subjects = {};
  Duration longest = 2min;  ///< a run goes on for up to this long after `settled` while an outage lasts
  std::span<const UserFile> files = {};
  /// A safer setting than the real default, which the drill assumed. It follows "but only if" in the summary of a clean result.
  std::string caveat = {};
};

/// One step of a fault.
struct FaultStep {
  Duration after{};    ///< since the system has settled
  std::string fields;  ///< of an entry in a scenario's `faults`, without `at` and the braces
  Duration lasts{};    ///< if it ends by itself
};

struct DrillFault {
  std::string kind;  ///< the same for all faults of a sort, as the report lists them: "lose a node"
  std::string name;  ///< unique, and the same for each seed: "node n2 dies"
  std::vector<FaultStep> steps;
  Duration watched{};  ///< how long the run goes on after the system has settled
  /// For a fault that no command can make, such as more load. Such a run starts from the beginning.
  Patch changes = {};
  std::string part = {};  ///< what it is aimed at, if that is one thing: "deployment/web"
};

/// An alarm of health, or a broken claim, in one run of the drill.
struct Harm {
  const DrillFault* fault = nullptr;  ///< null: it happens without any fault
  std::string claim;                  ///< empty for an alarm of health
  std::string kind;                   ///< HealthPeriod::kind
  std::string subject;                ///< HealthPeriod::subject
  Severity severity = Severity::down;
  Time from{};
  Duration length{};
  bool ongoing = false;
  NodeId node = kNobody;
  std::string symptom;
  std::string cause;                       ///< as a probe gives it; may be empty
  std::string reason = {};                 ///< HealthCause::reason
  bool alarm = true;                       ///< a shorter disruption is not judged, but is listed in `run`
  bool of_clients = false;                 ///< `subject` is a group of clients
  bool lasts_with_fault = false;           ///< it ended only because the drill ended the fault
  const std::vector<Harm>* run = nullptr;  ///< all of the same run
};

struct FileEdit {
  /// The name of one of the user's files, or of a new file for settings that none of them can hold.
  std::string file;
  LineEdit edit;
};

/// What in the user's files lets a fault do harm. Harms with the same id are one finding. Without edits, its change is not tested.
struct Weakness : advice::Finding {
  std::string victim;  ///< who is hurt: "deployment/web", "topic orders"
  std::string costs;
  std::vector<FileEdit> edits;
  std::string harm = {};  ///< a clause, where "down" or "degraded" would mislead: "the drain never ends"
};

/// The system under the drill. `files` is empty if the user gave only a scenario, whose text is then the one file to change.
struct DrillSubject {
  std::span<const UserFile> files;
  std::string_view scenario;  ///< after `prepare`
  const World& settled;
  std::span<const Override> overrides = {};
  std::span<const Assumption> assumed = {};
};

struct Drill {
  /// Whether this family lists the faults for the nodes of a role.
  bool (*owns)(std::string_view role);
  /// The next two are called only for a scenario that has such nodes.
  void (*prepare)(const WorldSpec& spec, DrillSetup& setup);
  void (*list_faults)(const DrillSubject& subject, std::vector<DrillFault>& faults);

  /// What a family makes of a harm.
  enum class Judgement : std::uint8_t {
    unexplained,  ///< it is a finding, for which the drill tries the cures of `netsplit cure`
    ordinary,     ///< no set-up avoids it, or another harm of the same run stands for it
    explained,    ///< `weaknesses` has got its causes
    unknown,      ///< it may follow from what was assumed; the `problem` of one weakness says so
  };
  /// After a fix, it is asked again with the patched files, so it may offer one remedy after the other.
  Judgement (*judge)(const DrillSubject& subject, const Harm& harm, std::vector<Weakness>& weaknesses);
  /// Decides what the files leave open about the system itself, so that `prepare` sees the result. May be null.
  void (*assume)(const WorldSpec& spec, DrillSetup& setup) = nullptr;
};

}  // namespace netsplit
