#include "core/checkers/streams/streams.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <initializer_list>
#include <string>

#include "core/formats/read_history.h"
#include "tests/checkers/streams/random_streams.h"

namespace netsplit::checkers::streams::streams_test {
namespace {

std::string event(int process, std::string_view type, std::string_view f, std::string_view value,
                  std::string_view more = {}) {
  return fmt::format("{{:process {}, :type :{}, :f :{}, :value [{}] {}}}\n", process, type, f, value, more);
}

std::string txn(int process, std::string_view asked, std::string_view type, std::string_view told,
                std::string_view more = {}) {
  return event(process, "invoke", "txn", asked) + event(process, type, "txn", told, more);
}

/// To key x.
std::string send(int process, std::string_view value, int offset, std::string_view type = "ok") {
  return txn(process, fmt::format("[:send :x {}]", value), type, fmt::format("[:send :x [{} {}]]", offset, value));
}

std::string poll(int process, std::string_view pairs, std::string_view type = "ok", std::string_view more = {}) {
  return txn(process, "[:poll]", type, fmt::format("[:poll {{:x [{}]}}]", pairs), more);
}

std::string move_to(int process, std::string_view f, std::string_view keys, std::string_view type = "ok",
                    std::string_view more = {}) {
  return event(process, "invoke", f, keys, more) + event(process, type, f, keys, more);
}

const std::string kRewind = move_to(1, "assign", ":x", "ok", ":seek-to-beginning? true");
const std::string kSent = send(0, "a", 0) + send(0, "b", 1) + send(0, "c", 5);
const std::string kSentAndPolled = kSent + poll(9, "[0 a] [1 b] [5 c]");

StreamHistory history_of(std::string_view text) {
  auto read = read_history(text);
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::get<StreamHistory>(std::move(std::get<ReadHistory>(read).history));
}

/// The names of the anomalies, one for each case.
std::string found(std::string_view text) {
  const StreamVerdict verdict = check_streams(history_of(text));
  std::string names;
  for (std::size_t i = 0; i < kAnomalies; ++i)
    for (std::size_t n = 0; n < verdict.cases[i].count; ++n)
      names += fmt::format("{}{}", names.empty() ? "" : " ", name_of(static_cast<Anomaly>(i)));
  return names;
}

/// The lines of the first witness, and its sentence.
std::string why(std::string_view text, Anomaly anomaly) {
  const StreamHistory history = history_of(text);
  const StreamVerdict verdict = check_streams(history);
  REQUIRE(verdict.of(anomaly).count > 0);
  const Witness& witness = verdict.of(anomaly).witnesses[0];
  std::string said;
  for (const std::uint32_t step : witness) said += fmt::format("{} ", history.operation_of(step).line);
  return said + tell(anomaly, witness, history);
}

}  // namespace

TEST_CASE("a record is lost when consumers went beyond it, and unseen when they did not", "[streams]") {
  CHECK(found(kSentAndPolled).empty());
  CHECK(found(kSent + poll(1, "[1 b] [5 c]")) == "lost-write");
  CHECK(why(kSent + poll(1, "[5 c]"), Anomaly::lost_write) ==
        "2 8 Record a was acknowledged at offset 0 of key x. No poll returned it, though one returned offset 5.");
  CHECK(found(kSent + poll(1, "[0 a]")) == "unseen unseen");
  const StreamVerdict behind = check_streams(history_of(kSent + poll(1, "[0 a]")));
  CHECK(behind.answer() == Answer::unknown);
  CHECK(behind.answer(Harm::stuck) == Answer::unknown);
  CHECK(behind.answer(Harm::duplicated) == Answer::holds);
  CHECK(found(kSent + txn(1, "[:send :y d]", "ok", "[:send :y [9 d]]") + poll(2, "[0 a] [1 b]") +
              txn(2, "[:poll]", "ok", "[:poll {:y [[9 d]]}]")) == "unseen");
  CHECK(found(send(2, "z", -1) + kSentAndPolled) == "unseen");
  CHECK(found(kSent + poll(1, "[0 a]", "fail") + poll(2, "[1 b] [5 c]")).empty());
}

TEST_CASE("a poll whose result is not told may have taken what seems lost", "[streams]") {
  const std::string untold = txn(2, "[:poll]", "info", "[:poll]");
  CHECK(found(kSent + untold + poll(1, "[1 b] [5 c]")) == "unseen");
  CHECK(found(untold + kSent + poll(1, "[1 b] [5 c]")) == "lost-write");
  CHECK(found(kSent + untold + kRewind + poll(1, "[1 b] [5 c]")) == "lost-write");
  CHECK(found(kSent + untold + poll(1, "[0 a] [5 c]")) == "lost-write int-poll-skip");
  CHECK(found(kSent + poll(1, "[0 a] [5 c]") + txn(2, "[:poll]", "ok", "[:poll]")) == "int-poll-skip unseen");
}

TEST_CASE("a send of unknown end counts once one of its records is polled", "[streams]") {
  const std::string both = txn(2, "[:send :x z] [:send :y z]", "info", "[:send :x [3 z]] [:send :y [0 z]]");
  CHECK(found(both + kSentAndPolled).empty());
  CHECK(found(both + kSentAndPolled + txn(3, "[:poll]", "ok", "[:poll {:y [[0 z]]}]")) == "lost-write int-poll-skip");
  CHECK(found(send(2, "z", 1, "info") + kSentAndPolled).empty());
  CHECK(found(send(2, "z", 1, "fail") + kSentAndPolled).empty());
  CHECK(found(event(2, "invoke", "send", "[:send :x z]") + poll(1, "[7 z]")).empty());
}

TEST_CASE("a record at two offsets is duplicated, and one that is polled twice is not", "[streams]") {
  const std::string twice = send(0, "a", 0) + poll(1, "[0 a] [1 a] [2 a]");
  CHECK(found(twice) == "duplicate");
  CHECK(why(twice, Anomaly::duplicate) == "2 4 Key x has record a twice: at offsets 0 and 1.");
  CHECK(found(kSentAndPolled + poll(1, "[0 a]")).empty());
  CHECK(found(kSentAndPolled + txn(1, "[:send :y a]", "ok", "[:send :y [3 a]]")) == "unseen");
}

TEST_CASE("an offset that holds another record after a poll is read then gone", "[streams]") {
  const std::string gone = send(0, "a", 0) + poll(1, "[0 a]") + send(2, "b", 0) + poll(3, "[0 b]");
  CHECK(found(gone) == "inconsistent-offsets");
  CHECK(why(gone, Anomaly::replaced) == "4 8 A poll returned a at offset 0 of key x. Later, that offset held b.");
  const std::string overwritten = send(0, "a", 0) + send(2, "b", 0) + poll(3, "[0 b]");
  CHECK(found(overwritten) == "lost-write inconsistent-offsets");
  CHECK(why(overwritten, Anomaly::inconsistent_offsets) == "2 4 Offset 0 of key x holds both a and b.");
  CHECK(check_streams(history_of(overwritten)).answer(Harm::read_then_gone) == Answer::holds);
}

TEST_CASE("a consumer is given only what was sent and committed", "[streams]") {
  CHECK(why(send(0, "a", 0, "fail") + poll(1, "[0 a]"), Anomaly::aborted_read) ==
        "2 4 Sending a to key x failed, but a poll returned it.");
  CHECK(found(kSentAndPolled + send(2, "z", 3, "fail") + poll(1, "[3 z]")) == "G1a");
  CHECK(found(send(0, "a", 0, "info") + poll(1, "[0 a]")).empty());
  CHECK(found(txn(0, "[:send :x a] [:poll]", "ok", "[:send :x [0 a]] [:poll {:x [[0 a]]}]")) == "precommitted-read");
  CHECK(found(poll(1, "[0 a]")) == "unsent-read");
  CHECK(found(poll(1, "[0 a]") + send(0, "a", 0)) == "unsent-read");
  CHECK(
      found(event(0, "invoke", "send", "[:send :x a]") + poll(1, "[0 a]") + event(0, "ok", "send", "[:send :x [0 a]]"))
          .empty());
}

TEST_CASE("transactions may write between one another, but not read one another", "[streams]") {
  const std::string begun =
      event(0, "invoke", "txn", "[:send :x a] [:poll]") + event(1, "invoke", "txn", "[:send :y b] [:poll]");
  const std::string first = event(0, "ok", "txn", "[:send :x [0 a]] [:poll {:y [[0 b]]}]");
  const std::string cycle = begun + first + event(1, "ok", "txn", "[:send :y [0 b]] [:poll {:x [[0 a]]}]");
  CHECK(found(cycle) == "G1c");
  CHECK(why(cycle, Anomaly::read_cycle).starts_with("3 4 4 3 Each of these"));
  CHECK(found(begun + first + event(1, "ok", "txn", "[:send :y [0 b]] [:poll {}]") + poll(2, "[0 a]")).empty());
  CHECK(found(txn(0, "[:send :x a] [:send :x d]", "ok", "[:send :x [0 a]] [:send :x [3 d]]") +
              txn(1, "[:send :x b] [:send :x c]", "ok", "[:send :x [1 b]] [:send :x [2 c]]") +
              poll(2, "[0 a] [1 b] [2 c] [3 d]"))
            .empty());
}

TEST_CASE("the records of one producer keep their order in a key", "[streams]") {
  const std::string polled = poll(9, "[0 b] [1 a]");
  CHECK(why(send(0, "a", 1) + send(0, "b", 0) + polled, Anomaly::nonmonotonic_send) ==
        "2 4 One producer sent a before b, but key x has them in the other order.");
  CHECK(found(send(0, "a", 1) + send(1, "b", 0) + polled).empty());
  CHECK(found(send(0, "a", 1, "info") + send(0, "b", 0) + polled).empty());
  const std::string unanswered = txn(0, "[:send :x a] [:send :x b]", "info", "[:send :x a] [:send :x b]");
  CHECK(found(unanswered + polled) == "int-nonmonotonic-send");
  CHECK(why(unanswered + polled, Anomaly::int_nonmonotonic_send).starts_with("2 2 4 4 "));
}

TEST_CASE("a consumer neither skips nor goes back unless it is moved", "[streams]") {
  struct Case {
    std::string first, next, anomaly;
  };
  for (const Case& c : {Case{"[0 a]", "[5 c]", "poll-skip"}, Case{"[0 a] [1 b]", "[1 b]", "nonmonotonic-poll"}}) {
    const auto with = [&](const std::string& between) {
      return found(kSentAndPolled + poll(1, c.first) + between + poll(1, c.next));
    };
    CHECK(with("") == c.anomaly);
    CHECK(with(move_to(1, "assign", ":x :y")) == c.anomaly);
    CHECK(with(move_to(1, "assign", ":y", "fail")) == c.anomaly);
    CHECK(with(move_to(2, "assign", ":y")) == c.anomaly);
    CHECK(with(move_to(1, "assign", ":y") + move_to(1, "assign", ":x")).empty());
    CHECK(with(move_to(1, "assign", ":x", "info")).empty());
    CHECK(with(move_to(1, "crash", "", "info")).empty());
    CHECK(with(move_to(1, "subscribe", ":x")).empty());
    CHECK(with(kRewind).empty());

    const std::string told = fmt::format("[:poll {{:x [{}]}}] [:poll {{:x [{}]}}]", c.first, c.next);
    const std::string group = kSentAndPolled + move_to(1, "subscribe", ":x");
    CHECK(found(group + txn(1, "[:poll] [:poll]", "ok", told)) == "int-" + c.anomaly);
    CHECK(found(group + txn(1, "[:poll] [:poll]", "ok", told, ":rebalance-log [{:keys [:y]}]")) == "int-" + c.anomaly);
    CHECK(found(group + txn(1, "[:poll] [:poll]", "ok", told, ":rebalance-log ({:keys [:x]})")).empty());
  }
  CHECK(why(kSentAndPolled + poll(1, "[0 a]") + poll(1, "[5 c]"), Anomaly::poll_skip) ==
        "10 12 4 The consumer went from offset 0 of key x to offset 5, and skipped b at offset 1.");
}

TEST_CASE("a consumer goes back after a failed transaction, and may after one of unknown end", "[streams]") {
  const std::string begun = kSentAndPolled + poll(1, "[0 a]");
  CHECK(found(begun + poll(1, "[1 b]", "fail") + poll(1, "[1 b]")).empty());
  CHECK(found(begun + poll(1, "[1 b]", "fail") + poll(1, "[5 c]")) == "poll-skip");
  CHECK(found(begun + poll(1, "[1 b]", "info") + poll(1, "[1 b]")).empty());
  CHECK(found(begun + poll(1, "[1 b]", "info") + poll(1, "[5 c]")).empty());
  CHECK(found(begun + txn(1, "[:poll]", "fail", "[:poll]") + poll(1, "[5 c]")).empty());
  CHECK(found(begun + txn(1, "[:poll]", "fail", "[:poll]") + poll(1, "[0 a]")) == "nonmonotonic-poll");
}

TEST_CASE("sends and polls are read in each of Jepsen's formats", "[streams]") {
  CHECK(found(R"([{"process": 0, "type": "invoke", "f": "crash", "value": null},
    {"process": 1, "type": "invoke", "f": "send", "value": [["send", 7, [1, 2]]]},
    {"process": 1, "type": "fail", "f": "send", "value": [["send", 7, [1, 2]]]},
    {"process": "nemesis", "type": "info", "f": "kill"},
    {"process": 1, "type": "invoke", "f": "poll", "value": [["poll"]]},
    {"process": 1, "type": "ok", "f": "poll", "value": [["poll", {"7": [[4611686018427387904, [1, 2]]]}]]}])") ==
        "G1a");
  // history.txt does not say that this assign seeks to the beginning.
  const std::string polled = "0 :invoke :poll [[:poll]]\n0 :ok :poll [[:poll {\"9\" [[0N 1]]}]]\n";
  const std::string begun = "0 :invoke :send [[:send \"9\" 1]]\n0 :ok :send [[:send \"9\" [0 1]]]\n" + polled;
  CHECK(found(begun + polled) == "nonmonotonic-poll");
  CHECK(found(begun + "0 :invoke :assign [\"9\"]\n0 :ok :assign [\"9\"]\n" + polled).empty());
  CHECK(found(move_to(0, "debug-topic-partitions", ":x") + kSentAndPolled).empty());
}

