#include "core/formats/read_history.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/history/list_text.h"
#include "core/checkers/linearizability/linearizability.h"
#include "tests/formats/format_samples.h"

namespace netsplit::read_history_test {
using namespace netsplit::checkers;

namespace {

ReadHistory taken(std::string_view text) {
  auto read = read_history(text);
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::move(std::get<ReadHistory>(read));
}

History read(std::string_view text) { return std::get<History>(taken(text).history); }

bool linearizable(const History& h) { return check_linearizability(h, *guess_model(h)).answer == Answer::holds; }

std::string error_in(std::string_view text) {
  const auto read = read_history(text);
  const auto* error = std::get_if<InputError>(&read);
  return error ? error->line() : "";
}

std::string told(const History& h, std::size_t nth) { return tell(h.calls.at(nth), h.atoms); }

}  // namespace

TEST_CASE("each format takes its own samples, and no other does") {
  for (const FormatSample& sample : kFormatSamples) {
    INFO(sample.text);
    for (const HistoryFormat& format : history_formats()) {
      INFO(format.name);
      CHECK(format.recognises(sample.text) == (format.name == sample.format));
    }
    CHECK_FALSE(taken(sample.text).format.empty());
  }
  for (const HistoryFormat& format : history_formats())
    CHECK(std::any_of(std::begin(kFormatSamples), std::end(kFormatSamples),
                      [&](const FormatSample& sample) { return sample.format == format.name; }));
}

TEST_CASE("a history without its beginning or its end is read, or refused in one line") {
  const auto is_answered = [](std::string_view text) {
    const auto read = read_history(text);
    const auto* error = std::get_if<InputError>(&read);
    return !error || (!error->message.empty() && error->line().find('\n') == std::string::npos);
  };
  for (const FormatSample& sample : kFormatSamples)
    for (std::size_t cut = 0; cut < sample.text.size(); ++cut)
      for (const std::string_view part : {sample.text.substr(0, cut), sample.text.substr(cut)}) {
        INFO(part);
        REQUIRE(is_answered(std::string(part)));  // a copy, so that a sanitizer sees a read past its end
      }
}

TEST_CASE("operations in EDN are read as Knossos writes them") {
  const History h = read(R"({:process 0 :type :invoke :f :write :value 3}
{:process 1 :type :invoke :f :read :value nil}
{:process 0 :type :ok :f :write :value 3}
{:process 1 :type :ok :f :read :value 3}
{:process 1 :type :invoke :f :cas :value [3 4]}
{:process 1 :type :fail :f :cas :value [3 4]})");
  REQUIRE(h.calls.size() == 2);
  CHECK(told(h, 0) == "write 3 to it");
  CHECK(told(h, 1) == "read it: 3");
  CHECK(h.calls[1].invoked < h.calls[0].answered);
  CHECK(h.calls[1].origin == 2);
  CHECK(guess_model(h)->name == "register");
}

TEST_CASE("a vector of operations is a history too, and what Jepsen does to the system is none of it") {
  const History h = read(
      "[#jepsen.history.Op{:process :nemesis, :type :info, :f :start, :value nil}\n"
      " {:process 5, :type :invoke, :f :enqueue, :value 1, :time 17}\n"
      " {:process 5, :type :info, :f :enqueue, :value 1, :error :timeout}]");
  REQUIRE(h.calls.size() == 1);
  CHECK_FALSE(h.calls[0].known());
  CHECK(h.processes == std::vector<std::string>{"5"});
}

TEST_CASE("keys may come as :key") {
  const History h = read(R"({:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}
{:process 0, :type :ok, :f :append, :key "0", :value "x 0 0 y"}
{:process 0, :type :invoke, :f :get, :key "7", :value nil}
{:process 0, :type :ok, :f :get, :key "7", :value ""}
{:process 1, :type :invoke, :f :cas, :key 9, :value [1 2]}
{:process 1, :type :ok, :f :cas, :key 9, :value [1 2]})");
  REQUIRE(h.calls.size() == 3);
  CHECK(told(h, 0) == "append x 0 0 y to 0");
  CHECK(told(h, 1) == "read 7: nothing");
  CHECK(told(h, 2) == "set 9 from 1 to 2: yes");
}

TEST_CASE("keys of jepsen.independent stand in front of all values") {
  const ReadHistory r = taken(R"({:process 0, :type :invoke, :f :write, :value [4 7]}
{:process 1, :type :invoke, :f :read, :value [5 nil]}
{:process 0, :type :ok, :f :write, :value [4 7]}
{:process 1, :type :ok, :f :read, :value [5 nil]}
{:process 0, :type :invoke, :f :cas, :value [4 [7 8]]}
{:process 0, :type :ok, :f :cas, :value [4 [7 8]]}
{:process 1, :type :invoke, :f :cas, :value ["k" nil "a"]}
{:process 1, :type :fail, :f :cas, :value :timed-out}
{:process 1, :type :invoke, :f :read, :value (4 nil)}
{:process 1, :type :ok, :f :read, :value (4 8)})");
  const History& h = std::get<History>(r.history);
  CHECK(r.format == "operations in EDN, as Jepsen writes it, each with its key in front: [key value]");
  REQUIRE(h.calls.size() == 4);
  CHECK(told(h, 0) == "write 7 to 4");
  CHECK(told(h, 1) == "read 5: nothing");
  CHECK(told(h, 2) == "set 4 from 7 to 8: yes");
  CHECK(told(h, 3) == "read 4: 8");
  CHECK(tell(r.failed_swaps.at(0), h.atoms) == "set k from nothing to a: no");
  CHECK(linearizable(h));
}

TEST_CASE("keys stand in front of elements, amounts, messages and locks as well, and in logs") {
  const auto objects = [](std::string_view events) {
    std::string log;
    for (const std::string& event : items_of(events)) log += "INFO [jepsen worker 0] jepsen.util: 0 " + event + "\n";
    const History h = read(log);
    CHECK(linearizable(h));
    return by_object(h.calls).size();
  };
  CHECK(objects(R"([":invoke :add [1 5]" ":ok :add [1 5]" ":invoke :add [2 6]" ":ok :add [2 6]" ":invoke :read [1 nil]"
                    ":ok :read [1 #{5}]"])") == 2);
  CHECK(objects(R"([":invoke :add [1 5]" ":ok :add [1 5]" ":invoke :add [2 6]" ":ok :add [2 6]" ":invoke :read [2 nil]"
                    ":ok :read [2 6]"])") == 2);
  CHECK(objects(R"([":invoke :enqueue [a 5]" ":ok :enqueue [a 5]" ":invoke :dequeue [a nil]" ":ok :dequeue [a 5]"
                    ":invoke :dequeue [b nil]" ":ok :dequeue [b nil]"])") == 2);
  CHECK(
      objects(
          R"([":invoke :acquire [a nil]" ":ok :acquire [a nil]" ":invoke :acquire [b nil]" ":ok :acquire [b nil]"])") ==
      2);
}

TEST_CASE("values that are lists are not taken for keys with values") {
  const History h = read(R"({:process 0, :type :invoke, :f :write, :value [4 7]}
{:process 0, :type :ok, :f :write, :value [4 7]}
{:process 0, :type :invoke, :f :write, :value [5 9]}
{:process 0, :type :ok, :f :write, :value [5 9]}
{:process 0, :type :invoke, :f :read, :value nil}
{:process 0, :type :ok, :f :read, :value [5 9]})");
  CHECK(by_object(h.calls).size() == 1);
  CHECK(told(h, 2) == "read it: [5 9]");
  CHECK(linearizable(h));
  // All that is ever asked is to swap.
  const History swaps = read(R"({:process 0, :type :invoke, :f :cas, :value [nil 7]}
{:process 0, :type :ok, :f :cas, :value [nil 7]})");
  CHECK(told(swaps, 0) == "set it from nothing to 7: yes");
}

TEST_CASE("what failed did not happen and proves nothing, unless a failed compare and set is believed") {
  ReadHistory r = taken(R"({:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 0 :type :invoke :f :write :value 3}
{:process 0 :type :fail :f :write :value 3}
{:process 0 :type :invoke :f :cas :value [1 2]}
{:process 0 :type :fail :f :cas :value [1 2] :error :no-leader}
{:process 0 :type :invoke :f :cas :value [1 2]}
{:process 0 :type :fail :f :cas :value [1 2] :error nil}
{:process 0 :type :invoke :f :read :value nil})");
  const History& h = std::get<History>(r.history);
  REQUIRE(h.calls.size() == 2);
  CHECK(h.calls[1].origin == 9);
  CHECK_FALSE(h.calls[1].known());
  CHECK(linearizable(h));
  believe_failed_swaps(r);
  REQUIRE(h.calls.size() == 3);
  CHECK(told(h, 1) == "set it from 1 to 2: no");
  CHECK(h.calls[1].origin == 7);
  CHECK_FALSE(linearizable(h));
}

TEST_CASE("lines of a Jepsen log are read, and other lines of the log are not in the way") {
  const History h = read(
      "INFO  jepsen.core - Worker 0 starting\n"
      "INFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
      "INFO  jepsen.util - 1\t:invoke\t:cas\t[1 4]\n"
      "INFO  jepsen.util - 0\t:ok\t:read\tnil\n"
      "INFO  jepsen.util - 1\t:fail\t:cas\t[1 4]\n"
      "INFO  jepsen.util - :nemesis :info :start nil\n"
      "INFO  jepsen.util - 2 :invoke :read nil\n"
      "INFO  jepsen.util - 2 :fail :read :timed-out\n");
  REQUIRE(h.calls.size() == 2);
  CHECK(told(h, 0) == "read it: nothing");
  CHECK(told(h, 1) == "read it: no answer");
  CHECK(h.calls[1].origin == 7);
}

TEST_CASE("logs since 2017 and history.txt say the same") {
  constexpr std::string_view kLog =
      "2024-05-01 12:00:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now\n"
      "2024-05-01 12:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t7\n"
      "2024-05-01 12:00:00,002{GMT}\tINFO\t[jepsen nemesis] jepsen.util: :nemesis\t:info\t:start\tnil\n"
      "2024-05-01 12:00:00,003{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:fail\t:write\t7\t:no-leader\n"
      "2024-05-01 12:00:00,004{GMT}\tINFO\t[jepsen worker 1] jepsen.print: 1\t:invoke\t:read\tnil\n"
      "2024-05-01 12:00:00,005{GMT}\tINFO\t[jepsen worker 1] jepsen.print: 1\t:ok\t:read\t\"a b\"\n";
  std::string txt;
  for (std::string_view rest = kLog; !rest.empty(); rest.remove_prefix(rest.find('\n') + 1)) {
    const std::string_view line = rest.substr(0, rest.find('\n') + 1);
    txt += line.substr(line.find(": ") + 2);
  }
  CHECK(taken(kLog).format == "operations in a Jepsen log");
  CHECK(taken(txt).format == "operations in Jepsen's history.txt");
  for (const std::string_view text : {kLog, std::string_view(txt)}) {
    const History h = read(text);
    REQUIRE(h.calls.size() == 1);
    CHECK(told(h, 0) == "read it: a b");
    CHECK(h.calls[0].origin == 5);
  }
}

TEST_CASE("JSON says what EDN says") {
  const History h =
      read(R"([{"type": "invoke", "f": "write", "value": "a\u00e9 \"b\"", "process": 0, "time": 1, "index": 0},
 {"type": "info", "f": "start", "value": null, "process": "nemesis"},
 {"type":"ok","f":"write","value":"a\u00e9 \"b\"","process":0,"error":null} , {"process" : 1,"type" : "invoke","f" : "read"},
 {"type": "ok", "f": "read", "value": "a\u00e9 \"b\"", "process": 1}])");
  REQUIRE(h.calls.size() == 2);
  CHECK(told(h, 1) == "read it: a\u00e9 \"b\"");
  CHECK(h.calls[1].origin == 3);
  CHECK(linearizable(h));
}

