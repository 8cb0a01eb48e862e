#include "core/cli/test/live_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <thread>
#include <utility>

#include "core/cli/output.h"
#include "core/cli/progress.h"
#include "core/cli/stop.h"
#include "core/cli/test/process.h"
#include "core/search/command_words.h"
#include "core/search/trial.h"
#include "core/text/json_edit.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"
#include "core/timeline/recorder.h"

namespace netsplit::cli {
namespace {

constexpr std::size_t kKeptLogBytes = 8'000;
constexpr std::size_t kShownLogLines = 10;
constexpr std::size_t kMostOutputBytes = std::size_t{256} << 20;
/// With more lag than this, latencies say more about this machine than about the program.
constexpr Duration kTolerableLag = std::chrono::milliseconds{100};

/// Passes on what the nodes emit for their processes.
struct InputTap {
  std::function<void(NodeId, const std::string&)> deliver;

  static std::span<const Label* const> claims() { return {}; }
  void observe(NodeId node, const Role&, Emitted events, Time, std::vector<Finding>&) const {
    for (const Value& event : events)
      if (const auto* input = event.as<ProcessInput>()) deliver(node, input->line);
  }
  void hash_into(Hasher&) const {}
};

class LiveRun final : RecordSink {
 public:
  LiveRun(const Scenario& scenario, const LiveOptions& options)
      : options_(options), scenario_(tapped(scenario)), trial_(scenario_, {}, scenario_.until, this) {}

  LiveResult run() {
    advance_to(Time{});
    await_first_lines();
    Progress progress;
    const Clock::time_point zero = Clock::now() - now_;
    const auto wall = [&] { return std::chrono::floor<std::chrono::microseconds>(Clock::now() - zero); };
    while (!is_over()) {
      const Time next = std::min(trial_.world().next_event(), scenario_.until);
      wait(next - wall());
      lag_ = std::max<Duration>(lag_, wall() - next);
      advance_to(std::max<Time>(now_, wall()));
      exchange();
      if (progress.due())
        progress.show_text(fmt::format("{} s, {} requests", now_ / ms(1000), trial_.world().operations()));
    }
    return finish();
  }

 private:
  using Clock = std::chrono::steady_clock;
  struct Child {
    std::unique_ptr<Process> process;  ///< Null while the node is down.
    bool is_paused = false;
    std::uint64_t inputs = 0;
    std::optional<Time> last_output;
    std::string log;
  };

  Scenario tapped(Scenario scenario) {
    scenario.spec.monitors.push_back(
        Monitor::of(InputTap{[this](NodeId node, const std::string& line) { deliver(node, line); }}));
    return scenario;
  }

