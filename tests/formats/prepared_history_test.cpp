// What is assumed about a history, and when a verdict is withheld. tests/cli/check_assumptions.sh has the command's answers.
#include "core/formats/prepared_history.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/consistency/eventual.h"
#include "core/checkers/history/list_text.h"

namespace netsplit::prepared_history_test {
using checkers::Answer;
using checkers::History;

namespace {

PreparedHistory prepared(std::string_view text, const HistoryOptions& options = {}) {
  auto read = read_history(text);
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  auto history = prepare_history(std::move(std::get<ReadHistory>(read)), options);
  if (const auto* error = std::get_if<InputError>(&history)) FAIL(error->line());
  return std::move(std::get<PreparedHistory>(history));
}

Answer linearizable(std::string_view text, const HistoryOptions& options = {}) {
  const PreparedHistory history = prepared(text, options);
  const Answer answer = check_linearizability(std::get<History>(history.read.history), *history.model).answer;
  return VerdictDoubts(history, {}).about(answer, checkers::Level::linearizable).empty() ? answer : Answer::unknown;
}

Answer eventual(std::string_view text) {
  const PreparedHistory history = prepared(text);
  return check_eventual(std::get<History>(history.read.history), *history.model, history.read.failed_calls).answer;
}

bool assumes(std::string_view text, std::string_view part) {
  std::string all;
  for (const HistoryAssumption& assumed : prepared(text).read.assumed) all += assumed.text + '\n';
  return all.find(part) != std::string::npos;
}

/// The two lines of one operation in history.txt.
std::string op(std::string_view f, std::string_view value, std::string_view end = "ok", int process = 0) {
  const bool reads = f == "read" || f == "dequeue";
  return fmt::format("{0} :invoke :{1} {2}\n{0} :{3} :{1} {4}\n", process, f, reads ? "nil" : value, end, value);
}

bool is_refused(std::string_view text) { return std::holds_alternative<InputError>(read_history(text)); }

}  // namespace

TEST_CASE("a register starts at 0 only if nothing else explains a read of 0", "[assumptions]") {
  const std::string unwritten = op("read", "0") + op("write", "4") + op("read", "4");
  CHECK(linearizable(unwritten) == Answer::holds);
  CHECK(assumes(unwritten, "the register starts at 0"));
  CHECK(linearizable(unwritten, {.initial = {"nil"}}) == Answer::broken);
  CHECK(linearizable(unwritten + op("read", "0")) == Answer::broken);
  CHECK(linearizable(op("read", "nil") + op("read", "0")) == Answer::broken);
  CHECK(linearizable(op("read", "0") + op("cas", "[0 1]") + op("read", "1")) == Answer::holds);
  CHECK(linearizable(op("write", "1") + op("read", "0")) == Answer::broken);
  // A value that nobody writes may be the first one, unless the history shows another start.
  CHECK(linearizable(op("read", "7")) == Answer::unknown);
  CHECK(linearizable(op("read", "7"), {.initial = {"nil"}}) == Answer::broken);
  CHECK(linearizable(op("read", "7") + op("read", "nil")) == Answer::broken);
  CHECK(linearizable(op("read", "7") + op("read", "8")) == Answer::broken);
  CHECK(linearizable(op("read", "7") + op("write", "7")) == Answer::broken);
  CHECK(linearizable(op("write", "1") + op("read", "7")) == Answer::broken);
  // It may be a read from the future.
  CHECK(linearizable(op("read", "0") + op("write", "0")) == Answer::unknown);
  CHECK(linearizable(op("cas", "[0 1]") + op("write", "0")) == Answer::unknown);
  // Both starts give the same verdict.
  CHECK(linearizable(op("write", "0") + op("read", "0")) == Answer::holds);
  CHECK(linearizable(op("read", "0") + op("write", "0") + op("read", "1")) == Answer::broken);
}

TEST_CASE("objects of each model can be given first values", "[assumptions]") {
  CHECK(linearizable(op("read", "nil"), {.initial = {"3"}}) == Answer::broken);
  CHECK(linearizable(op("add", "2") + op("read", "5"), {.initial = {"3"}}) == Answer::holds);
  CHECK(linearizable(op("add", "2") + op("read", "#{1 2}"), {.initial = {"#{1}"}}) == Answer::holds);
  CHECK(linearizable(op("dequeue", "1") + op("dequeue", "2"), {.initial = {"[1 2]"}}) == Answer::holds);
  CHECK(linearizable(op("dequeue", "2"), {.initial = {"[1 2]"}}) == Answer::broken);
  const std::string two_keys = "f,key,value,start,end\nread,x,1,0,1\nread,y,2,2,3\n";
  CHECK(linearizable(two_keys, {.initial = {"x=1,y=2"}}) == Answer::holds);
  CHECK(linearizable(two_keys, {.initial = {"2", "x=1"}}) == Answer::holds);
  CHECK(linearizable(two_keys, {.initial = {"x=1"}}) == Answer::broken);
}

TEST_CASE("a string is no number, keyword or list of the same text", "[assumptions]") {
  for (const std::string value : {"6", "-1.5", "true", "[1 2]"}) {
    CHECK(linearizable(op("write", value) + op("read", '"' + value + '"')) == Answer::broken);
    CHECK(linearizable(op("write", value) + op("read", value) + op("write", '"' + value + '"')) == Answer::holds);
  }
  CHECK(linearizable(op("write", ":a") + op("read", "\"a\"")) == Answer::broken);
}

TEST_CASE("a history in which no answer could have been wrong has no verdict", "[assumptions]") {
  CHECK(linearizable(op("write", "1", "info") + op("read", "nil", "fail", 1)) == Answer::unknown);
  CHECK(linearizable(op("write", "1") + op("read", "nil", "fail")) == Answer::unknown);
  CHECK(linearizable(op("read", "{0 5, 1 5}")) == Answer::unknown);
  for (const char* update : {"write", "add", "enqueue", "append"})
    CHECK(linearizable(op(update, "1") + op(update, "2")) == Answer::unknown);
  CHECK(linearizable(op("write", "1", "fail") + op("read", "nil")) == Answer::unknown);
  CHECK(linearizable(op("write", "1", "fail") + op("read", "1")) == Answer::broken);
  CHECK(linearizable(op("write", "1", "info") + op("read", "1", "ok", 1)) == Answer::holds);
  CHECK(linearizable(op("write", "1") + op("cas", "[1 2]")) == Answer::holds);
  CHECK(linearizable("f,key,value,start,end\nwrite,x,1,0,1\nread,y,,2,3\n") == Answer::unknown);
  for (const char* writes : {"w(1,1,0,0)\nw(1,2,1,1)\n", "[x:=1]\n---\n[x:=2]\n"})
    CHECK_FALSE(prepared(writes).nothing_to_judge.empty());
}

TEST_CASE("a release by another process is judged only if the model is named", "[assumptions]") {
  const std::string text = op("acquire", "nil") + op("release", "nil", "ok", 1);
  CHECK(linearizable(text) == Answer::unknown);
  CHECK(linearizable(text, {.model = "mutex"}) == Answer::holds);
  CHECK(linearizable(text, {.model = "lock"}) == Answer::broken);
}

TEST_CASE("the eventual level asks about the last reads", "[assumptions]") {
  const std::string adds = op("add", "2") + op("add", "5", "info", 1);
  CHECK(eventual(adds + op("read", "0") + op("read", "2")) == Answer::holds);
  CHECK(eventual(adds + op("read", "7")) == Answer::holds);
  CHECK(eventual(adds + op("read", "5")) == Answer::broken);
  CHECK(eventual(adds + op("read", "3")) == Answer::broken);
  CHECK(eventual(op("read", "0", "ok", 2) + adds) == Answer::unknown);
  CHECK(eventual(adds + op("read", "#{2}")) == Answer::holds);
  CHECK(eventual(adds + op("read", "#{5}")) == Answer::broken);
  CHECK(eventual(adds + op("read", "#{2 9}")) == Answer::broken);
  // Earlier reads may lag behind, but not invent anything.
  CHECK(eventual(adds + op("read", "#{2 9}") + op("read", "#{2}")) == Answer::broken);
  CHECK(eventual(op("read", "#{2}") + adds + op("read", "#{2}")) == Answer::broken);
  CHECK(eventual(adds + op("read", "8") + op("read", "2")) == Answer::broken);
  CHECK(eventual(op("broadcast", "4") + op("read", "[]") + op("read", "[4]")) == Answer::holds);
  CHECK(eventual(op("broadcast", "4") + op("read", "[]")) == Answer::broken);
}

TEST_CASE("the columns of a table that tell outcomes are read, or leave the verdict unknown", "[assumptions]") {
  // The second write is read.
  const auto table = [](std::string_view heading, std::string_view good, std::string_view second) {
    return fmt::format("f,value,start,end,{0}\nwrite,1,0,1,{1}\nwrite,2,2,3,{2}\nread,2,4,5,{1}\n", heading, good,
                       second);
  };
  CHECK(linearizable(table("Success", "TRUE", "FALSE")) == Answer::broken);
  CHECK(linearizable(table("acked", "1", "0")) == Answer::broken);
  CHECK(linearizable(table("failed", "no", "yes")) == Answer::broken);
  CHECK(linearizable(table("error", "", "Timeout")) == Answer::holds);
  CHECK(linearizable(table("error", "", "refused")) == Answer::unknown);
  CHECK(linearizable(table("http_status", "200", "500")) == Answer::unknown);
  CHECK(linearizable(table("http_status", "200", "200")) == Answer::holds);
  CHECK(linearizable(table("note", "", "failed")) == Answer::unknown);
  CHECK(linearizable(table("http", "200", "201")) == Answer::holds);
  CHECK(linearizable(table("r", "200", "409")) == Answer::unknown);
  CHECK(linearizable(table("latency", "200", "409")) == Answer::holds);
  CHECK(linearizable(table("state", "done", "undone")) == Answer::unknown);
  CHECK(linearizable(table("note", "", "was rolled back")) == Answer::unknown);
  CHECK(linearizable(table("result", "", "rejected")) == Answer::unknown);
  CHECK(linearizable(table("day", "1", "2")) == Answer::unknown);
  CHECK(linearizable(table("table", "a", "b")) == Answer::unknown);
  CHECK(linearizable(table("node", "n1", "n2")) == Answer::holds);
  CHECK(assumes(table("node", "n1", "n2"), "these columns are ignored: \"node\""));
}

TEST_CASE("a table may have a title, any letter case and times in several zones", "[assumptions]") {
  const auto table = [](std::string_view zone) {
    return fmt::format(
        "Run 3, second try\n\nCLIENT,OP,VALUE,START,END\n0,Write,1,2024-03-01T12:00:00{0},2024-03-01T12:00:01{0}\n"
        "1,GET,,2024-03-01T11:30:00Z,2024-03-01T11:30:01Z\n1,GET,1,2024-03-01T13:00:00Z,2024-03-01T13:00:01Z\n",
        zone);
  };
  CHECK(linearizable(table("+00:00")) == Answer::holds);
  CHECK(linearizable(table("+01:00")) == Answer::broken);
}

TEST_CASE("Jepsen's log of early 2017 is read", "[assumptions]") {
  std::string log = "INFO [2017-02-03 10:00:00,000] jepsen test runner - jepsen.core 5 workers\n";
  for (const std::string& event :
       checkers::items_of(R"([":invoke :write 1" ":ok :write 1" ":invoke :read nil" ":ok :read 2"])"))
    log += "INFO [2017-02-03 10:00:00,001] jepsen worker 4 - jepsen.util 4\t" + event + '\n';
  CHECK(prepared(log).operations == 2);
  CHECK(linearizable(log) == Answer::broken);
}

TEST_CASE("unknown fields of events are listed, and leave the verdict unknown where they may decide it",
          "[assumptions]") {
  // A write of 1 and a read, each with more fields.
  const auto events = [](std::string_view write, std::string_view read, std::string_view value = "1") {
    return fmt::format(
        "{{:process 0 :type :invoke :f :write :value 1 {0}}}\n{{:process 1 :type :invoke :f :read}}\n"
        "{{:process 0 :type :ok :f :write :value 1 {0}}}\n{{:process 1 :type :ok :f :read :value {2} {1}}}\n",
        write, read, value);
  };
  CHECK(linearizable(events(":node 1 :index 0", ":node 2")) == Answer::holds);
  CHECK(prepared(events(":node 1 :index 0", ":node 2", "nil")).read.not_understood.empty());
  CHECK(assumes(events(":node 1 :index 0", ""), "these fields are ignored: \"node\"\n"));
  CHECK(linearizable(events(":k 1", ":k 1")) == Answer::holds);
  CHECK(linearizable(events(":k 1", ":k 2")) == Answer::unknown);
  CHECK_FALSE(prepared(events("", ":result 7", "nil")).read.not_understood.empty());
  CHECK_FALSE(prepared(events("", ":wert 7", "nil")).read.not_understood.empty());
  CHECK(linearizable(events(":status :aborted", "")) == Answer::unknown);
  CHECK(linearizable(events(":ts 5", ":ts 4")) == Answer::unknown);
}

TEST_CASE("Porcupine's operations have no verdict if they are of another model", "[assumptions]") {
  const auto operations = [](std::string_view input, std::string_view output, std::string_view read) {
    return fmt::format(R"({{"ClientId":0,"Input":{{"Op":1,"Key":"x",{}}},"Call":1,"Output":{},"Return":4}}
{{"ClientId":1,"Input":{{"Op":0,"Key":"x"}},"Call":2,"Output":{},"Return":5}}
{{"ClientId":1,"Input":{{"Op":0,"Key":"x"}},"Call":6,"Output":{{"Value":"1"}},"Return":7}})",
                       input, output, read);
  };
  const std::string one = R"("Value":"1")";
  CHECK(linearizable(operations(one, R"({"Err":"OK"})", R"({"Err":"ErrNoKey"})")) == Answer::holds);
  CHECK(linearizable(operations(one, "null", R"("7")")) == Answer::broken);
  CHECK(linearizable(operations(one, "{}", "null")) == Answer::unknown);
  CHECK(linearizable(operations(one, "{}", R"({"Val":"7"})")) == Answer::unknown);
  CHECK(linearizable(operations(one, R"({"Ok":false})", "{}")) == Answer::unknown);
  CHECK(linearizable(operations(one + R"(,"Version":3)", "{}", "{}")) == Answer::unknown);
}

