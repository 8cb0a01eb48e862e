#include "core/protocols/kv/recorded.h"

#include <algorithm>

namespace netsplit::kv {
namespace {

constexpr Label kNext{"next"};
constexpr std::size_t kLongestCalls = 1u << 20;

std::uint32_t milliseconds(const Outbox& out) {
  return static_cast<std::uint32_t>(std::chrono::duration_cast<std::chrono::milliseconds>(out.elapsed()).count());
}

}  // namespace

void RecordedConfig::options(Options& o) {
  o.text(kRecordedCallsOption, calls, kLongestCalls,
         "What it asked and was answered, one call a line, as in a history that is dropped on the page.");
}

void Recorded::start(Outbox& out) {
  for (RecordedCall& call : read_calls(config.calls)) calls.push_back(std::move(call));
  go_on(milliseconds(out), out);
}

void Recorded::timeout(Timer, Outbox& out) { go_on(milliseconds(out), out); }

/// All that is due, in the order in which it was recorded, and the next moment at which something is.
void Recorded::go_on(std::uint32_t now, Outbox& out) {
  const auto due = [](const Asked& a, const Asked& b) { return a.answered < b.answered; };
  for (;;) {
    const auto first = std::min_element(open.begin(), open.end(), due);
    const std::uint32_t answer = first == open.end() ? RecordedCall::kNever : first->answered;
    const std::uint32_t ask = next < calls.size() ? calls[next].asked : RecordedCall::kNever;
    const std::uint32_t soonest = std::min(answer, ask);
    if (soonest == RecordedCall::kNever) return;
    if (soonest > now) return out.arm(kNext, ms(soonest - now));
    if (answer <= ask) {
      const RecordedCall& call = calls[first->call];
      const bool failed = call.spoken && !call.result.found;
      out.complete(first->op, failed ? Outcome::fail : Outcome::ok,
                   call.told && !call.spoken ? Value::of(call.result) : Value());
      open.erase(first);
      ++answered;
    } else {
      const RecordedCall& call = calls[next];
      const OpId op = call.spoken ? out.invoke(Spoken{call.op.value}) : out.invoke(call.op);
      if (calls[next].answered != RecordedCall::kNever) open.push_back({calls[next].answered, next, op});
      ++next;
    }
  }
}

void Recorded::describe(Describer& d) const {
  d.standing(open.empty() ? "thinking" : "waiting", open.empty() ? Tone::plain : Tone::active);
  d.number("operations", next);
  d.number("ok", static_cast<std::int64_t>(answered), {}, Tone::good);
  d.number("never answered", static_cast<std::int64_t>(next - answered - open.size()), {}, Tone::waiting);
}

}  // namespace netsplit::kv
