#include "core/formats/other_checkers.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/linearizability/linearizability.h"
#include "core/checkers/models/model.h"
#include "core/checkers/transactions/transactions.h"

namespace netsplit::other_checkers_test {
using checkers::Isolation;
using checkers::TransactionHistory;

namespace {

template <class T>
T value_of(Expected<T> read) {
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::get<T>(std::move(read));
}
std::string error_of(const Expected<ReadHistory>& read) {
  const auto* error = std::get_if<InputError>(&read);
  return error ? error->line() : "";
}
TransactionHistory transactions(std::string_view text) {
  return std::get<TransactionHistory>(value_of(read_history(text)).history);
}
bool serializable(const TransactionHistory& history) {
  return check_transactions(history).holds(Isolation::serializable, false);
}
std::string told(const TransactionHistory& history, std::size_t nth) {
  return tell(history.transactions.at(nth), history.atoms);
}

/// Numbers and letters as a binary file has them.
class Bytes {
 public:
  explicit Bytes(bool highest_first) : highest_first_(highest_first) {}
  Bytes& letter(char c) { return text_.push_back(c), *this; }
  Bytes& number(std::uint64_t n) {
    for (int i = 0; i < 8; ++i) text_.push_back(static_cast<char>(n >> (highest_first_ ? 56 - 8 * i : 8 * i)));
    return *this;
  }
  Bytes& text(std::string_view s) { return number(s.size()), text_.append(s), *this; }
  const std::string& str() const { return text_; }

 private:
  bool highest_first_;
  std::string text_;
};

}  // namespace

TEST_CASE("operations of transactions are read as IsoVista writes them") {
  const TransactionHistory h = transactions("w(1,1,0,0)\nw(2,1,0,0)\nr(1, 1, 1, 1)\n\nw(1,2,2,-1)\nr(3,0,2,2)\n");
  REQUIRE(h.transactions.size() == 4);
  CHECK(told(h, 0) == "write 1 to 1, write 1 to 2");
  CHECK(told(h, 1) == "read 1: 1");
  CHECK(h.transactions[2].end == checkers::Transaction::End::aborted);
  CHECK(told(h, 3) == "read 3: nothing");
  CHECK_FALSE(h.timed);
  CHECK(serializable(h));
  CHECK_FALSE(serializable(transactions("w(x,1,0,0)\nw(x,2,1,1)\nr(x,1,2,2)\nr(x,2,2,2)")));
  CHECK_FALSE(serializable(transactions("w(1,1,0,-1)\nr(1,1,1,1)")));
  // Where somebody wrote the initial value, it is one like any other.
  CHECK(serializable(transactions("w(1,1,0,0)\nw(1,0,1,1)\nr(1,0,2,2)\nr(2,0,2,2)")));
}

TEST_CASE("broken text of IsoVista is answered with its line") {
  CHECK(error_of(read_history("w(1,1,0,0)\nw(1,1,0)")) ==
        "line 2: found \"w(1,1,0)\", expected an operation such as w(key,value,session,transaction)");
  CHECK(
      error_of(read_history("w(1,1,0,0)\nr(1,1,1,1)\nw(2,1,0,0)")) ==
      "line 3: found the transaction \"0\" again, expected its operations together, in one session, as from line 1 on");
}

TEST_CASE("dbcop's sessions are read in JSON and in its text") {
  const std::string sessions = R"([[{"events": [{"Write": {"variable": 0, "version": 1}}], "committed": true}],
 [{"events": [{"Read": {"variable": 0, "version": 1}}, {"Read": {"variable": 1, "version": null}}], "committed": true},
  {"events": [{"Write": {"variable": 0, "version": 2}}], "committed": false}]])";
  const std::string whole = R"({"params": {"id": 0}, "info": "x", "start": "", "end": "", "data": )" + sessions + "}";
  const std::string text = "// two sessions\n[0:=1]\n---\n[0==1 1==?] [0:=2]!\n";
  for (const std::string& written : {sessions, whole, text}) {
    const TransactionHistory h = transactions(written);
    REQUIRE(h.transactions.size() == 3);
    CHECK(told(h, 0) == "write 1 to 0");
    CHECK(told(h, 1) == "read 0: 1, read 1: nothing");
    CHECK(h.processes == std::vector<std::string>{"1", "2"});
    CHECK(h.transactions[2].end == checkers::Transaction::End::aborted);
    CHECK(serializable(h));
  }
  // Two that both read nothing and write (dbcop, tests/version_zero.rs): one update is lost.
  CHECK_FALSE(serializable(transactions("[x==0 x:=1]\n---\n[x==0 x:=2]")));
}

TEST_CASE("dbcop's text is known by its first transaction alone") {
  CHECK(is_dbcop_text("// two sessions\n  [x:=1] [x==1]\n"));
  CHECK_FALSE(is_dbcop_text("    [x] :=1\n"));
  CHECK_FALSE(is_dbcop_text("]}\n"));
  CHECK_FALSE(is_dbcop_text("  ]\n"));
}

TEST_CASE("broken files of dbcop are answered with their line") {
  CHECK(error_of(read_history("[x:=1]\n[x=1]")) ==
        "line 2: found \"x=1\", expected x:=1 (written), x==1 (read) or x==? (nothing read)");
  CHECK(error_of(read_history("[x:=1]\nx:=2")) == "line 2: found \"x:=2\", expected a transaction such as [x:=1 y==2]");
  CHECK(error_of(read_history("[[{\"events\": [{\"Raed\": {}}], \"committed\": true}]]")) ==
        "line 1: found something else, expected {\"Read\": {\"variable\": 0, \"version\": 1}} or {\"Write\": ...}");
  CHECK(error_of(read_dbcop_json("[[{\"events\": []}]]")) ==
        "line 1: found something else, expected a transaction that says whether it was \"committed\"");
}