TEST_CASE("what reads answer says what is read") {
  const auto model = [](std::string_view value, std::string_view seen) {
    const std::string add = fmt::format(":f :add, :value {}}}", value);
    const History h = read("{:process 0, :type :invoke, " + add + "{:process 0, :type :ok, " + add +
                           "{:process 1, :type :invoke, :f :read}" +
                           fmt::format("{{:process 1, :type :ok, :f :read, :value {}}}", seen));
    CHECK(linearizable(h));
    return guess_model(h)->name;
  };
  CHECK(model("10", "10") == "counter");
  CHECK(model("10", "#{10}") == "set");
  CHECK(model("10", "[10]") == "set");
  CHECK(model("[1 2]", "([1 2])") == "set");
  CHECK(model("\"a b\"", "[\"a b\"]") == "set");
  CHECK(read("{:process 0, :type :invoke, :f :append, :value 1}{:process 0, :type :ok, :f :append, :value 1}"
             "{:process 0, :type :invoke, :f :read}{:process 0, :type :ok, :f :read, :value [1]}")
            .calls.size() == 2);
}

TEST_CASE("a bank's transfers and balances are read") {
  const History h = read(R"({:type :invoke, :f :read, :process 0, :index 0}
{:type :ok, :f :read, :process 0, :value {1 90, 0 10}}
{:type :invoke, :f :transfer, :process 0, :value {:from 0, :to 1, :amount 5}}
{:type :ok, :f :transfer, :process 0, :value {:from 0, :to 1, :amount 5}}
{:type :invoke, :f :transfer, :process 0, :value {:from 0, :to 1, :amount 50}}
{:type :fail, :f :transfer, :process 0, :value {:from 0, :to 1, :amount 50}}
{:type :invoke, :f :read, :process 0}
{:type :ok, :f :read, :process 0, :value {0 5, 1 95}})");
  REQUIRE(h.calls.size() == 3);
  CHECK(told(h, 0) == "read it: {0 10 1 90}");
  CHECK(told(h, 1) == "transfer 5 from 0 to 1");
  CHECK(guess_model(h)->name == "bank");
  CHECK(linearizable(h));
}