TEST_CASE("no event of a log is dropped in silence", "[assumptions]") {
  for (const std::string before : {"", "INFO  jepsen.util - ", "INFO [jepsen worker 0] jepsen.util: [ 10 ] "}) {
    const auto log = [&](std::string_view process, std::string_view last) {
      return fmt::format(
          "{0}0 :invoke :write 1\n{0}0 :ok :write 1\n{0}:nemesis :info :start nil\n{0}{1} :invoke :read nil\n{0}{1}{2}",
          before, process, last);
    };
    for (const char* process : {"1", "c1", ":c1"}) {
      CHECK(linearizable(log(process, " :ok :read 1\n")) == Answer::holds);
      CHECK(linearizable(log(process, " :ok :read 7\n")) == Answer::broken);
    }
    for (const char* damaged : {" ok read 7\n", " okay :read 7\n", " :ok read 7\n", " :ok :read", " :ok", " :o", ""})
      CHECK(is_refused(log("1", damaged)));
    CHECK(is_refused(log("1", " :ok :read 1\nWARN my.client - 2 :invoke :read nil\n")));
  }
}

TEST_CASE("no answer in a table is dropped in silence", "[assumptions]") {
  const auto table = [](std::string_view heading, std::string_view good, std::string_view last) {
    return fmt::format("f,value,start,end,{0}\nwrite,1,0,1,{1}\nread,1,2,3,{1}\n{2}", heading, good, last);
  };
  CHECK(is_refused(table("status", "ok", "write,2,4,,ok")));
  CHECK(is_refused(table("error", "", "read,7,4,,")));
  CHECK(is_refused(table("error", "", "write,2,4")));
  CHECK(linearizable(table("error", "", "write,2,4\nread,2,5,6,")) == Answer::holds);
  CHECK(linearizable(table("success", "true", "read,7,4,5,")) == Answer::unknown);
  CHECK(linearizable(table("got", "", "read,,0,5,7")) == Answer::unknown);
  CHECK(linearizable(table("error", "", "read,,4,5,No such key")) == Answer::broken);
  CHECK(linearizable(table("error", "", "read,,4,5,leader not found")) == Answer::holds);
}

