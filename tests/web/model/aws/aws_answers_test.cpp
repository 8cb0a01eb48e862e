// What the view AWS answers, without drawing it.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "scenarios_embedded.h"
#include "web/model/aws/cloud_files.h"
#include "web/model/aws/may_answer.h"
#include "web/model/aws/reach_question.h"
#include "web/model/aws/tree_rows.h"
#include "web/model/nodes/own_ids.h"

namespace netsplit::aws_answers_test {
namespace {

using namespace aws_view;
using Catch::Matchers::ContainsSubstring;
using Catch::Matchers::StartsWith;

constexpr const char* kOffice = R"({"Version": "2012-10-17", "Statement": [
  {"Effect": "Allow", "Action": "s3:Get*", "Resource": "arn:aws:s3:::books/*"},
  {"Sid": "Office", "Effect": "Deny", "Action": "s3:*", "Resource": "arn:aws:s3:::books/*",
   "Condition": {"NotIpAddress": {"aws:SourceIp": "203.0.113.0/24"}}}]})";

CloudFiles files_of(Expected<CloudFiles> read) {
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  return std::get<CloudFiles>(std::move(read));
}

CloudMoment moment_of(std::vector<File> files) { return {files_of(read_files(std::move(files))).cloud}; }

std::string text_of(const Lines& lines) {
  std::string text;
  for (const Line& line : lines) text += line.text + ' ' + line.detail + ' ' + line.target + '\n';
  return text;
}

}  // namespace

