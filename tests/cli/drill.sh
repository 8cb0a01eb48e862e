#!/usr/bin/env bash
# netsplit drill: files and folders, exit statuses, formats, patches, accepted risks and shards.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
good="$PWD/tests/protocols/kubernetes/drill/well_made"
cd "$work" || exit
drill() { "$NETSPLIT" drill --seeds 1 --verbose "$@"; }

status 0 drill "$good/web.yaml"
says out 'No finding (1 note) in'
says out 'drain a node (3)'
says out 'Assumed'

mkdir -p app/deep
sed '0,/replicas: 2/s//replicas: 1  # for now/' "$good/two_tiers.yaml" >'app/deep/a<b>.yaml'
echo 'name: not a manifest' >app/Chart.yaml
echo 'workloads: {"*": stateless}' >.netsplit-drill.yaml
status 1 drill app
says out 'shop/deployment/front is down for'
says out 'it has one replica'
says out 'app/deep/a<b>.yaml:10'
says out 'tested: the finding is gone'
says out 'left out: app/Chart.yaml'
cp out whole.txt
status 0 "$NETSPLIT" open "$(grep -o '#v1\..*' whole.txt | head -n 1)"

status 1 drill app --format markdown --page https://example.org/
says out 'a\<b\>.yaml:10'
says out '](<https://example.org/#v1.'
for format in json sarif junit; do
  status 1 drill app --format "$format"
  cp out "report.$format"
done
python3 - <<'PY' || fail "a report for CI is wrong"
import json, xml.etree.ElementTree as xml
report = json.load(open("report.json"))
assert report["verdict"] == "findings" and [f["fix"]["result"] for f in report["findings"]] == ["fixed"], report
(result,) = json.load(open("report.sarif"))["runs"][0]["results"]
place = result["locations"][0]["physicalLocation"]
assert (result["ruleId"], place["artifactLocation"]["uri"], place["region"]["startLine"]) == ("one-replica", "app/deep/a%3Cb%3E.yaml", 10)
suite = xml.parse("report.junit").find("testsuite")
assert suite.get("failures") == "1" and int(suite.get("tests")) == len(suite.findall("testcase")) > 5
assert suite.find("testcase[failure]").get("line") == "10"
PY

for shard in 1 2; do drill app --shard "$shard/2" >"part$shard" 2>err; done
status 1 drill app --from part1 --from part2
same whole.txt out "shards"
status 2 drill "$good/web.yaml" --from part1
says err 'no results of this drill'
sed '1s/results 2,.*/results 1, rules 3, 1 runs, 0/' part1 >earlier
status 1 drill app --from earlier
says err 'the runs are done again'
same whole.txt out "the shard of an earlier release"
sed -E '1s/rules [0-9]+/rules 999/' part2 >newer
status 2 drill app --from newer
says err 'a newer Netsplit made them'

cat >rules.yaml <<'YAML'
groups:
- name: app
  rules:
  - {alert: NoPod, expr: kube_deployment_status_replicas_available == 0, for: 1m}
YAML
status 1 drill app rules.yaml
says out 'NoPod pages after'

printf 'accept:\n- {id: "one-replica:shop/*", up_to: 10min, because: staging}\n' >.netsplit-drill.yaml
status 0 drill app
says out 'accepted: staging'
echo 'tolerat: 1s' >.netsplit-drill.yaml
status 2 drill app
one_error_line
says err '.netsplit-drill.yaml: line 1'
rm .netsplit-drill.yaml

status 1 drill app --fix drill.diff --assume kind:shop/deployment/front=stateless
patch -p1 <drill.diff >out || fail "the diff does not apply"
grep -q 'replicas: 2  # for now' app/deep/*.yaml || fail "the patch lost a comment"
status 0 drill app

mkdir kafka
printf 'default.replication.factor=3\nmin.insync.replicas=2\n' >kafka/server.properties
echo 'acks=0' >kafka/producer.config
echo 'Notes' >kafka/notes.txt
status 1 drill "$PWD/kafka"
says out 'where   kafka/producer.config:1'
says out 'left out: kafka/notes.txt'
status 1 drill kafka/server.properties --assume brokers=6 --assume zones=3
says out 'broker.rack'

sed 's/^      containers:/      schedulerName: own\n&/' "$good/web.yaml" >unsupported.yaml
status 3 drill unsupported.yaml
says out 'Could change the answer'
sed 's/replicas: 3/replicas: three/' "$good/web.yaml" >bad.yaml
for input in bad.yaml missing.yaml rules.yaml app/Chart.yaml; do
  status 2 drill "$input"
  one_error_line
  says err "$input"
done

mkdir render
cp "$good/web.yaml" render
for failed in '' '---\n# Source: app.yaml\n' 'Error: Chart.yaml file is missing\n' 'sh: 1: helm: not found\n' 'Killed\n' 'a: [1\n' \
  '404: Not Found' 'Unable to connect to the server: EOF\n' 'fatal: not a git repository\n' '{"message":"Not Found","status":"404"}'; do
  printf '%b' "$failed" >render/rendered.yaml
  for command in drill run 'mesh analyze'; do
    # shellcheck disable=SC2086 # one word or two
    status 2 "$NETSPLIT" $command render
    one_error_line
    says err render/rendered.yaml
  done
done
rm render/rendered.yaml
for failed in '' '<html>502 Bad Gateway</html>' '{"apiVersion": "apps/v1", "ki' '{"message": "Bad credentials", "documentation_url": ""}'; do
  echo "$failed" >render/rendered.json
  status 2 drill render
  says err render/rendered.json
done
echo '{"error": "Something went wrong", "save file": "Save"}' >render/en.json
echo '[]' >render/rendered.json
printf 'replicaCount: 2\nmessage: Hello there\nport: 443\n' >render/values.yaml
echo '# kind: Ingress' >render/disabled.yaml
status 0 drill render
says out 'left out: render/disabled.yaml'
exit "$failures"