TEST_CASE("times of day may run across midnight", "[assumptions]") {
  const auto table = [](std::string_view written, std::string_view read, std::string_view value) {
    return fmt::format("f,value,start,end\nwrite,1,{0}:00,{0}:01\nread,{2},{1}:00,{1}:01\n", written, read, value);
  };
  CHECK(linearizable(table("23:59", "00:01", "1")) == Answer::holds);
  CHECK(linearizable(table("23:59", "00:01", "")) == Answer::broken);
  CHECK(linearizable(table("08:00", "21:00", "")) == Answer::broken);
  CHECK(linearizable(table("21:00", "08:00", "")) == Answer::unknown);
  CHECK(linearizable(table("00:01", "23:59", "1")) == Answer::unknown);
  CHECK(is_refused(table("2026-01-01 10:00", "10:01", "")));
}

TEST_CASE("an answer of false means that a compare-and-set or an acquire did not happen", "[assumptions]") {
  const auto swap = [](std::string_view pair, std::string_view answer) {
    return op("write", "1") + fmt::format("0 :invoke :cas {}\n0 :ok :cas {}\n", pair, answer);
  };
  CHECK(linearizable(swap("[1 2]", "true") + op("read", "2")) == Answer::holds);
  CHECK(linearizable(swap("[1 2]", "false") + op("read", "2")) == Answer::broken);
  CHECK(linearizable(swap("[3 2]", "[3 2 false]") + op("read", "1")) == Answer::holds);
  CHECK(linearizable(swap("[1 false]", "[1 false]") + op("read", "false")) == Answer::holds);
  CHECK(is_refused(swap("[1 2]", "0")));
  CHECK(is_refused("0 :invoke :write 1\n0 :ok :write false\n"));
  CHECK(linearizable(op("acquire", "nil") + "1 :invoke :acquire nil\n1 :ok :acquire false\n") == Answer::holds);
}