TEST_CASE("files about AWS are told from all others by their first keys", "[aws view]") {
  for (const char* text : {kOffice, R"({"Statement": [{"Effect": )", R"({"UserDetailList": []})",
                           R"({"organization": {}})", R"({"Policy": "{\"Statement\": []}"})"})
    CHECK(aws::kind_of_file(text) == aws::FileKind::iam);
  for (const char* text : {R"({"NatGateways": []})", R"([{"SubnetId": "s", "CidrBlock": "10.0.0.0/24"}])",
                           "# A stack\nResources:\n  A: {Type: AWS::EC2::VPC}", R"({"Reservations": [)"})
    CHECK(aws::kind_of_file(text) == aws::FileKind::network);
  for (const char* text :
       {"", "\"", "{\"\\", "{:}", R"({"User": "ann"})", "apiVersion: v1\ndata:\n  Resources: arn:aws:s3:::a"})
    CHECK(aws::kind_of_file(text) == aws::FileKind::other);
  for (const EmbeddedScenario& scenario : embedded_scenarios())
    CHECK(aws::kind_of_file(scenario.text) == aws::FileKind::other);
}

TEST_CASE("files add up, unless they contradict each other", "[aws view]") {
  CloudFiles files = files_of(add_files({}, sample_files()));
  files = files_of(add_files(files, {{"pasted", kOffice}}));
  files = files_of(add_files(files, {{"pasted", kOffice}}));
  files = files_of(add_files(files, {{"pasted", R"({"Statement": []})"}}));
  REQUIRE(files.files.size() == 4);
  CHECK(files.files.back().name == "pasted-2");
  const auto broken = add_files(files, {{"bad.json", "{\n\"Statement\": {\"Effect\": \"Alow\"}}"}});
  CHECK(std::get<InputError>(broken).path == "bad.json, line 2, Effect");
  CHECK(files_of(add_files(files, {{"other.json", sample_files()[0].text + '\n'}})).files.size() == 1);
}

TEST_CASE("a bucket that is public over HTTPS is said to be", "[aws view]") {
  const CloudMoment moment = moment_of({{"bucket.json", R"({"Statement": [
    {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::books/*"},
    {"Effect": "Deny", "Principal": "*", "Action": "s3:*", "Resource": "arn:aws:s3:::books/*",
     "Condition": {"Bool": {"aws:SecureTransport": "false"}}}]})"}});
  MayQuestion question = first_may_question(moment);
  const auto verdict = [&] { return text_of(ask_who(moment, question, {}).verdict); };
  CHECK(question.principal == "anonymous");
  CHECK_THAT(text_of(ask_may(moment, question, {}).verdict),
             StartsWith("Allowed") && ContainsSubstring("This is public"));
  CHECK_THAT(verdict(), StartsWith("Public"));
  question.context.clear();
  CHECK_THAT(verdict(), StartsWith("Public"));
  question.context = "aws:SecureTransport=false";
  CHECK_THAT(verdict(), StartsWith("Allowed: 0."));
}

TEST_CASE("a bucket that is public only without HTTPS is not hidden", "[aws view]") {
  const CloudMoment moment = moment_of({{"bucket.json", R"({"Statement": [
    {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::books/*",
     "Condition": {"Bool": {"aws:SecureTransport": "false"}}}]})"}});
  MayQuestion question = first_may_question(moment);
  question.context.clear();
  CHECK_THAT(text_of(ask_who(moment, question, {}).verdict),
             StartsWith("This may be public") && ContainsSubstring("context/aws:securetransport"));
}

TEST_CASE("a missing key is named, and the answer follows the context and the switches", "[aws view]") {
  const CloudMoment moment = moment_of({{"office.json", kOffice}});
  MayQuestion question = first_may_question(moment);
  CHECK((question.action == "s3:GetObject" && question.resource == "arn:aws:s3:::books/example"));
  const auto verdict = [&](const WhatIf& what_if = {}) { return text_of(ask_may(moment, question, what_if).verdict); };
  CHECK_THAT(verdict(), StartsWith("Cannot tell") && ContainsSubstring("context/aws:sourceip"));
  question.context = "aws:SourceIp=";
  CHECK_THAT(verdict(), StartsWith("context: found"));
  question.context = "aws:SourceIp=203.0.113.7";
  CHECK_THAT(verdict(), StartsWith("Allowed"));
  question.context = "!aws:SourceIp";
  CHECK_THAT(verdict(), StartsWith("Denied"));
  CHECK_THAT(verdict({{2, true}}), StartsWith("Allowed with your switches"));
  question.action = "s3:GetObjetc";
  CHECK_THAT(verdict(), ContainsSubstring("action/s3:GetObject"));
  CHECK_THAT(verdict(), ContainsSubstring("Ask anyway"));
  CHECK_THAT(text_of(ask_may(moment, {question.principal, "s3", "*"}, {}).verdict), !ContainsSubstring("Ask anyway"));
  question.unlisted_action = question.action;
  CHECK_THAT(verdict(), StartsWith("Denied"));
}

TEST_CASE("the sample has a denied administrator and a closed port", "[aws view]") {
  const CloudMoment moment = moment_of(sample_files());
  const MayQuestion question = first_may_question(moment);
  CHECK_THAT(text_of(ask_may(moment, question, {}).details), ContainsSubstring("KeepBuckets\" of Guard"));
  CHECK_THAT(text_of(ask_who(moment, question, {}).details), !ContainsSubstring("user/alice"));
  CHECK_THAT(text_of(ask_who(moment, question, {{2, true}}).details), ContainsSubstring("user/alice"));

  const ReachReply closed = ask_reach(moment, {"Web", "Database", "443"});
  CHECK_THAT(text_of(closed.verdict), StartsWith("No:") && ContainsSubstring("Likely fix"));
  CHECK((closed.request.back().tone == Tone::bad && closed.request.back().name == "DatabaseGroup"));
  CHECK(!ask_reach(moment, {"Web", "Database", "tcp 5432"}).reply.empty());
  CHECK_THAT(text_of(ask_reach(moment, {"Web", "Databse", "5432"}).verdict), ContainsSubstring("to/Database"));
  for (const char* port : {"", "0", "65536", "sctp 1", "1 2 3"})
    CHECK_THAT(text_of(ask_reach(moment, {"Web", "Database", port}).verdict), StartsWith("port: found"));
}

TEST_CASE("the first packet does not go from an instance to its own interface", "[aws view]") {
  const CloudMoment moment = moment_of({{"stack.yaml", R"(Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Net: {Type: AWS::EC2::Subnet, Properties: {VpcId: {Ref: Vpc}, CidrBlock: 10.0.0.0/24}}
  Card: {Type: AWS::EC2::NetworkInterface, Properties: {SubnetId: {Ref: Net}}}
  Box: {Type: AWS::EC2::Instance, Properties: {NetworkInterfaces: [{NetworkInterfaceId: {Ref: Card}, DeviceIndex: 0}]}}
)"}});
  const ReachQuestion question = first_reach_question(moment);
  CHECK((question.from == "Box" && question.to == "internet"));
}

TEST_CASE("a tree of 1,000 accounts begins folded, and can be searched", "[aws view]") {
  std::string units;
  for (int unit = 0; unit < 20; ++unit) {
    units += (unit ? R"(, {"name": "unit)" : R"({"name": "unit)") + std::to_string(unit) + R"(", "accounts": [)";
    for (int i = 0; i < 50; ++i)
      units += (i ? R"(, {"id": "10000000)" : R"({"id": "10000000)") + std::to_string(1000 + unit * 50 + i) +
               R"(", "roles": [{"name": "deploy"}]})";
    units += "]}";
  }
  const CloudMoment moment = moment_of({{"big.json", R"({"organization": {"root": {"units": [)" + units + "]}}}"}});
  TreeRows rows(*moment.cloud);
  CHECK(rows.rows().size() < 30);
  rows.select(moment, rows.find("root"));
  CHECK(!rows.impact_of(*rows.find("unit7")).text.empty());
  CHECK(rows.radius_lines(moment).size() < 60);
  rows.filter("100000001777");
  CHECK(rows.rows().size() == 3);
  rows.filter("");
  rows.select(moment, rows.find("100000001777"));
  CHECK(rows.rows().size() > 70);
}

TEST_CASE("only ids and ARNs that no built-in scenario has are warned of", "[aws view]") {
  for (const EmbeddedScenario& scenario : embedded_scenarios())
    if (scenario.name.starts_with("aws/")) CHECK(warning_of_ids(scenario.text).empty());
  CHECK(warning_of_ids(R"({"ns": 210987654321, "uid": "0a1b2c3d-1111-2222-3333-210987654321"})").empty());
  for (const char* text :
       {R"({"id": "210987654321"})", R"(["a\n210987654321.dkr.ecr"])", R"(["\"logs-210987654321\""])"})
    CHECK_THAT(warning_of_ids(text), ContainsSubstring("210987654321 (1 in all)"));
  CHECK_THAT(warning_of_ids(R"(["arn:aws:s3:::ours/*"])"), ContainsSubstring("arn:aws:s3:::ours/*"));
}

}  // namespace netsplit::aws_answers_test
