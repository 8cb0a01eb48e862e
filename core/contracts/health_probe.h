#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/ids.h"
#include "core/base/time.h"

// What a family adds to the health of a run (core/timeline/health.h): things that its users would notice although no request of a
// simulated client shows them, and the causes behind them.
namespace netsplit {

class World;

enum class Severity : std::uint8_t {
  none,      ///< no finding by itself; `why` gives it as a cause when health is bad or a claim breaks at that time
  degraded,  ///< users get less than they asked for
  down,      ///< they get nothing
};

/// Something that is wrong at one moment. Consecutive samples with the same kind and subject make one period.
struct HealthCondition {
  std::string_view kind;     ///< a constant: "not ready", "no writes", "long lock wait"
  std::string_view subject;  ///< what the user would call it: "deployment/web", "orders-0"
  Severity severity = Severity::degraded;
  NodeId node = kNobody;  ///< where to look
  /// A period that is no longer than this is reported with its length, and is no alarm.
  Duration tolerated = std::chrono::seconds{10};
  /// The subject has not worked yet. If that ends, it was an ordinary start and is not reported. If it does not, health is bad.
  bool starting = false;
  /// It happened at this moment and does not last, like a command that failed. It is reported once, however often it is raised.
  Time once_at = kForever;
};

/// The kind of a condition that says what the run has not put to the test. A longer run need not change that.
inline constexpr std::string_view kNotCheckedKind = "not checked";

/// Why a condition holds.
struct HealthCause {
  HealthCause() = default;
  HealthCause(const char* words) : text(words) {}
  HealthCause(std::string words, std::string id = {}) : text(std::move(words)), reason(std::move(id)) {}
  bool empty() const { return text.empty(); }

  std::string text;
  std::string reason;  ///< An id of the family's own, for the causes that its drill tells apart.
};

/// A condition in words: clauses without a capital or a full stop, with the names of nodes or with `called(id)` (sim/monitor.h).
struct Diagnosis {
  std::string symptom;  ///< "deployment/web has 0 of 2 pods ready"
  /// The setting and the sum: "the container needs 200 MiB and its limit is 128Mi". Empty if the state does not show it.
  HealthCause cause = {};
};

/// Takes what a probe sees in one sample.
class ProbeReport {
 public:
  /// Says that this sample examined something whose being well is a service to users: a workload, a partition. Without any such
  /// call and without clients, health is unknown. `what` is a constant in the plural: "workloads".
  virtual void checked(std::string_view what) = 0;

  /// `diagnose` returns a Diagnosis. It is called for each sample while its words change, and then for fewer and fewer.
  template <class Diagnose>
  void raise(const HealthCondition& condition, const Diagnose& diagnose) {
    if (take(condition)) explain(diagnose());
  }

 protected:
  ~ProbeReport() = default;
  /// True if explain is to follow.
  virtual bool take(const HealthCondition& condition) = 0;
  virtual void explain(Diagnosis diagnosis) = 0;
};

/// Samples the world at even intervals, some hundred times a run, and once at its end. It may remember earlier samples, by value:
/// a copy goes on independently. All its samples together may cost a few percent of the run, so a sample in which all is well
/// should allocate nothing.
using HealthProbe = std::function<void(const World& world, ProbeReport& report)>;

}  // namespace netsplit
