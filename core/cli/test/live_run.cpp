#include "core/cli/test/live_run.h"

#include <algorithm>
#include <memory>
#include <thread>

namespace netsplit::cli {
namespace {

class LiveRun final : ProcessRun {
 public:
  LiveRun(const Scenario& scenario, const ProcessOptions& options) : ProcessRun(scenario, scenario.until, options) {}

  LiveResult run() {
    advance_to(Time{});
    await_first_lines();
    const Clock::time_point zero = Clock::now() - now();
    const auto wall = [&] { return std::chrono::floor<std::chrono::microseconds>(Clock::now() - zero); };
    Duration lag{};
    while (!is_over()) {
      const Time next = next_event();
      wait(next - wall());
      lag = std::max<Duration>(lag, wall() - next);
      advance_to(std::max<Time>(now(), wall()));
      exchange();
      show_progress();
    }
    return {finish(), lag};
  }

 private:
  using Clock = std::chrono::steady_clock;

  std::unique_ptr<Process> start_process(NodeId) override { return std::make_unique<Process>(launch()); }

  /// Virtual time stands still while the processes start, so that a slow runtime misses no request.
  void await_first_lines() {
    const Clock::time_point deadline = Clock::now() + std::chrono::seconds{10};
    const auto is_silent = [](const auto& child) { return child.second.runs() && !child.second.last_output; };
    while (!is_over() && std::any_of(children().begin(), children().end(), is_silent)) {
      if (Clock::now() > deadline)
        return tell_failure(
            std::find_if(children().begin(), children().end(), is_silent)->first,
            "the process printed no line within 10 s of init. Does it end each message with a newline, and "
            "flush standard output?");
      wait(ms(20));
      exchange();
    }
  }

  void wait(Duration longest) const {
    if (longest < ms(1)) return std::this_thread::sleep_for(std::min(longest, us(100)));
    std::vector<pollfd> descriptors;
    for (const auto& [node, child] : children())
      if (child.runs()) child.process->add_descriptors(descriptors);
    poll(descriptors.data(), static_cast<nfds_t>(descriptors.size()),
         static_cast<int>(std::min(longest, ms(50)) / ms(1)));
  }

  void exchange() {
    for (const auto& [node, child] : children()) {
      if (!child.runs()) continue;
      child.process->write_input();
      read_output(node);
      while (tell_next_output(node)) {}
    }
  }
};

}  // namespace

LiveResult run_live(const Scenario& scenario, const ProcessOptions& options) {
  LiveResult result = LiveRun(scenario, options).run();
  if (result.lag <= kTolerableLag) return result;
  search::SeedResult& verdict = result.verdict;
  verdict.figures.median_latency.reset();
  if (is_statistical(verdict.claim)) {
    verdict.status = search::Status::unknown;
    verdict.why += ", but this machine was too busy for latencies to count";
  }
  return result;
}

}  // namespace netsplit::cli
