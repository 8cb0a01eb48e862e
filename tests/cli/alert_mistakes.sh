#!/usr/bin/env bash
# netsplit alerts on the usual mistakes in rules and in scrape settings.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
NETSPLIT="$(realpath "$NETSPLIT")"
cp tests/cli/alert_mistakes/* "$work"
cd "$work" || exit

judge() { status "$1" "$NETSPLIT" alerts "${@:2}" --seed 1 --jobs 1; }
# endpoint FIELDS: m.yaml gets the shop, whose monitor has these fields
endpoint() { sed "s/interval: 30s/$1/" shop.yaml >m.yaml; }
# rule EXPRESSION [FIELDS]
rule() { echo "groups: [{name: g, rules: [{alert: R, expr: '$1', ${2:-}}]}]" >r.yaml; }
failing_pod='a pod of deployment/shop answers with errors'

# Subfolders are read, and the names that the verdict rests on are listed.
mkdir -p tree/apps/shop tree/rules tree/node_modules
cp shop.yaml tree/apps/shop
sed 's/code=~"5.."/&, status=~"5.."/' sound_rules.yaml >tree/rules/r.yaml
echo 'replicas: 2' >tree/apps/values.yaml
cp own_metrics.yaml tree/node_modules
printf 'apiVersion: 1\nnotifiers: []\n' >tree/apps/grafana.yaml
ln -s .. tree/apps/loop
judge 0 tree
says out 'Names taken on trust: http_requests_total{code, status}.'
says out 'rules: 2 judged, 0 unjudged'
says err 'files of another kind below tree: grafana.yaml, values.yaml'
echo 'Resources: {Inbox: {Type: "AWS::SQS::Queue"}}' >tree/apps/stack.yaml
status 1 "$NETSPLIT" aws may sns.amazonaws.com sqs:SendMessage Inbox --input tree

# An unjudged rule does not hide a miss.
sed 's/expr: sum.*/expr: certificate_expiry_seconds - time() < 86400/' sound_rules.yaml >r.yaml
judge 1 shop.yaml r.yaml
says out 'Missed: no judged rule paged'
says out "MISSED: $failing_pod"
says out 'Errors: the run has no metric certificate_expiry_seconds'

# Monitors.
endpoint 'metricRelabelings: [{sourceLabels: [__name__], regex: "http_.*", action: drop}]'
judge 1 m.yaml sound_rules.yaml
says out 'Errors cannot fire: the metric relabelings of the job shop drop what it reads'
endpoint 'interval: 10s, scrapeTimeout: 30s'
judge 1 m.yaml sound_rules.yaml
says out 'the operator rejects a scrapeTimeout of 30s with an interval of 10s'
echo '  sampleLimit: 500' | cat shop.yaml - >m.yaml
judge 3 m.yaml sound_rules.yaml
says out 'the field sampleLimit of ServiceMonitor shop is not understood'
says out 'outages: 0 paged'
sed 's/\[5m\]/[30s]/g' sound_rules.yaml >r.yaml
endpoint 'scheme: http'
judge 1 m.yaml r.yaml
says out 'there is one every 30s'
echo '{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: p}, spec: {scrapeInterval: 20s}}' >server.yaml
status 0 "$NETSPLIT" promql query m.yaml server.yaml --at 1min 'up'
says err 'shop every 20s'
sed '/monitoring.coreos/,$d' shop.yaml >static.yaml
printf '%s\n' 'apiVersion: v1' 'kind: ConfigMap' 'metadata: {name: p}' 'data:' '  prometheus.yml: |' \
  '    scrape_configs: [{job_name: shop, static_configs: [{targets: ["shop:8080"]}]}]' >>static.yaml
judge 1 static.yaml r.yaml
says out 'there is one every 1m'

# Without pods, discovered targets vanish, whereas a static one is down.
rule 'up{job="shop"} == 0' 'for: 1m'
no_pods=(--set 'faults=[{"at": "2min", "do": "tell", "node": "you", "request": {"scale": {"object": "deployment/shop", "replicas": 0}}}]' --set until=10min)
judge 1 shop.yaml r.yaml "${no_pods[@]}"
says out 'add a rule on absent(up{job="shop"})'
judge 0 shop.yaml sound_rules.yaml "${no_pods[@]}"
judge 0 static.yaml r.yaml "${no_pods[@]}"

# Flaws of rules.
sed '$s/.*/    for: 5m\n    labels: {share: "{{ $value }}"}/' sound_rules.yaml >r.yaml
judge 1 shop.yaml r.yaml
says out 'MISSED: Errors has $value in its label share'
echo '{"version": 1, "until": "10min", "nodes": [{"name": "app", "role": "service", "config": {"errors": 0.002}},
  {"name": "users", "role": "service.client", "config": {"servers": "app", "rate": 20}}]}' >few.json
rule 'rate(http_requests_total{code=~"5.."}[5m]) / rate(http_requests_total[5m]) > 0.05' 'for: 5m'
judge 3 few.json r.yaml
says out 'R: It divides each series of http_requests_total by itself'
says out 'false pages: 1'

# prometheus.yml. config GLOBAL JOB
config() {
  printf '%s\n' "global: {$1}" "scrape_configs: [{job_name: apps, static_configs: [{targets: [app], labels: {env: 'load test, eu'}}], $2}]" >p.yml
}
ask() { status "$1" "$NETSPLIT" promql query few.json p.yml --at 70s "$2"; }
config '' 'metric_relabel_configs: [{source_labels: [env], regex: "load (.*),.*", target_label: stage}, {action: labeldrop, regex: env}]'
ask 0 'count by (env, stage) ({__name__=~"up|process_start_time_seconds"})'
says out '{env="load test, eu"} 1'
says out '{stage="test"} 1'
rule 'up{env!="load test, eu"} == 0'
judge 3 few.json p.yml r.yaml --set 'faults=[{"at": "3min", "do": "crash", "node": "app"}]'
says out 'there is only load test, eu'
config 'scrape_intervall: 15s' ''
ask 2 up
one_error_line
says err 'line 1: found the field "scrape_intervall", expected one that Prometheus knows; did you mean "scrape_interval"?'
config 'scrape_interval: 15s' 'scrape_timeout: 20s'
ask 2 up
says err 'at most the scrape interval, 15s'
config '' 'a_newer_setting: true'
ask 0 up
says err 'the field a_newer_setting of the job apps is not understood'

exit "$failures"
