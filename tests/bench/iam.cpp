#include <fmt/format.h>

#include <stdexcept>

#include "tests/aws/iam/made_cases.h"
#include "tests/bench/bench.h"

// IAM: one answer in a large organization, and many small cases from their text.
namespace netsplit::bench {
namespace {

std::string iam_account_id(std::uint32_t number) { return fmt::format("{}", 100'000'000'000u + number); }

/// Ten statements, of which the last may deny.
std::string large_iam_policy(std::uint32_t number, const char* principal) {
  std::string statements;
  for (std::uint32_t i = 0; i < 10; ++i)
    statements += fmt::format(
        R"({}{{"Effect": "{}", {}"Action": ["sqs:Send*", "s3:Get*", "s3:List*"], "Resource": "arn:aws:s3:::b{}/d{}/*",)"
        R"("Condition": {{"IpAddress": {{"aws:SourceIp": "10.{}.0.0/16"}}}}}})",
        i == 0 ? "" : ",", i == 9 ? "Deny" : "Allow", principal, number, i, i);
  return R"({"Version": "2012-10-17", "Statement": [)" + statements + "]}";
}

/// Units of 50 accounts. Each account has ten policies: an SCP, a bucket's, and eight of its role.
std::string large_organization(std::uint32_t accounts) {
  std::string text = R"({"organization": {"id": "o-1", "root": {"units": [)";
  for (std::uint32_t n = 0; n < accounts; ++n) {
    text += n % 50 == 0 ? fmt::format(R"({}{{"name": "u{}", "accounts": [)", n == 0 ? "" : "]},", n) : ",";
    const std::string policy = large_iam_policy(n, "");
    text +=
        fmt::format(R"({{"id": "{}", "scps": ["FullAWSAccess", {}], "roles": [{{"name": "app", "policies": [{}]}}],)"
                    R"("resources": [{{"arn": "arn:aws:s3:::b{}", "policy": {}}}]}})",
                    iam_account_id(n), policy, fmt::join(std::vector<std::string>(8, policy), ","), n,
                    large_iam_policy(n, R"("Principal": "*", )"));
  }
  return text + "]}]}}}";
}

}  // namespace

void bench_iam(const Options& options, Report& report) {
  const std::uint32_t accounts = options.quick ? 100 : 1'000;
  aws::PolicyReader reader;
  if (const auto error = reader.read(large_organization(accounts), "large")) throw std::runtime_error(error->line());
  const aws::IamFiles files = std::move(reader).finish();
  const std::string size = fmt::format("{} accounts, {} policies", accounts, files.policies.size());
  const auto milliseconds_for = [&](const aws::Context& context) {
    return best_milliseconds([&] {
             for (std::uint32_t n = 0; n < accounts; ++n)
               aws::may(*files.organization, "arn:aws:iam::" + iam_account_id(n) + ":role/app", {},
                        {"s3:GetObject", fmt::format("arn:aws:s3:::b{}/d{}/a", n, n % 10), "", context});
           }) /
           accounts;
  };
  aws::Context context;
  report.at_most("iam", size + ": one answer, with a key missing", milliseconds_for(context), "ms", 5);
  context.add("aws:SourceIp", "10.1.0.1");
  report.at_most("iam", size + ": one answer", milliseconds_for(context), "ms", 5);
  report.add("iam", size + ": who may", best_milliseconds([&] {
               aws::who(*files.organization, {"s3:GetObject", "arn:aws:s3:::b1/d1/a", "", context});
             }),
             "ms");

  std::vector<std::string> texts;
  std::vector<JsonTree> trees;
  std::vector<test::IamCase> cases;
  for (std::uint32_t i = 0; i < test::kMadeIamCases / (options.quick ? 10 : 1); ++i) {
    cases.push_back(test::IamCase::parse(texts.emplace_back(test::made_iam_case(i))));
    trees.push_back(std::get<JsonTree>(JsonTree::parse(texts.back())));
  }
  report.add("iam", "generated cases, after loading",
             best_rate(cases.size(), options.rounds(3),
                       [&](std::uint64_t) {
                         for (const test::IamCase& made : cases) made.evaluate();
                       }),
             "requests/s");
  // The oracle is handed parsed JSON, too.
  report.add("iam", "generated cases, each from parsed JSON",
             best_rate(trees.size(), options.rounds(3),
                       [&](std::uint64_t) {
                         for (const JsonTree& tree : trees) test::IamCase(Cursor(tree.root())).evaluate();
                       }),
             "requests/s");
  report.add("iam", "generated cases, each from its text",
             best_rate(texts.size(), options.rounds(3),
                       [&](std::uint64_t) {
                         for (const std::string& text : texts) test::IamCase::parse(text).evaluate();
                       }),
             "requests/s");
}

}  // namespace netsplit::bench
