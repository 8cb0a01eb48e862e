#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/linearizability/linearizability.h"
#include "core/checkers/models/model.h"
#include "core/checkers/transactions/transactions.h"
#include "core/formats/read_history.h"
#include "core/formats/timestamp.h"

namespace netsplit::history_csv_test {
using checkers::Answer;
using checkers::History;

namespace {

ReadHistory taken(std::string_view text) {
  auto read = read_history(text);
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::move(std::get<ReadHistory>(read));
}
std::string error_in(std::string_view text) {
  const auto read = read_history(text);
  const auto* error = std::get_if<InputError>(&read);
  return error ? error->line() : "";
}
Answer judged(std::string_view text) {
  const ReadHistory read = taken(text);
  const auto& history = std::get<History>(read.history);
  return check_linearizability(history, *guess_model(history)).answer;
}

}  // namespace

TEST_CASE("a table of beginnings and ends is a history") {
  const std::string events =
      "process,type,f,key,value\n"
      "0,invoke,write,x,1\n1,invoke,read,x,\n0,ok,write,x,1\n1,ok,read,x,1\n"
      "1,invoke,cas,x,1 2\n1,ok,cas,x,1 2\n0,invoke,read,x,\n0,ok,read,x,2\n";
  const ReadHistory read = taken(events);
  const auto& h = std::get<History>(read.history);
  REQUIRE(h.calls.size() == 4);
  CHECK(tell(h.calls[1], h.atoms) == "read x: 1");
  CHECK(tell(h.calls[2], h.atoms) == "set x from 1 to 2: yes");
  CHECK(read.format == "operations in a table (CSV)");
  CHECK(judged(events) == Answer::holds);
  CHECK(judged(events + "0,invoke,read,x,\n0,ok,read,x,1\n") == Answer::broken);
  // Without headings, too.
  CHECK(judged(events.substr(events.find('\n') + 1)) == Answer::holds);
}

TEST_CASE("a table of operations with their times is a history, whatever its separators, quotes and order of columns") {
  CHECK(judged("process,f,key,value,start,end\n0,write,x,1,0,10\n1,read,x,1,5,15\n1,read,x,,20,30\n") ==
        Answer::broken);
  CHECK(judged("sep=;\nStart (ms);End (ms);Client;Operation;Value;Comment\n\n0,5;1,25;a;write;\"1\";\"so; "
               "so\"\n1,0;2;b;read;;\n;;;;;\n") == Answer::holds);
  CHECK(judged("value\top\tbegin\tend\n1\twrite\t10:46:01.5\t10:46:01.7\n2\tread\t10:46:01.6\t10:46:02\n") ==
        Answer::broken);
  // A row without an end may have happened, or not.
  CHECK(judged("f,value,start,end\nwrite,1,0,\nread,1,5,6\nread,1,7,8") == Answer::holds);
  CHECK(judged("f,value,start,end,status\nwrite,1,0,1,fail\nread,1,5,6,ok") == Answer::broken);
}

TEST_CASE("what ends when something else begins may have come after it, but a process does one thing after another") {
  const std::string header = "process,f,key,value,start,end\n";
  CHECK(judged(header + "0,write,x,1,0,10\n1,read,x,,10,20\n") == Answer::holds);
  CHECK(judged(header + "0,write,x,1,0,10\n0,read,x,,10,20\n") == Answer::broken);
  CHECK(taken(header + "0,write,x,1,0,10\n0,read,x,,10,20\n").by_time_alone.empty());
  // Two processes at once: the history keeps to an order that nobody knows, and says so.
  CHECK(
      taken(header + "0,write,x,1,0,10\n0,write,x,2,10,20\n1,read,x,,0,10\n1,read,x,1,10,20\n").by_time_alone.size() ==
      4);
  // A process that does two things at once counts as two.
  CHECK(judged(header + "0,write,x,1,0,10\n0,read,x,,5,20\n") == Answer::holds);
}

TEST_CASE("a table may have transactions, a step a row") {
  const std::string skew = "session,transaction,f,key,value\n0,t1,r,x,\n0,t1,w,y,1\n1,t2,r,y,\n1,t2,w,x,1\n";
  const ReadHistory read = taken(skew);
  const auto& h = std::get<checkers::TransactionHistory>(read.history);
  REQUIRE(h.transactions.size() == 2);
  CHECK_FALSE(h.timed);
  CHECK_FALSE(check_transactions(h).holds(checkers::Isolation::serializable, false));
  CHECK(std::get<checkers::TransactionHistory>(
            taken("process,txn,f,key,value,start,end\n0,1,w,x,1,0,5\n1,2,r,x,1,7,\n1,2,r,y,,,9\n").history)
            .timed);
}

TEST_CASE("a table that makes no sense is answered with its line") {
  CHECK(error_in("proces,type,f,value\n0,invoke,read,\n") ==
        "line 1: found the columns proces, type, f, value, expected process, type, f, key and value, or process, f, "
        "key, value, "
        "start and end; did you mean \"process\"?");
  CHECK(error_in("process,type,f,key,value\n0,invoek,read,x,\n") ==
        "line 2: found the type \"invoek\", expected invoke, ok, fail or info; did you mean \"invoke\"?");
  CHECK(error_in("process,type,f,key,value\n0,invoke,write,x,1,2\n") ==
        "line 2: found 6 fields, expected 5 as in the first row: a field with a \",\" in it stands in quotation marks");
  CHECK(error_in("process,type,f,key,value\n0,invoke,write,x,\"1\n") ==
        "line 2: found a quotation mark that nothing closes, expected another one at the end of the field");
  CHECK(error_in("f,value,start,end\nwrite,1,1.7E+12,1.7E+12\n") ==
        "line 2: found \"1.7E+12\" as both the start and the end of an operation, expected all digits; spreadsheets "
        "round long numbers, unless their column is text");
  CHECK(error_in("f,value,start,end\nwrite,1,10:00Z,10:01\n") ==
        "line 2: found \"10:01\" as the end of an operation, expected a time with a zone, like the first in the table");
  CHECK(error_in("f,value,start,end\nwrite,1,5,4\n") ==
        "line 2: found an operation that ends before it starts, expected it after");
}

TEST_CASE("moments in tables are exact") {
  const auto at = [](std::string_view text) { return parse_time(text).value().at; };
  CHECK(at("12,5") == at("12.50"));
  CHECK(at("1734864361123456789") > at("1734864361123456788"));
  CHECK(at("2026-12-22T10:46:01Z").whole == 1797936361);
  CHECK(at("2026-12-22 23:59:59.9") < at("2026-12-23"));
  CHECK(at("-1") < at("0"));
  CHECK(at("5e-05") == at("0.00005"));
  CHECK(at("1.7E+12") == at("1700000000000"));
  for (const char* same : {"2026-12-22T11:46:01+01:00", "2026-12-22 05:16:01-0530", "2026-12-22 11:46:01 +0100 CET"})
    CHECK(at(same) == at("2026-12-22 10:46:01 UTC"));
  for (const char* wrong : {"", "x", "1.", "1e", "1e99", "12ms", "2026-13-01", "10:61", "10:00+25:00", "1 2"})
    CHECK_FALSE(parse_time(wrong));
}

}  // namespace netsplit::history_csv_test
