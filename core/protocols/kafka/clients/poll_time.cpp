#include "core/protocols/kafka/clients/poll_time.h"

#include <fmt/format.h>

#include <utility>

#include "core/protocols/kafka/clients/consumer.h"
#include "core/text/plain_text.h"

namespace netsplit::kafka {
namespace {

struct PollLimit {
  std::string_view setting;
  Duration value = kLongest;
};

/// The shortest timeout that the records of one poll have to fit into.
PollLimit poll_limit(const ConsumerConfig& c) {
  if (c.in_transactions() && c.producer.transaction_timeout < c.consumer.max_poll_interval)
    return {"transaction.timeout.ms", c.producer.transaction_timeout};
  return c.consumer.group.empty() ? PollLimit{} : PollLimit{"max.poll.interval.ms", c.consumer.max_poll_interval};
}

}  // namespace

std::string time_in_words(Duration d) {
  std::string text = format_duration(d > 10ms ? d - d % ms(1) : d);
  return text.insert(text.find_first_not_of("-0123456789"), " ");
}

Duration mean_of(const Distribution& distribution) {
  if (distribution.kind == Distribution::Kind::constant) return distribution.a;
  if (distribution.kind == Distribution::Kind::uniform) return (distribution.a + distribution.b) / 2;
  constexpr int kDraws = 128;
  Rng rng{1};
  Duration sum{};
  for (int i = 0; i < kDraws; ++i) sum += distribution.draw(rng);
  return sum / kDraws;
}

Duration time_for(std::int64_t records, Duration each) {
  return each > Duration{} && records > kLongest / each ? kLongest : each * records;
}

Duration record_time(const ConsumerConfig& config) {
  Duration sum = mean_of(config.processing);
  Duration longest{};  // of the steps that run together
  for (const service::Step& step : config.handler.steps) {
    if (!step.together) sum += std::exchange(longest, {});
    if (!step.asks() && step.chance == Ratio::one())
      longest = std::max(longest, std::min<Duration>(mean_of(step.time), 24h));
  }
  return sum + longest;
}

Duration ample_poll_time(const ConsumerConfig& config) {
  Duration each = 2 * record_time(config);
  for (const service::Step& step : config.handler.steps) {
    if (step.asks()) each += std::min<Duration>(step.call.timeout, 24h);
    if (!step.asks() && step.chance != Ratio::one()) each += std::min<Duration>(mean_of(step.time), 24h);
  }
  return std::min(kLongestSetting, time_for(config.consumer.max_poll_records, each));
}

std::string poll_overrun(const ConsumerConfig& config, std::int64_t records) {
  const Duration each = record_time(config);
  const PollLimit limit = poll_limit(config);
  if (time_for(records, each) <= limit.value) return {};
  const bool with_steps = each > mean_of(config.processing);
  const bool exact = config.processing.kind == Distribution::Kind::constant && !with_steps;
  const std::string time = (exact ? "" : "about ") + time_in_words(each) + (with_steps ? " (steps included)" : "");
  return fmt::format("{} {} ({})",
                     records == 1 ? fmt::format("one record of {} exceeds", time)
                                  : fmt::format("{} records of {} each exceed", records, time),
                     limit.setting, time_in_words(limit.value));
}

HealthCause poll_overrun_cause(const ConsumerConfig& config, std::int64_t records) {
  return {poll_overrun(config, records), poll_limit(config).setting == "max.poll.interval.ms" ? kLatePollReason : ""};
}

std::int64_t safe_poll_records(const ConsumerConfig& config) {
  const Duration each = record_time(config);
  const Duration allowed = poll_limit(config).value / 2;
  if (time_for(config.consumer.max_poll_records, each) <= allowed) return config.consumer.max_poll_records;
  const std::int64_t fit = std::max<std::int64_t>(1, allowed / each);
  std::int64_t unit = 1;
  while (unit * 10 <= fit) unit *= 10;
  return fit / unit * unit;
}

}  // namespace netsplit::kafka
