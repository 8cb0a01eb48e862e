#!/usr/bin/env bash
# netsplit drill on a whole repository: excludes, namespaces, encrypted and unreadable files, environments and alert rules.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
sound="$PWD/tests/protocols/kubernetes/drill/well_made/web.yaml"
mkdir -p "$work"/repo/{web,examples,argo} && cd "$work" || exit
drill() { "$NETSPLIT" drill --seeds 1 "$@"; }
single() { sed "s/replicas: 3/replicas: 1/; s/minAvailable: 2/maxUnavailable: 1/; s/web/${1:-web}/g" "$sound"; }

cp "$sound" repo/web
printf 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n' >repo/kind.yaml
printf '\0GITCRYPT\0' >repo/web/secret.yaml
printf 'apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {a: "ENC[AES256_GCM,data:x]"}\nsops: {version: 3}\n' >repo/web/sops.yaml
status 0 drill repo
says out 'repo/web/secret.yaml (git-crypt), repo/web/sops.yaml (SOPS)'

sed 's/replicas: 3/replicas: COUNT/; s/web/sample/g' "$sound" >repo/examples/app.yaml
status 3 drill repo
says out 'unknown:repo/examples/app.yaml'
status 0 drill repo --exclude examples/
status 0 drill repo --exclude 'a*.yaml' --format sarif
says out '--exclude leaves out 1: repo/examples/app.yaml.'
single >repo/examples/app.yaml
status 1 drill repo
says out 'one-replica:deployment/web@repo/examples'

mv repo/examples/app.yaml repo/web/web.yaml
status 1 drill repo --namespace shop
says out 'one-replica:shop/deployment/web'
status 2 drill repo --namespace 'no such'
printf 'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec: {source: {path: web}, destination: {namespace: live}}\n' >repo/argo/web.yaml
status 1 drill repo
says out 'one-replica:live/deployment/web'
printf 'namespace: own\nresources: [web.yaml]\n' >repo/web/kustomization.yaml
status 1 drill repo --fix drill.diff
says out 'one-replica:own/deployment/web'
# What was stored under the name in the file still applies.
drill repo/web/web.yaml --format json >baseline.json
status 0 drill repo --baseline baseline.json
for id in one-replica:deployment/web 'one-replica:deployment/*'; do
  printf 'accept: [{id: "%s"}]\n' "$id" >accepted.yaml
  status 0 drill repo --accept accepted.yaml
  ! grep -q 'matches no finding' out err || fail "$id is called unused"
done
echo 'workloads: {deployment/web: singleton}' >accepted.yaml
drill repo --accept accepted.yaml --fix singleton.diff >out 2>err
! grep -q 'none of the files' out err || fail "a stated kind is not applied"
! grep -qs 'replicas: 2' singleton.diff || fail "a singleton is scaled"
printf 'accept: [{id: "one-replica:*", up_to: 1min}]\n' >accepted.yaml
status 1 drill repo --accept accepted.yaml --format sarif
says err 'is not accepted: it lasts longer than up_to'
says err 'it has one replica'
patch -s -p1 <drill.diff
status 0 drill repo

# Kustomize deploys only what is listed.
mkdir -p listed/app
single >listed/app/web.yaml
printf 'apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\nspec: {minReplicas: 3, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}\n' >listed/app/hpa.yaml
echo 'resources: [web.yaml]' >listed/app/kustomization.yaml
status 1 drill listed
says out 'one-replica:deployment/web'
says out 'no kustomization lists them: listed/app/hpa.yaml'
echo 'resources: [hpa.yaml]' >listed/app/kustomization.yaml
status 3 drill listed
says out 'listed/app/web.yaml has a workload, but the kustomization beside it does not list it'
# The error is in the file that cannot be read, and not in those that need it.
rm listed/app/kustomization.yaml
sed -i 's/replicas: 1/replicas: one/' listed/app/web.yaml
status 2 drill listed
says err 'listed/app/web.yaml'

for name in a b c d e f; do single "$name" >"repo/$name.yaml"; done
printf 'groups:\n- name: g\n  rules:\n  - {alert: NoPod, expr: kube_deployment_status_replicas_available == 0, for: 2m}\n' >repo/rules.yaml
status 1 drill repo
says out 'NoPod pages after'
says out 'the worst 5 of 6 outages'

printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: rules}\ndata:\n  rules.yml: |\n' >map.yaml
sed 's/^/    /' repo/rules.yaml >>map.yaml
status 1 drill repo/a.yaml map.yaml
says out 'NoPod pages after'
printf 'scrape_configs:\n- {job_name: a, static_configs: [{targets: ["a:80"]}]}\n' >prometheus.yml
status 1 drill repo/a.yaml prometheus.yml
! grep -q 'pages after' out || fail "a rule pages that the user does not have"

mkdir -p chart/templates bin
printf 'apiVersion: v2\nname: chart\nversion: 1.0.0\n' >chart/Chart.yaml
printf '#!/bin/sh\nsed "s/replicas: 1/replicas: -1/" repo/a.yaml\n' >bin/helm
chmod +x bin/helm
PATH="$PWD/bin:$PATH" status 1 drill chart --render
says out 'invalid-object'
# A baseline in which nothing was drilled accepts nothing.
mkdir -p unrendered && cp -r chart unrendered
drill unrendered --format json >nothing.json
status 3 drill unrendered --baseline nothing.json
says out 'add --render'

# What was not judged comes before the findings, and none of it is left out.
mkdir -p many/env && single >many/web.yaml
for name in $(seq 12) production; do cp -r chart "many/env/$name"; done
status 1 drill many
[ "$(sed '/^ 1\. /q' out | grep -c 'has to be rendered')" = 13 ] || fail "not all sets are named before the findings"

# Hidden manifests are named, and other hidden files are not.
mkdir -p dotted/{.deploy/base,.github} && cp "$sound" dotted
printf 'on: push\n' >dotted/.github/ci.yaml
printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n' >dotted/.settings.yaml
single api >dotted/.api.yaml
single shop >dotted/.deploy/base/shop.yaml
status 3 drill dotted
says out 'dotted/.api.yaml has a workload, but is hidden'
says out 'dotted/.deploy has a workload, but is hidden'
says out 'hidden and so left out: dotted/.settings.yaml.'
! grep -q github out || fail "a hidden folder without manifests is named"
status 0 drill dotted --exclude .deploy --exclude .api.yaml
says out '--exclude leaves out 2'
status 1 drill dotted dotted/.api.yaml --exclude .deploy
! grep -q 'is hidden' out || fail "a file that was named is called hidden"

# A limit on faults is part of the answer.
for i in {10..21}; do
  echo "---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: app$i}, spec: {replicas: 2, selector: {matchLabels: {app: app$i}},
  template: {metadata: {labels: {app: app$i}, annotations: {linkerd.io/inject: enabled}},
    spec: {containers: [{name: app, image: example/app$i, ports: [{containerPort: 80}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: app$i}, spec: {selector: {app: app$i}, ports: [{port: 80, name: http}]}}"
done >twelve.yaml
drill twelve.yaml --time 1ms --format sarif >out 2>err
says out 'has reached its limit, and is not tried on 2 more: deployment/app20, deployment/app21.'

echo 'workloads: {deployment/a: singleton}' >.netsplit-drill.yaml
"$NETSPLIT" cure repo/a.yaml --seeds 1..2 >out 2>err
says out 'tolerationSeconds'
! grep -q 'replicas: 2' out || fail "cure scales what the user has called a singleton"
exit "$failures"
