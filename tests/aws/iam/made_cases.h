#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/aws/iam/arn.h"
#include "core/aws/iam/questions.h"
#include "core/aws/iam/reader.h"
#include "core/base/rng.h"
#include "core/text/words.h"

// Generated requests with their policies, in the shape that ask_oracle.mjs hands to an outside evaluator.
namespace netsplit::test {

inline constexpr std::uint32_t kMadeIamCases = 10'000;

/// Each `@name;` stands for one of the rule's texts, ' for ", and ` for '. A change needs new answers from the oracle.
class IamGrammar {
 public:
  explicit IamGrammar(std::uint32_t number) : rng_(Rng::stream(number, "iam")) {}

  std::string make_case() {
    choose_caller();
    choose_target();
    return expand(
        "{'request':{'principal':'@caller;','action':'@action;','resource':{'resource':'@resource;','accountId':'@"
        "owner;'},"
        "'contextVariables':{@keys;'aws:ResourceAccount':'@owner;'@team;@colour;@ip;@tls;@age;@time;@source;@via;}},"
        "'identityPolicies':[@identity;],'serviceControlPolicies':[@scps;],'resourceControlPolicies':[@rcps;]"
        "@on_resource;@boundary;@session;}");
  }

 private:
  using Rules = std::map<std::string, std::vector<std::string>, std::less<>>;

  void choose_caller() {
    const std::string iam = "arn:aws:iam::111111111111:";
    const std::string sts = "arn:aws:sts::111111111111:";
    const std::uint64_t kind = rng_.below(16);
    const std::string arn = kind < 6    ? iam + (kind < 4 ? "user/alice" : "user/ops/alice")
                            : kind < 13 ? iam + "role/deploy"
                            : kind < 14 ? iam + "root"
                            : kind < 15 ? sts + "federated-user/alice"
                                        : "sns.amazonaws.com";
    const bool is_role = kind >= 6 && kind < 13;
    own_["caller"] = {is_role ? sts + "assumed-role/deploy/ci" : arn};
    own_["entity"] = {kind < 15 ? arn : iam + "user/carol"};
    own_["self"] = {kind < 15 ? "@caller;" : "@entity;"};
    own_["keys"] = {kind == 15 ? "" : "'aws:PrincipalArn':'@entity;','aws:PrincipalAccount':'111111111111',"};
    if (kind < 6) own_["keys"][0] += "'aws:username':'alice',";
    if (!is_role) own_["session"] = {kind == 14 ? ",'sessionPolicy':@policy;" : ""};
    if (kind == 13 || kind == 15) own_["identity"] = own_["boundary"] = own_["team"] = {""};
    if (kind == 15) own_["scps"] = {""};
  }

  void choose_target() {
    struct Target {
      const char* action;
      const char* resource;
      std::vector<std::string> actions;
      std::vector<std::string> resources;
    };
    const std::string s3 = "arn:aws:s3:::";
    const Target targets[] = {
        {"s3:GetObject",
         "arn:aws:s3:::logs/@folder;/a.txt",
         {"s3:*", "s3:Get*", "S3:getobject", "s3:*Object", "s3:Put*"},
         {s3 + "logs/*", s3 + "logs/${aws:username}/*", s3 + "logs/${aws:PrincipalTag/team}/*", s3 + "*/?.txt",
          s3 + "logs"}},
        {"s3:PutObject",
         "arn:aws:s3:::logs/@folder;/b:c",
         {"s3:*", "s3:P?tObject", "s3:Put*", "s3:PutObjectAcl"},
         {s3 + "l*", s3 + "Logs/*", s3 + "logs/${aws:PrincipalTag/team, `red`}/*", s3 + "logs/*c", s3 + "logs/${*}/*"}},
        {"s3:ListBucket", "arn:aws:s3:::logs", {"s3:*", "s3:List*", "s3:Get*"}, {s3 + "*", s3 + "log?", s3 + "logs/*"}},
        {"sqs:SendMessage",
         "arn:aws:sqs:eu-west-1:@owner;:jobs",
         {"sqs:*", "sqs:Send*", "sns:*"},
         {"arn:aws:sqs:*:*:*", "arn:aws:sqs:eu-*:@owner;:j*", "arn:aws:sqs:us-east-1:*:jobs",
          "arn:aws:sqs:*:111111111111:jobs"}},
        {"kms:Decrypt",
         "arn:aws:kms:eu-west-1:@owner;:key/k1",
         {"kms:*", "kms:*crypt", "kms:Encrypt"},
         {"arn:aws:kms:*:*:key/*", "arn:aws:kms:*:*:key/k2"}},
        {"sts:AssumeRole",
         "arn:aws:iam::@owner;:role/admin",
         {"sts:*", "sts:Assume*", "sts:TagSession"},
         {"arn:aws:iam::*:role/*", "arn:aws:iam::222222222222:role/a*"}},
        {"dynamodb:GetItem",
         "arn:aws:dynamodb:eu-west-1:@owner;:table/@folder;",
         {"dynamodb:*", "dynamodb:Get*", "dynamodb:Query"},
         {"arn:aws:dynamodb:*:*:table/*", "arn:aws:dynamodb:*:*:table/${aws:username}", "arn:aws:dynamodb:*"}},
        {"ec2:DescribeInstances", "*", {"ec2:*", "ec2:Describe*", "ec2:Run*"}, {"arn:aws:ec2:*:*:instance/*"}}};
    const Target& target = targets[rng_.below(std::size(targets))];
    const std::string_view action = target.action;
    own_["owner"] = {rng_.below(3) > 0 || action.starts_with("ec2") ? "111111111111" : "222222222222"};
    own_["action"] = {target.action};
    own_["resource"] = {expand(target.resource)};
    own_["action_pattern"] = target.actions;
    own_["resource_pattern"] = target.resources;
    if (action.starts_with("ec2")) own_["on_resource"] = own_["rcps"] = {""};
    if (action.starts_with("kms") || action.starts_with("sts"))
      own_["on_resource"] = {",'resourcePolicy':@resource_policy;"};
    if (action.starts_with("sts")) own_["own_resources"] = {""};
    if (action.starts_with("sts")) own_["principal"] = {"'Principal':@principals;"};
  }

