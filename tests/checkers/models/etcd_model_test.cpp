#include "core/checkers/models/etcd_model.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/checkers/linearizability/linearizability.h"

namespace netsplit::etcd_model_test {
using namespace netsplit::checkers;

namespace {

/// Requests with their answers, an empty one for none. Each takes from its number to its number plus `length`.
struct Asked {
  std::string request;
  std::string answer;
  Moment length = 1;
};

Answer judged(const std::vector<Asked>& all) {
  History h;
  h.processes = {"0"};
  Moment now = 0;
  for (const Asked& asked : all) {
    Call call;
    call.verb = Verb::request;
    call.value = h.atoms.of(asked.request);
    call.invoked = now += 10;
    if (!asked.answer.empty()) {
      call.result = h.atoms.of(asked.answer);
      call.answered = now + asked.length;
    }
    h.calls.push_back(call);
  }
  return check_linearizability(h, *find_model("etcd")).answer;
}

}  // namespace

TEST_CASE("an etcd store counts its changes, and every answer says at which it was given") {
  const Asked put{R"(put "a" "1")", "revision 2 done"};
  CHECK(judged({put, {R"(get "a")", R"(revision 2 found 1 "a" "1" 2)"}}) == Answer::holds);
  CHECK(judged({put, {R"(get "a")", "revision 1 found 0"}}) == Answer::broken);
  CHECK(judged({put, {R"(put "b" "1")", "revision 2 done"}}) == Answer::broken);
  CHECK(judged({put, {R"(delete "b")", "revision 2 deleted 0"}, {R"(delete "a")", "revision 3 deleted 1"}}) ==
        Answer::holds);
  CHECK(judged({{R"(put "b" "1")", "revision 2 done"},
                {R"(put "a%20b" "%25" put "c" "3")", "revision 3 done done"},
                {R"(to "c" get "a")", R"(revision 3 found 2 "a%20b" "%25" 3 "b" "1" 2)"},
                {R"(to "z" limit 1 names get "b")", R"(revision 3 found 2 "b" 0 2)"}}) == Answer::holds);
}

TEST_CASE("etcd's transactions do one thing or the other") {
  const Asked put{R"(put "a" "1")", "revision 2 done"};
  const std::string request = R"(if "a" changed 2 put "a" "2" else get "a")";
  CHECK(judged({put, {request, "revision 3 done"}, {request, R"(revision 3 else found 1 "a" "2" 3)"}}) ==
        Answer::holds);
  CHECK(judged({put, {request, R"(revision 2 else found 1 "a" "1" 2)"}}) == Answer::broken);
  CHECK(judged({put, put, {R"(if "a" version 1 put "a" "2")", "revision 3 done"}}) == Answer::broken);
}

TEST_CASE("leases take their keys along, and old revisions can be read until they are compacted") {
  const Asked put{R"(put "a" "1")", "revision 2 done"};
  CHECK(judged({{"grant 7", "revision 1"},
                {R"(with 7 put "a" "1")", "revision 2 done"},
                {"revoke 7", "revision 3"},
                {R"(get "a")", "revision 3 found 0"}}) == Answer::holds);
  const Asked again{R"(put "a" "2")", "revision 3 done"};
  CHECK(judged({put, again, {R"(at 2 get "a")", R"(revision 3 found 1 "a" "1" 2)"}}) == Answer::holds);
  CHECK(judged({put, again, {"compact 3", "done"}, {R"(at 2 get "a")", "refused"}}) == Answer::holds);
  CHECK(judged({put, again, {R"(at 2 get "a")", "refused"}}) == Answer::broken);
}

TEST_CASE("a change without an answer fills the gap between two revisions, or none") {
  const Asked first{R"(put "a" "1")", "revision 2 done"};
  const Asked lost{R"(put "a" "2")", ""};
  CHECK(judged({first, lost, {R"(get "a")", R"(revision 2 found 1 "a" "1" 2)"}}) == Answer::holds);
  CHECK(judged({first, lost, {R"(put "b" "3")", "revision 4 done"}}) == Answer::holds);
  CHECK(judged({first, lost, {R"(get "a")", R"(revision 3 found 1 "a" "2" 3)"}}) == Answer::holds);
  CHECK(judged({first, lost, {R"(get "a")", R"(revision 3 found 1 "a" "4" 3)"}}) == Answer::broken);
  CHECK(judged({first, lost, {R"(put "b" "3")", "revision 5 done"}}) == Answer::broken);
}

TEST_CASE("hundreds of changes without an answer take no time") {
  std::vector<Asked> all;
  for (int i = 0; i < 300; ++i) all.push_back({"put \"a\" \"lost" + std::to_string(i) + '"', ""});
  for (int i = 2; i < 300; ++i) all.push_back({"put \"b\" \"1\"", "revision " + std::to_string(i) + " done"});
  CHECK(judged(all) == Answer::holds);
  all.push_back({"get \"a\"", "revision 299 found 1 \"a\" \"lost7\" 150"});
  CHECK(judged(all) == Answer::broken);
}

namespace {

/// Clients of a plain map. Every answer is true, but one in four doesn't come; a change may then have happened or not.
History random_run(std::uint64_t seed, bool lie) {
  struct Version {
    std::string value;
    int revision = 0;
  };
  Rng rng{seed};
  History h;
  h.processes = {"0"};
  std::map<std::string, Version> store;
  int revision = 1;
  for (int i = 0; i < 30; ++i) {
    const std::string key = etcd_text(std::string(1, static_cast<char>('a' + rng.below(2))));
    const std::string value = etcd_text(std::to_string(i));
    const bool puts = rng.below(2) == 0;
    const bool silent = rng.below(4) == 0;
    Call call;
    call.verb = Verb::request;
    // Several are under way at once: each happens in the middle of its time, which is longer than from one to the next.
    call.invoked = 2 * (10 * static_cast<Moment>(i) + rng.below(5));
    if (puts && (!silent || rng.below(2) == 0)) store[key] = {value, ++revision};
    if (!puts && silent) continue;
    call.value = h.atoms.of(puts ? "put " + key + ' ' + value : "get " + key);
    if (!silent) {
      std::string answer = "revision " + std::to_string(revision);
      const auto found = store.find(key);
      if (puts)
        answer += " done";
      else if (found == store.end())
        answer += " found 0";
      else
        answer += " found 1 " + key + ' ' + found->second.value + ' ' + std::to_string(found->second.revision);
      call.said = puts ? Said::yes : Said::no;
      call.result = h.atoms.of(answer);
      call.answered = 2 * (11 * static_cast<Moment>(i) + 25 + rng.below(4) * 100) + 1;
    }
    h.calls.push_back(call);
  }
  if (lie) {
    // A value that nobody wrote at that revision.
    Call call = h.calls.back();
    call.value = h.atoms.of("get \"a\"");
    call.result =
        h.atoms.of("revision " + std::to_string(revision) + " found 1 \"a\" \"lie\" " + std::to_string(revision));
    call.invoked += 2000;
    call.answered = call.invoked + 1;
    call.said = Said::no;
    h.calls.push_back(call);
  }
  std::sort(h.calls.begin(), h.calls.end(), [](const Call& a, const Call& b) { return a.invoked < b.invoked; });
  return h;
}

}  // namespace

TEST_CASE("what an etcd store really did is explained, and one lie in it isn't") {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    INFO("seed " << seed);
    CHECK(check_linearizability(random_run(seed, false), *find_model("etcd")).answer == Answer::holds);
    CHECK(check_linearizability(random_run(seed, true), *find_model("etcd")).answer == Answer::broken);
  }
}

}  // namespace netsplit::etcd_model_test