TEST_CASE("a drain takes all that is in a queue", "[assumptions]") {
  const std::string asked = op("enqueue", "1") + op("enqueue", "2") + "1 :invoke :drain nil\n";
  CHECK(linearizable(asked + "1 :ok :drain [1 2]\n") == Answer::holds);
  for (const char* wrong : {"[]", "[1]", "[2 1]", "[1 2 3]"})
    CHECK(linearizable(asked + "1 :ok :drain " + wrong + '\n') == Answer::broken);
  CHECK(linearizable(asked + "1 :info :drain nil\n" + op("dequeue", "nil")) == Answer::unknown);
  CHECK(linearizable(asked + op("dequeue", "nil") + "1 :ok :drain [1 2]\n") == Answer::unknown);
}

TEST_CASE("an error that says that nothing was found is evidence", "[assumptions]") {
  const auto row = [](std::string_view last) {
    return fmt::format("f,value,start,end,status,error\nput,1,1,2,ok,\nget,1,3,4,ok,\n{}\n", last);
  };
  CHECK(linearizable(row("get,,5,6,fail,not found")) == Answer::broken);
  CHECK(linearizable(row("get,,5,6,fail,sql: no rows in result set")) == Answer::unknown);
  CHECK(linearizable(row("cas,1 2,5,6,fail,no such key")) == Answer::unknown);
  CHECK(linearizable(row("delete,,5,6,,not found")) == Answer::unknown);
  CHECK(linearizable(row("get,,5,6,fail,leader not found")) == Answer::holds);
  CHECK(linearizable(row("get,,0,1.5,fail,not found")) == Answer::holds);
  CHECK(linearizable("f,value,start,end,status,error\nget,,1,2,fail,not found\ninc,1,3,4,ok,\nget,1,5,6,ok,\n") ==
        Answer::holds);

  const std::string tested = op("write", "1") + op("read", "1");
  const auto failure = [](std::string_view f, std::string_view value, std::string_view end) {
    return fmt::format("1 :invoke :{0} {1}\n1 :{2} :{0} {1} [:key-does-not-exist \"no key\"]\n", f, value, end);
  };
  for (const std::string& missed :
       {failure("read", "nil", "fail"), failure("read", "nil", "info"), failure("cas", "[1 2]", "fail")}) {
    CHECK(linearizable(tested + missed) == Answer::unknown);
    CHECK(linearizable(missed + tested) == Answer::holds);
    CHECK(linearizable(missed + tested, {.initial = {"5"}}) == Answer::unknown);
    CHECK(assumes(missed + tested, "error says that nothing was found"));
  }
  const std::string queue = op("enqueue", "1") + op("dequeue", "1");
  CHECK(linearizable(queue + op("dequeue", ":exhausted", "fail")) == Answer::holds);
  CHECK(linearizable(queue + op("enqueue", "2") + op("dequeue", ":exhausted", "fail")) == Answer::unknown);
}