  std::string expand(std::string_view text) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text[i] != '@') {
        out += text[i] == '\'' ? '"' : text[i] == '`' ? '\'' : text[i];
        continue;
      }
      const std::string_view name = text.substr(i + 1, text.find(';', i) - i - 1);
      const std::vector<std::string>& texts = (own_.contains(name) ? own_ : rules()).find(name)->second;
      out += expand(texts[rng_.below(texts.size())]);
      i += name.size() + 1;
    }
    return out;
  }

  static const Rules& rules() {
    static const Rules kRules = {
        {"folder", {"alice", "red", "blue"}},
        {"team", {"", ",'aws:PrincipalTag/team':'@word;'", ",'aws:PrincipalTag/team':'red'"}},
        {"colour", {"", ",'aws:UserAgent':'@word;'", ",'aws:UserAgent':'@word;'"}},
        {"word", {"red", "Red", "blue", "alice", "r*d"}},
        {"ip", {"", ",'aws:SourceIp':'@address;'", ",'aws:SourceIp':'@address;'"}},
        {"address", {"203.0.113.7", "203.0.113.128", "198.51.100.1", "2001:db8::1", "2001:db9:0:0:0:0:0:1"}},
        {"tls", {"", ",'aws:SecureTransport':'@bool;'", ",'aws:SecureTransport':'true'"}},
        {"bool", {"true", "false"}},
        {"age", {"", ",'aws:MultiFactorAuthAge':'@number;'", ",'aws:MultiFactorAuthAge':'@number;'"}},
        {"number", {"0", "900", "3600", "3600.5", "10000"}},
        {"time", {"", ",'aws:CurrentTime':'@date;'", ",'aws:CurrentTime':'@date;'"}},
        {"date", {"2024-02-29T12:00:00Z", "2024-02-29T14:00:00+02:00", "2024-03-01T00:00:00Z", "2023-12-31T23:59:59Z"}},
        {"source",
         {"", ",'aws:SourceArn':'arn:aws:sns:eu-west-1:111111111111:@folder;'", ",'aws:SourceArn':'arn:aws:s3:::red'"}},
        {"via", {"", ",'aws:CalledVia':['@service;']", ",'aws:CalledVia':['@service;','@service;']"}},
        {"service", {"athena.amazonaws.com", "dynamodb.amazonaws.com", "kms.amazonaws.com"}},

        {"identity", {"", "@named;", "@named;", "@named;,@named;", "@named_full;", "@named_full;,@named;"}},
        {"named", {"{'name':'p','policy':@policy;}"}},
        {"named_full",
         {"{'name':'full','policy':{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':'*','Resource':'*'}]"
          "}}"}},
        {"boundary", {"", "", "", ",'permissionBoundaryPolicies':[@named;]"}},
        {"session", {"", "", ",'sessionPolicy':@policy;"}},
        {"scps",
         {"", "", "", "{'orgIdentifier':'root','policies':[@level;]}",
          "{'orgIdentifier':'root','policies':[@level;]},{'orgIdentifier':'unit','policies':[@level;]}"}},
        {"level", {"@named_full;", "@named_full;,@named;", "@named;"}},
        {"rcps",
         {"", "", "", "",
          // NOLINTNEXTLINE(bugprone-suspicious-missing-comma): it is one long text
          "{'orgIdentifier':'root','policies':[{'name':'r','policy':{'Version':'2012-10-17','Statement':"
          "[{'Effect':'Deny','Principal':'*','Action':'@action_pattern;','Resource':@resources;,'Condition':{@test;}}]"
          "}"
          "}]}"}},
        {"on_resource", {"", ",'resourcePolicy':@resource_policy;", ",'resourcePolicy':@resource_policy;"}},
        {"policy", {"{'Version':'2012-10-17','Statement':[{'Effect':'Allow',@body;}@more;]}"}},
        {"more", {"", "", ",{'Effect':'Allow',@body;}", ",{'Effect':'Deny',@body;}"}},
        {"body", {"@action_element;,@resource_element;@condition;"}},
        {"resource_policy",
         {"{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Principal':@principals;,@own_body;}@own_more;]}"}},
        {"own_more",
         {"", "", ",{'Effect':'Allow','Principal':@principals;,@own_body;}",
          ",{'Effect':'Deny',@principal;,@own_body;}"}},
        {"own_body", {"@action_element;@own_resources;@condition;"}},
        {"own_resources", {",@resource_element;"}},
        {"principal",
         {"'Principal':@principals;", "'Principal':@principals;", "'Principal':'*'", "'NotPrincipal':@principals;"}},
        {"principals",
         {"{'AWS':'*'}", "{'AWS':'@name;'}", "{'AWS':'@name;'}", "{'AWS':['@name;','@name;']}",
          "{'AWS':['@name;','@name;']}", "{'Service':'sns.amazonaws.com','AWS':'@name;'}",
          "{'AWS':['@self;','@entity;','111111111111']}"}},
        {"name",
         {"@self;", "@entity;", "@entity;", "111111111111", "arn:aws:iam::111111111111:root",
          "arn:aws:iam::222222222222:root", "arn:aws:iam::222222222222:user/alice",
          "arn:aws:sts::111111111111:assumed-role/deploy/other"}},
        {"action_element",
         {"'Action':'@action;'", "'Action':'@action;'", "'Action':'*'", "'Action':'@action_pattern;'",
          "'Action':['iam:*','@action_pattern;']", "'NotAction':'iam:*'", "'NotAction':'@action_pattern;'"}},
        {"resource_element",
         {"'Resource':@resources;", "'Resource':@resources;", "'Resource':@resources;", "'Resource':'*'",
          "'NotResource':'@resource_pattern;'"}},
        {"resources", {"'*'", "'@resource;'", "'@resource_pattern;'", "['@resource_pattern;','@resource_pattern;']"}},
        {"condition",
         {"", "", ",'Condition':{@test;}", ",'Condition':{@test;}", ",'Condition':{@text_test;,@other_test;}"}},
        {"test", {"@text_test;", "@other_test;", "@other_test;"}},
        {"text_test",
         {"'@text_operator;@exists;':{'@text_key;':@texts;}",
          "'@text_operator;@exists;':{'aws:UserAgent':@texts;,'aws:PrincipalTag/team':@texts;}",
          "'@set;@text_operator;@exists;':{'aws:CalledVia':['@service;','@via_pattern;']}",
          "'@text_operator;':{'aws:ResourceAccount':'@account;'}"}},
        {"account", {"${aws:PrincipalAccount}", "111111111111", "2*"}},
        {"via_pattern", {"@service;", "k*", "ATHENA.amazonaws.com"}},
        {"set", {"ForAllValues:", "ForAnyValue:"}},
        {"exists", {"", "", "IfExists"}},
        {"not", {"", "Not"}},
        {"text_operator", {"String@not;Equals", "String@not;EqualsIgnoreCase", "String@not;Like"}},
        {"text_key", {"aws:UserAgent", "aws:PrincipalTag/team", "AWS:useragent", "aws:username"}},
        {"texts", {"'@text;'", "['@text;','@text;']"}},
        {"text", {"@word;", "@word;", "r?d", "*e*", "r${*}d", "${aws:username}", "${aws:PrincipalTag/team}"}},
        {"order", {"Equals", "NotEquals", "LessThan", "LessThanEquals", "GreaterThan", "GreaterThanEquals"}},
        {"other_test",
         {"'Numeric@order;@exists;':{'aws:MultiFactorAuthAge':'@number;'}",
          "'Numeric@order;':{'aws:MultiFactorAuthAge':['@number;','@number;']}",
          "'Date@order;@exists;':{'aws:CurrentTime':'@date;'}", "'Date@order;':{'aws:CurrentTime':'1709208000'}",
          "'Bool@exists;':{'aws:SecureTransport':'@bool;'}", "'Null':{'@any_key;':'@bool;'}",
          "'@not;IpAddress@exists;':{'aws:SourceIp':['@block;','@block;']}",
          "'Arn@not;@arn_test;@exists;':{'aws:SourceArn':'@source_pattern;'}",
          "'Arn@not;@arn_test;':{'aws:PrincipalArn':'@caller_pattern;'}"}},
        {"any_key", {"aws:SourceIp", "aws:PrincipalTag/team", "aws:CalledVia", "aws:username"}},
        {"block",
         {"203.0.113.0/24", "203.0.113.0/25", "198.51.100.1/32", "198.51.100.1", "2001:db8::/32", "0.0.0.0/0"}},
        {"arn_test", {"Equals", "Like"}},
        {"source_pattern",
         {"arn:aws:sns:*:*:red", "arn:aws:*:*:*:r?d", "arn:aws:s3:::*", "arn:aws:sns:*:111111111111:${aws:username}"}},
        {"caller_pattern",
         {"@entity;", "arn:aws:iam::*:role/*", "arn:aws:iam::*:user/*", "arn:aws:sts::*:assumed-role/deploy/*"}}};
    return kRules;
  }

  Rng rng_;
  Rules own_;  ///< Of this case; they win over the others.
};