  /// A node's first line, which is `init`, starts its process.
  void deliver(NodeId node, const std::string& line) {
    Child& child = children_[node];
    if (!child.process) child = {.process = std::make_unique<Process>(options_.command)};
    ++child.inputs;
    child.process->send_line(line);
    if (options_.prints_messages) complain(one_line(line, 2'000) + '\n');
  }

  void record(RecordId, const Record& r) override {
    const auto found = children_.find(r.node);
    if (found == children_.end() || !found->second.process) return;
    if (r.kind == RecordKind::crashed || r.kind == RecordKind::removed) found->second.process.reset();
    if (r.kind == RecordKind::paused || r.kind == RecordKind::resumed)
      found->second.process->pause(found->second.is_paused = r.kind == RecordKind::paused);
  }
  void invoked(OpId, RecordId, NodeId, Time, const Value&) override {}
  void completed(OpId, RecordId, Time, Outcome, const Value&) override {}

  bool is_over() const {
    const std::vector<Monitor>& monitors = trial_.world().monitors();
    const auto still_waits = [](const Monitor& monitor) { return monitor.waits() && monitor.deadline() != kForever; };
    return stop_when_asked() || now_ >= scenario_.until || output_bytes_ > kMostOutputBytes ||
           trial_.run().stopped_because() || std::none_of(monitors.begin(), monitors.end(), still_waits);
  }

  void advance_to(Time moment) {
    while (!trial_.advance_to(moment, kEventsBetweenLooks)) {}
    now_ = moment;
  }

  /// Virtual time stands still while the processes start, so that a slow runtime misses no request.
  void await_first_lines() {
    const Clock::time_point deadline = Clock::now() + std::chrono::seconds{10};
    const auto is_silent = [](const auto& child) {
      return child.second.process && !child.second.is_paused && !child.second.last_output;
    };
    while (!is_over() && std::any_of(children_.begin(), children_.end(), is_silent)) {
      if (Clock::now() > deadline)
        return tell(std::find_if(children_.begin(), children_.end(), is_silent)->first, true,
                    "the process printed no line within 10 s of init. Does it end each message with a newline, and "
                    "flush standard output?");
      wait(ms(20));
      exchange();
    }
  }

  void wait(Duration longest) const {
    if (longest < ms(1)) return std::this_thread::sleep_for(std::min(longest, us(100)));
    std::vector<pollfd> descriptors;
    for (const auto& [node, child] : children_)
      if (child.process && !child.is_paused) child.process->add_descriptors(descriptors);
    poll(descriptors.data(), static_cast<nfds_t>(descriptors.size()),
         static_cast<int>(std::min(longest, ms(50)) / ms(1)));
  }

  void exchange() {
    for (auto& [node, child] : children_) {
      if (child.process && !child.is_paused) keep_log(node, child.process->exchange());
      while (child.process && !child.is_paused && !is_over()) {
        auto line = child.process->take_line();
        if (!line && !child.process->ending()) break;
        tell(node, !line, line ? *std::move(line) : "the process " + *child.process->ending());
      }
    }
  }

  void keep_log(NodeId node, const std::string& text) {
    std::string& log = children_[node].log;
    log += text;
    if (log.size() > 2 * kKeptLogBytes) log.erase(0, log.size() - kKeptLogBytes);
    if (options_.prints_logs)
      for (const std::string_view line : words_in(text, "\n"))
        complain(fmt::format("{}: {}\n", trial_.world().host(node).name, one_line(line, 2'000)));
  }

  /// Each output gets a nanosecond without any other event, so that the replay has them in the same order.
  void tell(NodeId node, bool has_ended, std::string text) {
    do advance_to(now_ + Duration{1});
    while (trial_.world().now() == now_);
    if (is_over() || trial_.world().state(node) != HostState::up) return;
    children_[node].last_output = now_;
    output_bytes_ += sizeof(ProcessOutput) + text.size();
    outputs_.push_back({now_, node, children_[node].inputs, has_ended, std::move(text)});
    trial_.place(command::Tell{node, Value::of(outputs_.back())}, now_);
    advance_to(now_);
  }

  /// The node that broke a claim, or else the one that has been silent for longest.
  NodeId suspect() const {
    for (const Violation& violation : trial_.world().violations())
      if (children_.contains(violation.node)) return violation.node;
    if (trial_.world().stop() && !outputs_.empty()) return outputs_.back().node;
    return std::min_element(children_.begin(), children_.end(),
                            [](const auto& a, const auto& b) { return a.second.last_output < b.second.last_output; })
        ->first;
  }

  std::string log_of(NodeId node) const {
    const std::vector<std::string_view> lines = words_in(children_.at(node).log, "\n");
    const std::string& name = trial_.world().host(node).name;
    std::string text =
        lines.empty() ? name + " wrote nothing on standard error.\n" : fmt::format("The end of {}'s log:\n", name);
    for (const std::string_view line : std::span(lines).last(std::min(lines.size(), kShownLogLines)))
      text += fmt::format("  {}\n", one_line(line, 200));
    return text;
  }

  std::string fault_lines() const {
    const Recorder no_messages;
    std::vector<std::string> lines;
    for (const ScriptedCommand& line : scenario_.spec.script)
      if (const std::vector nodes{node_of(line.command)}; line.at <= now_ && line.command.posts.empty())
        lines.push_back(fmt::format("  {}: {}\n", duration_text(line.at),
                                    search::words_for(line.command, nodes, trial_.world(), no_messages)));
    std::string text = lines.empty() ? "" : "The last faults:\n";
    for (const std::string& line : std::span(lines).last(std::min(lines.size(), kShownLogLines))) text += line;
    return text;
  }

  LiveResult finish() {
    const Time end = std::min(std::max(now_, trial_.world().now()) + us(1), scenario_.until);
    trial_.end_at(end);
    while (!trial_.advance(kEventsBetweenLooks)) {}
    LiveResult result{
        search::seed_result(trial_), with_json(scenario_.text, "/until", quoted_json(format_duration(end))), lag_, {}};
    search::SeedResult& verdict = result.verdict;
    if (verdict.status == search::Status::holds && !why_unjudged(trial_.world()).empty()) {
      verdict.status = search::Status::unknown;
      verdict.why = stop_when_asked()
                        ? "the test was interrupted"
                        : fmt::format("a flood: the processes printed more than {} MB", kMostOutputBytes >> 20);
    }
    if (lag_ > kTolerableLag) verdict.figures.median_latency.reset();
    if (lag_ > kTolerableLag && is_statistical(verdict.claim)) {
      verdict.status = search::Status::unknown;
      verdict.why += ", but this machine was too busy for latencies to count";
    }
    const bool has_failed =
        trial_.world().stop() || (scenario_.spec.script.empty() && verdict.figures.served < verdict.figures.operations);
    if (verdict.status != search::Status::holds && has_failed && !children_.empty()) result.log = log_of(suspect());
    if (verdict.status != search::Status::holds) result.log += fault_lines();
    children_.clear();
    if (output_bytes_ > kMostOutputBytes / 4)
      result.recording.clear();
    else
      result.recording = with_json(result.recording, "/recording", quoted_json(pack_recording(outputs_)));
    return result;
  }

  const LiveOptions& options_;
  std::map<NodeId, Child> children_;
  std::vector<ProcessOutput> outputs_;
  std::size_t output_bytes_ = 0;
  Time now_{};
  Duration lag_{};
  Scenario scenario_;
  search::Trial trial_;
};

}  // namespace

LiveResult run_live(const Scenario& scenario, const LiveOptions& options) {
  // An interrupt or a closed terminal must end the loop, so that the processes are killed.
  stop_when_asked();
  for (const int other : {SIGHUP, SIGQUIT})
    static_cast<void>(std::signal(other, [](int) { static_cast<void>(std::raise(SIGTERM)); }));
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  return LiveRun(scenario, options).run();
}

}  // namespace netsplit::cli