TEST_CASE("a read that ends before an update does, and does not see it, tests nothing", "[assumptions]") {
  CHECK(linearizable(op("read", "nil") + op("write", "1")) == Answer::unknown);
  CHECK(linearizable(op("read", "[]") + op("add", "1")) == Answer::unknown);
  CHECK(linearizable(op("read", "0") + op("add", "1")) == Answer::unknown);
  CHECK(linearizable(op("dequeue", "nil") + op("enqueue", "1")) == Answer::unknown);
  CHECK(linearizable(op("acquire", "nil")) == Answer::unknown);
  CHECK(linearizable(op("read", "5") + op("write", "1"), {.initial = {"5"}}) == Answer::unknown);
  const std::string balances = op("read", "{0 5, 1 5}");
  CHECK(linearizable(balances + balances + op("transfer", "{:from 0 :to 1 :amount 2}")) == Answer::unknown);
  CHECK(linearizable("f,value,start,end\nwrite,1,0,9\nread,,1,2\n") == Answer::unknown);
  CHECK(linearizable("f,value,start,end\nwrite,1,0,9\nread,1,1,2\n") == Answer::holds);
  CHECK(linearizable(op("read", "1") + op("write", "1")) == Answer::broken);

  const std::string empty = op("txn", "[[:r :x nil]]");
  const std::string append = op("txn", "[[:append :x 1]]");
  CHECK_FALSE(prepared(empty + append).nothing_to_judge.empty());
  CHECK_FALSE(prepared(op("txn", "[[:r :x nil] [:append :x 1]]")).nothing_to_judge.empty());
  CHECK(prepared(append + empty).nothing_to_judge.empty());
  // Write skew reads nothing, and is still a test.
  CHECK(prepared("[x==0 y:=1]\n---\n[y==0 x:=1]\n").nothing_to_judge.empty());
}

