// The view AWS in a real browser: pasted and dropped files, the page's own text fields, a phone, and the share sheet. Its answers are
// tested in tests/web/model/aws and tests/web/views/aws, without a browser.
import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { open, screenshot } from "./harness.mjs";
import { click, drop, paste, settle, textFile, widget } from "./hands.mjs";

const policy = JSON.stringify({ Version: "2012-10-17", Statement: [
  { Sid: "Read", Effect: "Allow", Action: "s3:Get*", Resource: "arn:aws:s3:::books/*" },
  { Sid: "Office", Effect: "Deny", Action: "s3:*", Resource: "arn:aws:s3:::books/*", Condition: { NotIpAddress: { "aws:SourceIp": "203.0.113.0/24" } } },
] }, null, 1);
const vpcs = JSON.stringify({ Vpcs: [{ VpcId: "vpc-1", CidrBlock: "10.0.0.0/16" }] });
const subnets = JSON.stringify({ Subnets: [{ SubnetId: "subnet-1", VpcId: "vpc-1", CidrBlock: "10.0.1.0/24", AvailabilityZone: "eu-west-1a" }] });

const shows = (page, words) => page.waitForFunction((part) => netsplitPage.probe("view").text?.includes(part), words, { polling: 100, timeout: 30000 });

test("a pasted policy is asked and switched, and dropped descriptions join it", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash&theme=dark", reduced: true });
  await paste(page, policy);
  await shows(page, "Cannot tell");
  await page.getByLabel(/^Context/).fill("aws:SourceIp=198.51.100.1");
  await shows(page, "Denied: ");
  await click(page, "aws.switch.2");
  await shows(page, "Allowed with your switches");
  await screenshot(page, "aws_may");
  await page.getByLabel(/^Action:/).fill("s3:GetObjetc");
  await click(page, "aws.action/s3:GetObject");
  await shows(page, "Allowed with your switches");
  // The actions of less common services are downloaded when first asked for.
  await page.getByLabel(/^Action:/).fill("sns:Pubilsh");
  await widget(page, "aws.action/sns:Publish");
  await drop(page, { files: [textFile("vpcs.json", vpcs), textFile("subnets.json", subnets)] });
  await shows(page, "Cannot tell whether subnet-1 reaches internet");
  assert.deepEqual(errors, []);
});

test("a dropped CloudFormation template serves reach, may and the tree", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash&theme=dark", reduced: true });
  const fill = async (fields) => {
    for (const [label, text] of Object.entries(fields)) {
      await page.getByLabel(new RegExp(`^${label}:`)).fill(text);
      await settle(page);
    }
  };
  const template = readFileSync(new URL("../aws/stacks/three_tier.yaml", import.meta.url), "utf8");
  await drop(page, { files: [textFile("three_tier.yaml", template)] });
  await fill({ From: "App", To: "Db", Port: "5432" });
  await shows(page, "App reaches Db on tcp 5432");
  await click(page, "aws.page.may");
  await fill({ Principal: "App", Action: "s3:PutObject", Resource: "Files/a" });
  await shows(page, "Denied: ");
  await fill({ Action: "s3:GetObject" });
  await shows(page, "Allowed: ");
  await click(page, "aws.page.tree");
  await click(page, "aws.item./region:eu-west-1");
  await shows(page, "Of 4 subnets, 4 are lost");
  assert.deepEqual(errors, []);
});

test("a template without subnets does not open on the question of reach", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash", reduced: true });
  await drop(page, { files: [textFile("queue.yaml", "Resources:\n  Jobs:\n    Type: AWS::SQS::Queue\n")] });
  await widget(page, "aws.page.reach");
  await settle(page);
  assert.equal(await page.getByText("There is no subnet here").count(), 0);
  await click(page, "aws.page.reach");
  await shows(page, "There is no subnet here");
  assert.deepEqual(errors, []);
});

test("reach names the parameter that would place a template's hosts", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash", reduced: true });
  const host = { Type: "AWS::EC2::Instance", Properties: { SubnetId: { Ref: "Place" } } };
  const template = { Parameters: { Place: { Type: "AWS::EC2::Subnet::Id" } }, Resources: { Web: host, Api: host } };
  await drop(page, { files: [textFile("hosts.json", JSON.stringify(template))] });
  await click(page, "aws.page.reach");
  for (const [label, text] of [[/^From:/, "Web"], [/^To:/, "Api"]]) {
    await page.getByLabel(label).fill(text);
    await settle(page);
  }
  await shows(page, "The parameter Place has no default");
  assert.deepEqual(errors, []);
});

test("the tree says where to give a zone that is a parameter", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=raft/leader_crash", reduced: true });
  const Resources = {
    Vpc: { Type: "AWS::EC2::VPC", Properties: { CidrBlock: "10.0.0.0/16" } },
    Subnet: { Type: "AWS::EC2::Subnet", Properties: { VpcId: { Ref: "Vpc" }, CidrBlock: "10.0.0.0/24", AvailabilityZone: { Ref: "Zone" } } },
  };
  await drop(page, { files: [textFile("vpc.json", JSON.stringify({ Parameters: { Zone: { Type: "String" } }, Resources }))] });
  await click(page, "aws.page.tree");
  await shows(page, "Some subnets are in no known zone");
  await click(page, "aws.page.reach");
  await page.getByLabel(/^Parameters:/).fill("Zone=eu-west-1a");
  await settle(page);
  await click(page, "aws.page.tree");
  await shows(page, "eu-west-1a");
  assert.equal(await page.getByText("in no known zone").count(), 0);
  assert.deepEqual(errors, []);
});

test("the tree fits a phone, and the share sheet warns of one's own account", async (t) => {
  const { page, errors } = await open(t, { query: "scenario=aws/tree&view=aws&theme=light", width: 390, height: 844, reduced: true });
  await click(page, "aws.item.organization");
  await shows(page, "Blast radius of the organization");
  assert.ok((await widget(page, "aws.break"))[2] <= 390);
  await click(page, "aws.page.tree");
  await widget(page, "aws.fold.organization");
  await screenshot(page, "aws_phone");
  await paste(page, readFileSync(new URL("../../scenarios/aws/tree.json", import.meta.url), "utf8").replace("222222222222", "210987654321"));
  await settle(page);
  await page.evaluate(() => netsplitPage.call("netsplit_ask", "share"));
  await widget(page, "share.private");
  await screenshot(page, "aws_share");
  assert.deepEqual(errors, []);
});