inline std::string made_iam_case(std::uint32_t number) { return IamGrammar(number).make_case(); }

/// A case as our library takes it, with a complete context.
struct IamCase {
  aws::IamFiles files;
  std::string principal;
  aws::Request request;

  explicit IamCase(const Cursor& json) {
    aws::PolicyReader reader;
    const auto read = [&](const Cursor& policy, aws::PolicyUse use, const std::string& level = "root") {
      reader.read_value(policy.in_file("case"), use, level);
    };
    using Use = aws::PolicyUse;
    for (const auto& named : json.each("identityPolicies")) read(named.at("policy"), Use::detect);
    for (const auto& named : json.each("permissionBoundaryPolicies")) read(named.at("policy"), Use::boundary);
    for (const auto& policy : json.each("resourcePolicy")) read(policy, Use::resource);
    for (const auto& policy : json.each("sessionPolicy")) read(policy, Use::session);
    for (const Use use : {Use::scp, Use::rcp})
      for (const auto& level : json.each(use == Use::scp ? "serviceControlPolicies" : "resourceControlPolicies"))
        for (const auto& named : level.each("policies")) read(named.at("policy"), use, level["orgIdentifier"].string());
    const Cursor asked = json.at("request");
    principal = asked["principal"].string();
    // A case lists all identity policies, and the oracle is told the ARN of a session's role.
    if (json.each("identityPolicies").empty()) reader.read(R"({"Statement": []})", "case");
    if (const std::string role = asked.at("contextVariables")["aws:PrincipalArn"].string();
        role.find(":role/") != std::string::npos)
      reader.read(R"({"Roles": [{"Arn": ")" + role + R"("}]})", "case");
    files = std::move(reader).finish();

    request = {asked["action"].string(),
               asked.at("resource")["resource"].string(),
               asked.at("resource")["accountId"].string(),
               {.complete = true},
               files.loose};
    // The oracle must be told these keys. We must fill them in.
    for (const auto& key : asked.at("contextVariables").map())
      if (!is_one_of(key.key(), "aws:PrincipalArn aws:PrincipalAccount aws:ResourceAccount aws:username"))
        for (const auto& value : key.each()) request.context.add(key.key(), value.string());
  }

  static IamCase parse(const std::string& text) {
    const auto tree = std::get<JsonTree>(JsonTree::parse(text));
    return IamCase(Cursor(tree.root()));
  }

  aws::Evaluation evaluate() const {
    return std::get<aws::MayAnswer>(aws::may(*files.organization, principal, {}, request)).evaluations.back();
  }
};

}  // namespace netsplit::test
