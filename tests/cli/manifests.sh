#!/usr/bin/env bash
# Manifests of Kubernetes run as a file or go into a scenario, what has no effect is named, and no secret is told.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

mine=kubernetes/your_manifests
samples="$(dirname "${BASH_SOURCE[0]}")/../fuzz/corpus/manifests"
web="$samples/web.yaml"
sed 's/replicas:/replica:/' "$web" >"$work/bad.yaml"

status 0 "$NETSPLIT" run "$web" --until 30s
says out "Secret, containers.env, metadata.annotations"
status 0 "$NETSPLIT" run "$web" --until 30s --set manifests/1/spec/replicas=5 --format json
says out '"ignored_in_manifests"'
says out '"pods bound": 5'
status 0 "$NETSPLIT" run "$mine" --until 30s --manifests "$web" --manifests "$samples/policies.yaml" --format json
says out "deployment/web created"
says out "poddisruptionbudget/web created"
grep -q "hunter2\|netsplit-sample" "$work/out" && fail "a password is told, or the sample still runs"
status 0 "$NETSPLIT" link "$web"
python3 -c 'import base64, sys, zlib
print(zlib.decompress(base64.urlsafe_b64decode(sys.stdin.read().split("v1.")[1].strip() + "=="), -15))' <"$work/out" >"$work/link"
grep -q example/web "$work/link" || fail "the link lacks the manifests"
grep -q hunter2 "$work/link" && fail "a password is in the link"

status 2 "$NETSPLIT" run "$work/bad.yaml"
says err 'bad.yaml: line 19: Deployment "web" is invalid: spec.replica: unknown field; did you mean "replicas"?'
one_error_line
status 2 "$NETSPLIT" why "$mine" --manifests "$work/missing.yaml"
says err "there is no such file"
status 2 "$NETSPLIT" run raft/steady_state --manifests "$web"
says err "expected one such as $mine"

# A cure that leaves a caveat is no all-clear, and every command says that programs are not run.
cat >"$work/two_faults.yaml" <<'YAML'
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: a, image: nginx}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: kube-public}, spec: {selector: {app: web}, ports: [{port: 81}]}}
YAML
brief=(--set /faults= --set /lesson= --set until=40s)
status 3 "$NETSPLIT" cure "$work/two_faults.yaml" "${brief[@]}" --seeds 1
says out "could still change the answer: Service \"web\" has the targetPort 81"
status 1 "$NETSPLIT" run "$work/two_faults.yaml" "${brief[@]}"
says out "Your programs were not run"
status 1 "$NETSPLIT" sweep "$work/two_faults.yaml" "${brief[@]}" --seeds 1..1
says out "Your programs were not run"
exit "$failures"
