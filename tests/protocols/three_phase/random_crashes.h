#pragma once
#include "core/base/rng.h"
#include "tests/protocols/transaction/systems.h"

namespace netsplit::three_phase {

/// Only what three-phase commit assumes: crashes, on a network that is faster than the timeout. The engine sends all messages of
/// one step at once, so a crash in the middle of a broadcast is staged: some links of the node are cut shortly before it.
/// `return_all`: every node comes back.
inline transaction::Setup with_crashes(Rng& rng, bool return_all) {
  transaction::Setup setup{.protocol = transaction::Protocol::three_phase, .until = "10s"};
  setup.seed = rng.below(1'000'000);
  setup.network = R"("latency": {"uniform": ["1ms", "10ms"]})";
  setup.sync = R"({"uniform": ["1ms", "8ms"]})";
  setup.coordinator = R"(, "timeout": "100ms", "patience": "200ms")";
  setup.participant = R"(, "timeout": "100ms", "prepare_min": "5ms", "prepare_max": "10ms", "refuse": "3s")";
  const auto add = [&](const std::string& fault) { setup.faults += (setup.faults.empty() ? "" : ",") + fault; };
  static constexpr std::string_view kNodes[] = {"tm", "r1", "r2", "r3"};
  for (std::size_t i = 0; i < std::size(kNodes); ++i) {
    if (rng.below(4) <= (i == 0 ? 0 : i - 1)) continue;
    // Mostly near the moment at which it would lead, if all before it have crashed.
    const std::uint64_t at = rng.below(3) == 0 ? rng.below(300) : (i == 0 ? 30 : 130 + 100 * i) + rng.below(60);
    const std::uint64_t dying = 1 + rng.below(50);
    for (std::size_t to = 0; to < std::size(kNodes); ++to)
      if (to != i && rng.below(3) < (to > 1 ? 2U : 1U))
        add(fmt::format(R"({{"at": "{}ms", "do": "cut", "from": "{}", "to": "{}", "one_way": true, "for": "{}ms"}})",
                        at, kNodes[i], kNodes[to], dying));
    const std::uint64_t longest = rng.below(2) == 0 ? 100 : 1500;
    const bool returns = return_all || rng.below(2) == 0;
    const std::string length = returns ? fmt::format(R"(, "for": "{}ms")", 1 + rng.below(longest)) : "";
    add(fmt::format(R"({{"at": "{}ms", "do": "crash", "node": "{}"{}}})", at + dying, kNodes[i], length));
  }
  return setup;
}

}  // namespace netsplit::three_phase
