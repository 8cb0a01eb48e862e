#!/usr/bin/env bash
# netsplit drill in CI: the model's file, levels, baselines, the time limit, SARIF, repositories, and traces beside manifests.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
good="$PWD/tests/protocols/kubernetes/drill/well_made"
cd "$work" || exit
drill() { "$NETSPLIT" drill --seeds 1 "$@"; }
lacks() { ! grep -qF -- "$2" "$1" || fail "$1 has $2"; }
single() {
  for name in "$@"; do
    printf -- '---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: %s}\nspec:\n  selector: {matchLabels: {app: %s}}\n' "$name" "$name"
    printf '  template:\n    metadata: {labels: {app: %s}}\n    spec:\n' "$name"
    printf '      containers: [{name: c, image: %s, readinessProbe: {tcpSocket: {port: 80}}}]\n' "$name"
  done
}

single w{1..10} >ten.yaml
status 1 drill ten.yaml
says out 'error: One replica (10 findings). The worst: '
says out 'deployment/w10'
says out 'workloads: {deployment/w1: stateless}'
lacks out '#v1.'
[ "$(wc -l <out)" -le 12 ] || fail "ten single replicas take more than one row"
single a | sed 's/^spec:/&\n  replicas: 2/' >two.yaml
status 0 drill two.yaml
says out 'No error (1 warning)'
status 1 drill two.yaml --fail-on warning
status 3 drill ten.yaml --time 1ms
says out 'Partial answer'

single a >app.yaml
drill app.yaml --format json >baseline.json
status 0 drill app.yaml --baseline baseline.json
says out 'No new finding (1 known from the baseline)'
single a b >app.yaml
status 1 drill app.yaml --baseline baseline.json
says out '1 finding (and 1 known from the baseline)'
status 2 drill app.yaml --baseline app.yaml
one_error_line
echo 'tolerate: 24h' >lenient.yaml
for format in text json markdown sarif junit; do
  drill app.yaml --accept lenient.yaml --format "$format" >"$work/out" 2>"$work/err"
  says out 'lenient.yaml tolerates 2 findings (tolerate: 24h).'
done
status 1 drill app.yaml --accept lenient.yaml --baseline baseline.json
says out 'make a new baseline'
rm lenient.yaml
mkdir parted
single a >parted/a.yaml
single b >parted/b.yaml
status 1 drill parted --exclude b.yaml
says out '--exclude leaves out 1: parted/b.yaml.'
rm -r parted

status 0 drill app.yaml --init
says .netsplit-drill.yaml 'version: 2'
sed -i 's|/a: unknown|/a: tool|' .netsplit-drill.yaml
echo 'accept: ["one-replica:deployment/b"]' >>.netsplit-drill.yaml
status 1 drill app.yaml --fail-on note
status 0 drill app.yaml --format sarif
python3 - <<'PY' || fail "SARIF lacks what GitHub requires"
import json
(run,) = json.load(open("out"))["runs"]
(result,), (rule,) = run["results"], run["tool"]["driver"]["rules"]
assert (result["level"], result["partialFingerprints"]["finding/v1"]) == ("note", "one-replica:deployment/a")
assert all(rule[field]["text"] for field in ("shortDescription", "fullDescription", "help"))
assert set(result["locations"][0]["physicalLocation"]["region"]) == {"startLine", "startColumn", "endLine", "endColumn"}
PY
cp .netsplit-drill.yaml before
status 0 drill ten.yaml --init
same before .netsplit-drill.yaml "the user's file after --init"
says .netsplit-drill.yaml.new 'deployment/a: tool'
rm .netsplit-drill.yaml

mkdir -p repo/base "repo/it's prod" repo/chart/templates bin
cp "$good/web.yaml" repo/base
echo 'resources: [web.yaml]' >repo/base/kustomization.yaml
printf 'resources: [../base]\npatches: [{path: size.yaml}]\n' >"repo/it's prod/kustomization.yaml"
printf 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n' >"repo/it's prod/size.yaml"
printf 'apiVersion: v2\nname: chart\nversion: 1.0.0\n' >repo/chart/Chart.yaml
echo 'replicas: {{ .Values.count }}' >repo/chart/templates/app.yaml
# shellcheck disable=SC2016 # the stand-in's own argument
printf '#!/bin/sh\ntest -d "$2" && touch ran && cat app.yaml\n' >bin/helm
chmod +x bin/helm
cp bin/helm bin/kustomize
export PATH="$PWD/bin:$PATH"
status 0 drill repo/base
status 3 drill repo
says out 'helm template ./repo/chart'
says out 'kustomize build '
lacks out repo/base
[ ! -e ran ] || fail "a command ran without --render"
status 1 drill repo --render
says out "deployment/a@repo/it's prod"
says out 'deployment/a@repo/chart'
status 1 drill repo --render --format sarif
says out '"uri":"repo/chart/Chart.yaml"'
echo 'exit 1' >>bin/helm
status 3 drill repo/chart --render
says out 'gave no manifests'

python3 - >traces.json <<'PY'
import json
def span(trace, number, service, path, start, length, **more):
    return {"traceId": f"{trace + 1:x}", "id": f"{number}", "kind": "SERVER", "name": f"get {path}", "timestamp": 10**6 + trace * 10**5 + start,
            "duration": length, "localEndpoint": {"serviceName": service}, **more}
print(json.dumps([each for n in range(0, 60, 2) for each in (
    span(n, 1, "a", "/", 0, 30000), span(n, 2, "b", "/stock", 5000, 20000, parentId="1"), span(n, 3, "c", "/price", 9000, 9000, parentId="2"),
    span(n + 1, 1, "a", "/coupon", 0, 1000, tags={"error": "true"}))]))
PY
for name in a b; do
  echo "---
{apiVersion: v1, kind: Service, metadata: {name: $name}, spec: {selector: {app: $name}, ports: [{port: 80}]}}" >>app.yaml
done
status 1 drill app.yaml traces.json --format json
python3 - <<'PY' || fail "manifests and traces are not one model"
import json
report = json.load(open("out"))
entries = {finding["id"]: finding["entries"] for finding in report["findings"]}
assert entries == {"one-replica:deployment/a": ["service/a"], "one-replica:deployment/b": ["service/a"], "depends-on:c": []}, entries
assert not report["unknown"] and "the load triples" not in str(report["tried"]), report["unknown"]
PY
# A service that has only client spans may be a database, whatever else speaks for more replicas.
sed 's/image: b,/& lifecycle: {preStop: {exec: {command: [sleep, "5"]}}},/' app.yaml >sleeps.yaml
status 1 drill sleeps.yaml traces.json --fix -
says out 'replicas: 2'
sed 's|"SERVER", "name": "get /stock"|"CLIENT", "name": "query"|g' traces.json >queries.json
status 1 drill sleeps.yaml queries.json --fix -
lacks out 'replicas: 2'
status 1 drill app.yaml traces.json --assume capacity=4 --verbose
says out 'the load triples'
printf 'groups:\n- name: g\n  rules:\n  - {alert: Down, expr: "up{job=\\"c\\"} == 0", for: 5m}\n' >rules.yaml
status 1 drill traces.json rules.yaml
says out 'Down pages after'
lacks out 'without any fault'
echo '  - {alert: Other, expr: no_such_metric == 0}' >>rules.yaml
status 1 drill traces.json rules.yaml
lacks out 'nobody is paged'
exit "$failures"