TEST_CASE("a process whose final read has no answer leaves the eventual level open", "[assumptions]") {
  const std::string early = op("read", "[]", "ok", 1) + op("add", "1") + op("read", "[1]");
  CHECK(eventual(early) == Answer::holds);
  for (const char* end : {"info", "fail"}) {
    const std::string lost = op("read", "nil", end, 1);
    CHECK(eventual(early + lost) == Answer::unknown);
    CHECK(eventual(early + op("read", "[]", "ok", 1) + lost) == Answer::unknown);
    CHECK(eventual(early + op("read", "[1]", "ok", 1) + lost) == Answer::holds);
    CHECK(eventual(early + lost + op("read", "[]", "ok", 2)) == Answer::broken);
  }
}

TEST_CASE("times that are too coarse give no verdict", "[assumptions]") {
  const auto table = [](std::string_view first, std::string_view second, std::string_view read) {
    return fmt::format("process,f,start,end,value\n0,put,{},1\n0,put,{},2\n1,get,{}\n", first, second, read);
  };
  CHECK(linearizable(table("0,0", "0,0", "0,0,1")) == Answer::unknown);
  CHECK(linearizable(table("0,0", "0,0", "0,0,2")) == Answer::unknown);
  CHECK(linearizable(table("0,0", "0,0", "0,0,7"), {.initial = {"nil"}}) == Answer::broken);
  CHECK(linearizable(table("0,3", "0,1", "0,2,1")) == Answer::unknown);
  CHECK(linearizable(table("0,0", "1,1", "1,1,1")) == Answer::unknown);
  CHECK(linearizable(table("0,0", "1,1", "1,1,2")) == Answer::holds);
  CHECK(assumes(table("0,1", "2,3", "3,4,1"), "may have come after it (line 3)"));
  CHECK(linearizable(R"({"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"1"},"Call":5,"Return":5}
{"ClientId":1,"Input":{"Op":0,"Key":"x"},"Call":5,"Output":{"Value":"1"},"Return":5})") == Answer::unknown);
  CHECK(assumes("process,txn,f,key,value,start,end\n0,1,w,x,1,0,0\n1,2,r,x,1,0,0\n", "the times are not used"));
  CHECK_FALSE(prepared("process,txn,f,key,value,start,end\n0,1,w,x,1,0,0\n0,2,w,x,2,1,1\n1,3,r,x,1,1,1\n")
                  .read.times_too_coarse.empty());
}