TEST_CASE("dbcop's bincode is read, and a file without its end refused") {
  Bytes file(false);
  for (const std::uint64_t parameter : {0, 2, 1, 1, 1}) file.number(parameter);
  file.text("a test").text("2026-12-22T10:46:00+00:00").text("2026-12-22T10:46:01+00:00").number(2);
  const auto transaction = [&](bool writes, std::uint64_t variable, std::uint64_t value) {
    file.number(1).number(1).letter(writes ? 1 : 0).number(variable).number(value).letter(1).letter(1);
  };
  transaction(true, 13, 7);
  transaction(false, 13, 7);
  const ReadHistory read = value_of(read_history_file({"history.bincode", file.str()}));
  const auto& h = std::get<TransactionHistory>(read.history);
  REQUIRE(h.transactions.size() == 2);
  CHECK(told(h, 1) == "read 13: 7");
  CHECK(error_of(read_history_file({"", file.str().substr(0, file.str().size() - 3)})) ==
        "/: found the end of dbcop's file in its transaction 2, expected the whole file");
}

TEST_CASE("Cobra's logs are a session a file, and what nobody wrote was there at first") {
  constexpr std::uint64_t kInitial = 0xbebeebee;
  const auto begin = [](std::uint64_t t) { return Bytes(true).letter('S').number(t).str(); };
  const auto end = [](std::uint64_t t) { return Bytes(true).letter('C').number(t).str(); };
  const auto write = [](std::uint64_t id, std::uint64_t key) {
    return Bytes(true).letter('W').number(id).number(key).number(99).str();
  };
  const auto read = [](std::uint64_t writer, std::uint64_t id, std::uint64_t key) {
    return Bytes(true).letter('R').number(writer).number(id).number(key).number(99).str();
  };
  const HistoryFile first{"T0.log", begin(1) + read(kInitial, kInitial, 5) + write(11, 6) + end(1)};
  const HistoryFile second{"T1.log", begin(2) + read(kInitial, kInitial, 6) + write(12, 5) + end(2)};
  const std::vector<HistoryFile> files{first, second};
  const ReadHistory skew = value_of(read_cobra(files));
  const auto& h = std::get<TransactionHistory>(skew.history);
  CHECK(told(h, 0) == "read 5: nothing, write 11 to 6");
  CHECK(h.processes == std::vector<std::string>{"T0", "T1"});
  CHECK_FALSE(serializable(h));
  CHECK(serializable(std::get<TransactionHistory>(value_of(read_history_file(first)).history)));
  CHECK(error_of(read_history_file({"T3.log", begin(1) + begin(2)})) ==
        "T3.log: found the byte 83 at 9, expected R, W or C, as in Cobra's logs of a transaction");
}

TEST_CASE("operations as Porcupine is given them are read in JSON, one after another or in an array") {
  const std::string put =
      R"({"ClientId":0,"Input":{"Op":1,"Key":"x","Value":"1"},"Call":1,"Output":{"Value":""},"Return":4})";
  const std::string get =
      R"({"ClientId":1,"Input":{"Op":0,"Key":"x","Value":""},"Call":2,"Output":{"Value":"1"},"Return":3})";
  const std::string late =
      R"({"ClientId":1,"Input":{"Op":0,"Key":"x","Value":""},"Call":5,"Output":{"Value":""},"Return":6})";
  const auto judged = [](const std::string& text) {
    const ReadHistory read = value_of(read_history(text));
    return check_linearizability(std::get<checkers::History>(read.history), *checkers::find_model(read.model)).answer;
  };
  CHECK(judged(put + '\n' + get) == checkers::Answer::holds);
  CHECK(judged('[' + get + ",\n" + put + ']') == checkers::Answer::holds);
  CHECK(judged(put + '\n' + get + '\n' + late) == checkers::Answer::broken);
  CHECK(error_of(read_history(put + "\n" + R"({"ClientId":0,"Input":{"Op":7,"Key":"x"},"Call":9,"Return":12})")) ==
        "line 2: found the input's Op \"7\" and Key \"x\", expected Op 0 (get), 1 (put) or 2 (append), and a Key");
}

TEST_CASE("a log that ends with what the test made of it is read up to there") {
  const std::string log =
      "INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n"
      "FAIL in (register-test)\nNot linearizable. Linearizable prefix "
      "was:\n0\t:invoke\t:write\t1\n0\t:invoke\t:write\t1\n";
  CHECK(std::get<checkers::History>(value_of(read_history(log)).history).calls.size() == 1);
}

TEST_CASE("of a folder with results the files with the history are chosen") {
  const auto chosen = [](std::vector<std::string> paths) {
    for (const HistoryFolder& folder : history_folders())
      if (const auto files = folder.choose(paths); !files.empty())
        return std::string(folder.name) + ": " + files.front();
    return std::string();
  };
  CHECK(chosen({"history.edn", "history.txt", "results.edn"}) == "Jepsen's and Maelstrom's results: history.edn");
  CHECK(chosen({"lin-kv/x", "latest/history.txt"}) == "Jepsen's and Maelstrom's results: latest/history.txt");
  CHECK(chosen({"20261222/history.edn"}) == "Jepsen's and Maelstrom's results: 20261222/history.edn");
  CHECK(chosen({"20261222/history.edn", "20261223/history.edn"}).empty());
  CHECK(chosen({"client-1/operations.json", "client-1/watch.json"}) ==
        "etcd's robustness report: client-1/operations.json");
  CHECK(chosen({"T0.log", "T1.log", "client.log"}) == "Cobra's logs: T0.log");
  CHECK(chosen({"Tea.log", "T.log", "photo.jpg"}).empty());
}

}  // namespace netsplit::other_checkers_test