TEST_CASE("a history that makes no sense is answered with its line") {
  CHECK(error_in("") == "line 1: found nothing, expected a history");
  CHECK(error_in("{:process 0 :type :invoke}") ==
        "line 1: found an operation without :process, :type or :f, expected all three");
  CHECK(error_in("{:process 0 :type :begin :f :read}") ==
        "line 1: found the type \"begin\", expected invoke, ok, fail or info");
  CHECK(
      error_in("\n{:process 0 :type :invoke :f :raed :value nil}") ==
      "line 2: found the operation \"raed\", expected one such as read, write, cas, append, add, enqueue, acquire; did "
      "you mean \"read\"?");
  CHECK(error_in("{:process 0 :type :ok :f :read :value 1}") ==
        "line 1: found an answer to process \"0\", which had asked nothing");
  CHECK(error_in("{:process 0 :type :invoke :f :read}\n{:process 0 :type :invoke :f :read}") ==
        "line 2: found process \"0\" asking while its last operation is open, expected an answer first");
  CHECK(error_in("{:process 0 :type :invoke :f :cas :value 1}") ==
        "line 1: found a compare-and-set without two values, expected [old new]");
  CHECK(error_in("{:process 0 :type :invoke :f :read}\n3") ==
        "line 2: found no operation, expected a map such as {:process 0 ...}");
  CHECK(error_in("```\n{:process 0 :type :invoke :f :read}\n```").starts_with("line 1: found a Markdown fence"));
  CHECK(error_in("[\n{\xe2\x80\x9cprocess\xe2\x80\x9d: 0}]") ==
        "line 2: found curly quotation marks, expected straight ones (\")");
  CHECK(error_in("3").starts_with("line 1: found no history in a format that is known, expected one of: "));
  CHECK(error_in("{:valid? true, :count 7}") ==
        "line 1: found the results of a test, expected its history, which Jepsen keeps in history.edn beside them");
}

}  // namespace netsplit::read_history_test