TEST_CASE("a history of sends and polls that cannot be judged is refused with its line", "[streams]") {
  const auto refusal = [](const std::string& text) { return std::get<InputError>(read_history(text)).line(); };
  CHECK(refusal(kSent + send(1, "a", 9)).starts_with(R"(line 7: found "a" sent to key "x" as in line 1)"));
  CHECK(refusal(kSent + poll(1, "[9223372036854775808 a]")).starts_with("line 8: found the offset"));
  CHECK(refusal(kSent + poll(1, "a")).starts_with("line 8: found no result of a poll"));
  CHECK(refusal(kSent + move_to(1, "seek", ":x")).starts_with(R"(line 7: found "seek" among sends and polls)"));
  CHECK(refusal(kSent + event(1, "ok", "poll", "[:poll {}]")).starts_with("line 7: found the end of a poll"));
  CHECK(
      refusal(kSent + txn(1, "[:send :x d]", "ok", "[:send :x [6 e]]")).starts_with("line 8: found \"[send x [6 e]]"));
  CHECK(refusal(kSent + txn(1, "[:r :x nil]", "ok", "")).starts_with("line 7: found no send or poll"));
}

TEST_CASE("random histories of a sound log pass, and a planted fault is found, at offsets of any size", "[streams]") {
  for (std::uint64_t seed = 0; seed < 40; ++seed) {
    CAPTURE(seed);
    RandomStreams how{.most_steps = 1 + static_cast<std::size_t>(seed % 5), .groups = seed % 2 == 1};
    if (seed % 4 > 1) {
      how.first_offset = Offset{1} << 62;
      how.widest_gap = Offset{1} << 50;
    }
    CHECK(found(random_streams(how, seed)).empty());
    for (const Anomaly fault :
         {Anomaly::lost_write, Anomaly::duplicate, Anomaly::aborted_read, Anomaly::int_poll_skip}) {
      CAPTURE(name_of(fault));
      how.fault = fault;
      const StreamVerdict verdict = check_streams(history_of(random_streams(how, seed)));
      CHECK(verdict.of(fault).count > 0);
      for (std::size_t i = 0; i < kHarms; ++i) {
        const auto harm = static_cast<Harm>(i);
        // Consumers that go past a lost record skip it.
        if (harm != harm_of(fault) && (fault != Anomaly::lost_write || harm != Harm::skipped))
          CHECK(verdict.answer(harm) == Answer::holds);
      }
    }
  }
}

}  // namespace netsplit::checkers::streams::streams_test
