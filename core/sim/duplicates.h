#pragma once
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/describer.h"
#include "core/sim/channel.h"
#include "core/sim/command.h"
#include "core/sim/event_queue.h"
#include "core/sim/record.h"

// A refusal speaks for one copy of a request. Another copy may be accepted, before or long after, and the copy of an old refusal
// may pass for the answer to a later attempt. That may happen at any hop, behind a proxy too, and no client can see it. The engine
// can: from the first duplicate of a run on, the history takes a refused operation as one whose outcome is unknown.
//
// A world keeps that first duplicate as a last line of its script, which is never due. So it goes with every copy of the world, and
// is no part of the hash.
namespace netsplit::duplicates {

using Script = std::shared_ptr<const std::vector<ScriptedCommand>>;

inline bool any(const Script& script) { return !script->empty() && script->back().at == kForever; }

/// A second copy of a message is on its way. TLS turns it away, unless it is early data.
inline void note(Script& script, const Event& copy) {
  if (any(script) || (copy.key != 0 && !(copy.key & passport::kEarly))) return;
  std::vector<ScriptedCommand> lines = *script;
  lines.push_back({kForever, command::DuplicateMessage{copy.cause}});
  script = std::make_shared<const std::vector<ScriptedCommand>>(std::move(lines));
}

/// True if the history must not believe a client that ends an operation so. A failure with a result, such as an aborted
/// transaction, is an answer and stays one.
inline bool in_doubt(const Script& script, Outcome believed, const Value& result) {
  return believed == Outcome::fail && !result && any(script);
}

/// The result of such an operation. Unlike after a time-out, its client goes on as if it had never asked.
struct InDoubt {
  static constexpr std::string_view kName = "refused";
  void describe(Describer& d) const { d.text("but", "a duplicate may have been accepted"); }
  bool operator==(const InDoubt&) const = default;
};

}  // namespace netsplit::duplicates
