#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "tests/aws/iam/iam_question.h"
#include "tests/aws/iam/made_cases.h"
#include "tests/corpora.h"
#include "tests/thorough.h"

namespace netsplit::oracle_test {

using aws::PolicyUse;
using test::IamCase;
using test::IamQuestion;
using test::kAllowAll;
using test::statement_for;
using test::verdict_under;

char letter_of(const aws::Evaluation& evaluation) { return "ADn?"[static_cast<int>(evaluation.decision)]; }

TEST_CASE("Generated requests get the oracle's answers", "[iam]") {
  if (const char* file = std::getenv("NETSPLIT_IAM_CASES")) {
    std::ofstream cases(file);
    for (std::uint32_t i = 0; i < test::kMadeIamCases; ++i) cases << test::made_iam_case(i) << '\n';
  }
  std::ifstream recorded(NETSPLIT_SOURCE_DIR "/tests/aws/iam/oracle_answers.txt");
  std::string answers;
  for (std::string line; std::getline(recorded, line);) answers += line;
  REQUIRE(answers.size() == 2 * test::kMadeIamCases);
  int same = 0;
  int same_when_restated = 0;
  const auto cases = static_cast<std::uint32_t>(thorough(10'000, 2'000));
  for (std::uint32_t i = 0; i < cases; ++i) {
    const aws::Evaluation ours = IamCase::parse(test::made_iam_case(i)).evaluate();
    const char restated = answers[test::kMadeIamCases + i];
    if (letter_of(ours) == restated) {
      ++(restated == answers[i] ? same : same_when_restated);
      continue;
    }
    INFO(test::made_iam_case(i));
    CHECK(restated == 'A');
    CHECK((ours.reason.starts_with("NotPrincipal lists only a part") ||
           ours.reason == "a root user cannot assume a role"));
  }
  if (cases == test::kMadeIamCases) {
    CHECK(same == 9'305);
    CHECK(same_when_restated == 672);
  }
}

TEST_CASE("An answer without some context keys holds for every value of them", "[iam]") {
  int decided = 0;
  int open = 0;
  for (std::uint32_t i = 0; i < static_cast<std::uint32_t>(thorough(10'000, 500)); ++i) {
    IamCase made = IamCase::parse(test::made_iam_case(i));
    const aws::Context full = made.request.context;
    made.request.context = {};
    const aws::Truth blind = made.evaluate().allowed;
    ++(blind.is_unknown() ? open : decided);
    for (std::uint32_t other = 0; other < 3 && !blind.is_unknown(); ++other) {
      made.request.context = other == 0 ? full : IamCase::parse(test::made_iam_case(i + other)).request.context;
      // AWS always sends these two keys, and a root user or a service has no tags.
      made.request.context.keys.insert({{"aws:currenttime", {"2030"}}, {"aws:securetransport", {"false"}}});
      if (!made.principal.starts_with("arn:") || made.principal.ends_with(":root"))
        made.request.context.keys.erase("aws:principaltag/team");
      const aws::Truth seeing = made.evaluate().allowed;
      if (seeing.is_unknown() || seeing.is_true() != blind.is_true()) FAIL_CHECK(test::made_iam_case(i));
    }
  }
  CHECK(decided > open);
  CHECK(open > decided / 10);
}

TEST_CASE("The worked examples of the IAM User Guide get their answers", "[iam]") {
  const std::string folder = corpus_folder("aws");
  std::stringstream text;
  text << std::ifstream(folder + "/iam/cases.json").rdbuf();
  const auto tree = std::get<JsonTree>(JsonTree::parse(text.str()));
  const auto cases = Cursor(tree.root()).each();
  CHECK(cases.size() == 26);
  for (const Cursor& json : cases) {
    const std::string expected = json["expected"].string();
    IamCase example(json.at("simulation"));
    INFO("line " << json.line());
    CHECK(letter_of(example.evaluate()) == (expected == "Allowed" ? 'A' : expected == "ExplicitlyDenied" ? 'D' : 'n'));
  }
}

// The rules on which the oracle differs. Each names its page of the IAM User Guide.

TEST_CASE("A date may be in epoch time (Condition operators)", "[iam]") {
  CHECK(verdict_under("'DateEquals': {'aws:CurrentTime': '1709208000'}",
                      IamQuestion().key("aws:CurrentTime", "2024-02-29T14:00:00+02:00")) == "allowed");
}

TEST_CASE("An address without a prefix is one address, and /0 is all of its family (Condition operators)", "[iam]") {
  CHECK(verdict_under("'IpAddress': {'aws:SourceIp': '0.0.0.0/0'}", IamQuestion().key("aws:SourceIp", "203.0.113.7")) ==
        "allowed");
  CHECK(verdict_under("'NotIpAddress': {'aws:SourceIp': ['198.51.100.1', '0.0.0.0/0']}",
                      IamQuestion().key("aws:SourceIp", "2001:db8::1")) == "allowed");
}

TEST_CASE("IfExists is true for a missing key, whatever the operator (Condition operators)", "[iam]") {
  CHECK(verdict_under("'ForAnyValue:StringEqualsIfExists': {'aws:CalledVia': 'x'}", IamQuestion().complete()) ==
        "allowed");
}

TEST_CASE("A variable without a value equals nothing, so negations match (Variables and tags)", "[iam]") {
  const IamQuestion untagged = IamQuestion().key("aws:UserAgent", "red").complete();
  CHECK(verdict_under("'StringNotEquals': {'aws:UserAgent': '${aws:PrincipalTag/team}'}", untagged) == "allowed");
  CHECK(untagged.with(kAllowAll)
            .with("{'Effect': 'Deny', 'Action': '*', 'NotResource': 'arn:aws:s3:::${aws:PrincipalTag/team}/*'}")
            .verdict() == "denied");
}

TEST_CASE("An escaped asterisk works wherever variables do (Variables and tags)", "[iam]") {
  CHECK(verdict_under("'StringEquals': {'aws:UserAgent': 'r${*}d'}", IamQuestion().key("aws:UserAgent", "r*d")) ==
        "allowed");
}

TEST_CASE("An asterisk at the end of a short ARN covers the rest, also in an RCP (Resource)", "[iam]") {
  CHECK(IamQuestion()
            .with(kAllowAll)
            .with("{'Effect': 'Deny', 'Principal': '*', 'Action': 's3:*', 'Resource': 'arn:aws:s3:*'}", PolicyUse::rcp)
            .verdict() == "denied");
}

TEST_CASE("A root user has full access, but assumes no role (Policy evaluation logic; Using IAM roles)", "[iam]") {
  const IamQuestion root = IamQuestion().by("111111111111");
  CHECK(root.verdict() == "allowed");
  CHECK(root.to("sts:AssumeRole", "arn:aws:iam::111111111111:role/r").with(statement_for("'*'")).verdict() == "denied");
}

TEST_CASE("A session policy does not limit a grant to the session or to everyone (Policy evaluation logic; Principal)",
          "[iam]") {
  const std::string session = "arn:aws:sts::111111111111:assumed-role/deploy/ci";
  const IamQuestion limited =
      IamQuestion().by(session).with("{'Effect': 'Allow', 'Action': 'ec2:*', 'Resource': '*'}", PolicyUse::session);
  CHECK(limited.with(statement_for("'" + session + "'")).verdict() == "allowed");
  CHECK(limited.with(statement_for("'*'")).verdict() == "allowed");
  CHECK(limited.with(statement_for("'arn:aws:iam::111111111111:role/deploy'")).verdict() == "denied");
}

TEST_CASE("NotPrincipal surely exempts only a caller that it lists with its account (NotPrincipal)", "[iam]") {
  const IamQuestion admin = IamQuestion().with(kAllowAll);
  const std::string alice = "'" + admin.principal + "'";
  CHECK(admin.with(statement_for(alice, "Deny", "NotPrincipal")).verdict() == "cannot tell");
  const IamQuestion listed = admin.with(statement_for(alice + ", '111111111111'", "Deny", "NotPrincipal"));
  CHECK(listed.verdict() == "allowed");
  CHECK(listed.with(kAllowAll, PolicyUse::boundary).verdict() == "denied");
}

}  // namespace netsplit::oracle_test
