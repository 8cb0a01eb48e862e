#include <fmt/format.h>

#include "core/checkers/streams/streams.h"

namespace netsplit::checkers::streams {
namespace {

struct Told {
  std::string_view name;
  Harm harm;
  /// {0} is the key, {1} and {2} are the first record of the witness and its offset, {3} and {4} the second, {5} and {6}
  /// the third.
  std::string_view why;
};

constexpr std::string_view kSentBack = "One producer sent {1} before {3}, but key {0} has them in the other order.";
constexpr std::string_view kPolledBack =
    "After offset {2} of key {0}, the same consumer was given offset {4} instead of a higher one.";
constexpr std::string_view kSkipped =
    "The consumer went from offset {2} of key {0} to offset {4}, and skipped {5} at offset {6}.";

constexpr std::array<Told, kAnomalies> kTold{{
    {"lost-write", Harm::lost,
     "Record {1} was acknowledged at offset {2} of key {0}. No poll returned it, though one returned offset {4}."},
    {"duplicate", Harm::duplicated, "Key {0} has record {1} twice: at offsets {2} and {4}."},
    {"nonmonotonic-send", Harm::out_of_order, kSentBack},
    {"int-nonmonotonic-send", Harm::out_of_order, kSentBack},
    {"nonmonotonic-poll", Harm::out_of_order, kPolledBack},
    {"int-nonmonotonic-poll", Harm::out_of_order, kPolledBack},
    {"G1a", Harm::read_aborted, "Sending {1} to key {0} failed, but a poll returned it."},
    {"precommitted-read", Harm::read_aborted,
     "A transaction polled its own record {1} of key {0} before it committed."},
    {"G1c", Harm::read_aborted,
     "Each of these transactions polled a record of the next, and the last one of the first. So one of them polled a "
     "record before it was committed."},
    {"inconsistent-offsets", Harm::read_then_gone,
     "A poll returned {1} at offset {2} of key {0}. Later, that offset held {3}."},
    {"poll-skip", Harm::skipped, kSkipped},
    {"int-poll-skip", Harm::skipped, kSkipped},
    {"inconsistent-offsets", Harm::shared_offset, "Offset {2} of key {0} holds both {1} and {3}."},
    {"unsent-read", Harm::never_sent, "A poll returned {1} from key {0}, but nobody had sent it."},
    {"unseen", Harm::stuck,
     "Record {1} of key {0} was acknowledged, and no poll is known to have reached it. It may be lost, it may wait "
     "behind an open transaction, or the consumers may have stopped too early."},
}};

constexpr std::string_view kUnseenBelow =
    "Record {1} was acknowledged at offset {2} of key {0}. No poll shows it, though one returned offset {4}. It is "
    "lost, "
    "unless a poll without a result took it.";

const Told& told(Anomaly anomaly) { return kTold[static_cast<std::size_t>(anomaly)]; }

}  // namespace

std::string_view name_of(Harm harm) {
  static constexpr std::array<std::string_view, kHarms> kNames{"acknowledged and lost",
                                                               "duplicated",
                                                               "out of order within a key",
                                                               "read though aborted or uncommitted",
                                                               "read then gone",
                                                               "skipped by a consumer",
                                                               "two records at one offset",
                                                               "read though never sent",
                                                               "stuck last stable offset"};
  return kNames[static_cast<std::size_t>(harm)];
}

std::string_view name_of(Anomaly anomaly) { return told(anomaly).name; }
Harm harm_of(Anomaly anomaly) { return told(anomaly).harm; }

std::string tell(std::uint32_t step, const StreamHistory& history) {
  const Record& record = history.record_of(step);
  const bool sent = history.steps[step].kind == Step::Kind::send;
  const Offset offset = history.steps[step].offset;
  return fmt::format("{} {} {} key {}{}", sent ? "sent" : "polled", history.values.text(record.value),
                     sent ? "to" : "from", history.keys.text(record.key),
                     offset == kNoOffset ? "" : fmt::format(" at offset {}", offset));
}

std::string tell(Anomaly anomaly, const Witness& witness, const StreamHistory& history) {
  std::array<std::string_view, 3> values;
  std::array<Offset, 3> offsets{};
  for (std::size_t i = 0; i < values.size() && i < witness.size(); ++i) {
    values[i] = history.values.text(history.record_of(witness[i]).value);
    offsets[i] = history.steps[witness[i]].offset;
  }
  const std::string_view why = anomaly == Anomaly::unseen && witness.size() > 1 ? kUnseenBelow : told(anomaly).why;
  return fmt::format(fmt::runtime(why), history.keys.text(history.record_of(witness[0]).key), values[0], offsets[0],
                     values[1], offsets[1], values[2], offsets[2]);
}

}  // namespace netsplit::checkers::streams