TEST_CASE("a table may have durations in place of ends, if their unit is certain", "[assumptions]") {
  // The read is stale if the second write ends before it begins.
  const auto table = [](std::string_view headings, std::string_view minute, std::string_view duration) {
    return fmt::format("f,value,{0}\nput,1,{1}1,0\nput,2,{1}2.5,{2}\nget,1,{1}4,0.1\n", headings, minute, duration);
  };
  CHECK(linearizable(table("start_ms,duration_ms", "", "1.4")) == Answer::broken);
  CHECK(linearizable(table("start_ms,duration_ms", "", "1.6")) == Answer::holds);
  CHECK(linearizable(table("Start (s),Latency (\xc2\xb5s)", "", "1400000")) == Answer::broken);
  CHECK(linearizable(table("start,latency_ms", "10:00:0", "1400")) == Answer::broken);
  CHECK(linearizable(table("start,latency_ms", "10:00:0", "1.6s")) == Answer::holds);
  for (const char* wrong : {"-1", "fast", "3 days"}) CHECK(is_refused(table("start_s,duration_s", "", wrong)));
  for (const char* headings : {"start,duration", "start,duration_ms", "start_ms,duration", "timestamp,duration"}) {
    const auto read = read_history(table(headings, "", "1"));
    REQUIRE(std::holds_alternative<InputError>(read));
    CHECK(std::get<InputError>(read).message.find("\"duration") != std::string::npos);
  }
}

}  // namespace netsplit::prepared_history_test
