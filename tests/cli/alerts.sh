#!/usr/bin/env bash
# netsplit alerts, netsplit promql query and the export as OpenMetrics.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

# scenario FILE FAULTS
scenario() {
  echo '{"version": 1, "until": "80s", "nodes": [{"name": "db", "role": "raft.server"},
    {"name": "c1", "role": "kv.client", "config": {"servers": ["db"], "think_time": "500ms"}}], "faults": ['"$2"']}' >"$work/$1"
}
scenario calm.json ''
scenario short.json '{"at": "30s", "do": "crash", "node": "db", "for": "40s"}'
scenario long.json '{"at": "30s", "do": "crash", "node": "db"}'
scenario early.json '{"at": "100ms", "do": "crash", "node": "db"}'
# judge STATUS SCENARIO RULES [OPTION...]
judge() {
  local interval=(--assume scrape-interval=1s) # These runs are short.
  ! grep -q prometheus.server "$work/$2" || interval=()
  echo "groups: [{name: g, rules: [$3]}]" >"$work/rules.yaml"
  status "$1" "$NETSPLIT" alerts "$work/$2" --rules "$work/rules.yaml" --seeds 1..2 "${interval[@]}" "${@:4}"
}
young=(--assume steady-past=no) # For rules that count from the start of the run.
down="{alert: Down, expr: 'up{job=\"db\"} == 0'"
lacking="{alert: Gone, expr: 'absent(up{job=\"kubelet\"})'}"
quiet="{alert: Never, expr: up > 1}"

judge 0 short.json "$down}"
says out 'Down paged'
says out 'outages: 2 paged, 0 missed, 0 unknown'
says out 'false pages: 0'
judge 1 short.json "$down, for: 5m}"
says out 'of `for: 5m`'
judge 0 long.json "$down, for: 5m}"
says out 'The run went on'
judge 3 long.json "$down, for: 5m}" --until 80s
says out 'too early to tell'
says out 'a longer run (--until) may settle it'
judge 0 early.json "$down}"
scenario flapping.json '{"at": "20s", "do": "crash", "node": "db", "for": "15s"}, {"at": "42s", "do": "crash", "node": "db", "for": "30s"}'
judge 0 flapping.json "$down}"
says out 'outages: 2 paged, 0 missed, 0 unknown'

# Alerts that fire whatever happens page for no outage.
judge 1 early.json "{alert: Watchdog, expr: vector(1)}, {alert: One, expr: vector(1)}, $lacking, $quiet"
says out 'not judged: Gone'
says out '2 of One: it fires whatever happens'
says out 'rename_jobs'
says out 'false pages: 2'
judge 3 early.json "{alert: Always, expr: count(up) > 0}"
says out 'may fire whatever happens'
judge 1 short.json "{alert: Always, expr: count(up) > 0}"
says out 'false pages: 2'

# A warning about a disk counts for the outage that follows, unless the two have different causes.
echo '{"version": 1, "until": "80s", "nodes": [{"name": "s1..s3", "role": "primary.server", "config": {"keep": 100, "room": 500}},
  {"name": "shop", "role": "kv.client", "config": {"servers": "s1", "loop": "open", "rate": 8, "reads": 0, "value_bytes": 1000}}],
  "faults": [{"at": "5s", "do": "crash", "node": "s3"}]}' >"$work/disk.json"
disk='{alert: Disk, expr: node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.6}'
judge 0 disk.json "$disk"
says out 'before it began'
says out 'false pages: 0'
scenario later.json '{"at": "15s", "do": "crash", "node": "spare"}, {"at": "60s", "do": "cut", "from": "c1", "to": "db"}'
sed -i 's/"nodes": \[/&{"name": "spare", "role": "service"}, /' "$work/later.json"
judge 1 later.json '{alert: Down, expr: up == 0}'
says out 'it also fires in a run without the outage'
sed -i 's/"to": "db"}/&, {"at": "61s", "do": "cut", "from": "db", "to": "c1"}/' "$work/later.json"
judge 1 later.json '{alert: Down, expr: up == 0}'
says out 'another cause remains in a control run'
judge 0 disk.json "${disk%\}}, for: 6m}"
says out 'Disk paged'
judge 3 calm.json "{alert: Steal, expr: 'rate(node_cpu_seconds_total{mode=\"steal\"}[1m]) > 0.1'}"
says out 'another mode than user and idle'

# Control runs keep repairs, and many faults leave a page unknown.
pauses=$(for at in {1..16}; do printf ', {"at": "%ss", "do": "pause", "node": "db", "for": "1ms"}' "$at"; done)
scenario many.json '{"at": "30s", "do": "crash", "node": "db"}'"$pauses"
judge 3 many.json "$down}"
says out 'more than 16 faults'
scenario restarted.json '{"at": "30s", "do": "crash", "node": "db"}, {"at": "25s", "do": "crash", "node": "prometheus", "for": "20s"}'
sed -i 's/"nodes": \[/&{"name": "prometheus", "role": "prometheus.server", "config": {"scrape_interval": "5s"}}, {"name": "am", "role": "alertmanager.server"},\
  {"name": "oncall", "role": "alertmanager.pager"}, /' "$work/restarted.json"
judge 0 restarted.json "$down}"

# A crash does not make up for a long outage before it, and a rate whose window is still filling is no page.
echo '{"version": 1, "until": "500s", "nodes": [{"name": "api", "role": "service"},
  {"name": "users", "role": "service.client", "config": {"servers": "api", "gaps": "1s"}}],
  "faults": [{"at": "60s", "do": "cut", "from": "users", "to": "api", "for": "340s"}, {"at": "400s", "do": "crash", "node": "api"}]}' >"$work/late.json"
judge 1 late.json '{alert: Down, expr: up == 0}'
status 0 "$NETSPLIT" why "$work/late.json"
says out 'api crashed'
sed 's/"faults".*/"faults": []}/; s/"role": "service"}/"role": "service", "config": {"errors": 1}}/' "$work/late.json" >"$work/never.json"
judge 1 never.json "{alert: Busy, expr: 'rate(node_cpu_seconds_total{mode=\"idle\"}[5m]) < 0.3'}"

# A server counts the requests that it drops after their deadline.
echo '{"version": 1, "until": "80s", "nodes": [{"name": "api", "role": "service", "config": {"steps": [{"do": "write", "to": "db"}]}},
  {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 2}}, {"name": "db", "role": "postgres.server"}],
  "faults": [{"at": "30s", "do": "crash", "node": "db"}]}' >"$work/dropped.json"
judge 0 dropped.json "{alert: Errors, expr: 'rate(http_server_request_duration_seconds_count{error_type=\"504\"}[10s]) > 1'}"

# An alert that always fires does not page for an outage that only changes its labels. Nor does a true page hide it.
sed 's/"30s"/"50s"/' "$work/dropped.json" >"$work/moved.json"
traffic="{alert: Traffic, expr: 'rate(http_client_request_duration_seconds_count[20s]) > 0.3'}"
judge 3 moved.json "$traffic" --until 6min "${young[@]}"
says out 'only its labels have changed'
says out '2 of Traffic'
judge 0 moved.json "$down}, {alert: Old, expr: 'time() - process_start_time_seconds{job=\"api\"} > 15'}" "${young[@]}"
says out '2 of Old'

# Without a fault, no control run lacks the outage. A page then counts only if its alert needs the failures.
sed 's/"errors": 1/"errors": 0.6/; s/"500s"/"150s"/' "$work/never.json" >"$work/sick.json"
judge 3 sick.json "{alert: Total, expr: 'sum(http_client_request_duration_seconds_count) > 80'}" "${young[@]}"
says out 'no control run is without the outage'
judge 0 sick.json "{alert: Errors, expr: 'sum(http_client_request_duration_seconds_count{error_type!=\"\"}) > 50'}"

# A false page counts also in the time by which the run was extended.
sed 's/"faults".*/"faults": [{"at": "30s", "do": "cut", "from": "users", "to": "api"}]}/; s/"500s"/"60s"/' "$work/late.json" >"$work/extended.json"
judge 1 extended.json "{alert: Old, expr: 'time() - process_start_time_seconds{job=\"api\"} > 90'}" "${young[@]}"
says out 'false pages: 2'

# A rule that fails during the outage is not quiet, and its error is not the outage's cause.
judge 1 short.json "{alert: Twice, expr: '(up == 0) * on (instance) group_left (job) (up == 0)'}"
says out 'MISSED: prometheus cannot evaluate the rule Twice: 1:1: found duplicate series'
status 0 "$NETSPLIT" why "$work/short.json" --rules "$work/rules.yaml"
! grep -q 'Cause, [^.]*duplicate series' "$work/out" || fail "a rule's error as the cause"

# Errors that turn into a total outage are one outage.
status 0 "$NETSPLIT" alerts third_party/their_outage --seed 1
says out 'outages: 1 paged, 0 missed'

# A label under another name is never quiet, and the advice works.
success="{alert: Errors, expr: 'sum(rate(http_server_request_duration_seconds_count{status!~\"5..\"}[10s])) < 0.5'}"
judge 3 dropped.json "$success"
says out 'set the option `rename_labels` to http_response_status_code=status'
judge 0 dropped.json "$success" --set nodes/prometheus/config/rename_labels=http_response_status_code=status
says out 'Errors paged'

# A page for a crash that nobody notices does not cover the outage that begins with it.
echo '{"version": 1, "until": "80s", "nodes": [{"name": "api", "role": "service"}, {"name": "batch", "role": "service"},
  {"name": "users", "role": "service.client", "config": {"servers": "api", "gaps": "1s"}}],
  "faults": [{"at": "30s", "do": "cut", "from": "users", "to": "api"}, {"at": "31s", "do": "crash", "node": "batch"}]}' >"$work/two.json"
judge 1 two.json '{alert: Down, expr: up == 0}'
says out 'it also fires in a run without the outage'
scenario blind.json '{"at": "1us", "do": "crash", "node": "prometheus"}'
sed -i 's/"nodes": \[/&{"name": "prometheus", "role": "prometheus.server"}, /' "$work/blind.json"
judge 3 blind.json "$quiet"
says out 'has stored no samples'

echo '{"title": "Mine", "schemaVersion": 39, "panels": [{"type": "stat", "title": "Up", "targets": [{"expr": "up"}]}]}' >"$work/board.json"
status 0 "$NETSPLIT" run "$work/calm.json" --dashboard "$work/board.json"

judge 3 short.json '{alert: Disk, expr: disk_free < 1}'
says out 'Disk: the run has no metric disk_free'
judge 0 calm.json "$quiet"
says out 'no alert was put to the test'
judge 3 calm.json "$quiet, $lacking" --format json
python3 -c 'import json, sys; assert json.load(open(sys.argv[1]))["unjudged"][0]["name"] == "Gone"' "$work/out" || fail "JSON"
judge 2 calm.json '{alert: Broken, expr: up ==}'
one_error_line
says err 'line 1: expr of "Broken"'

judge 3 calm.json '{alert: Slow, expr: up == 1, for: 15m}'
says out 'Slow: it is pending without an outage'

# A page for one outage does not cover another that overlaps it.
echo '{"version": 1, "until": "2min", "nodes": [{"name": "api", "role": "service"}, {"name": "shop", "role": "service"},
  {"name": "users", "role": "service.client", "config": {"servers": "api", "gaps": "1s"}},
  {"name": "buyers", "role": "service.client", "config": {"servers": "shop", "gaps": "1s"}}],
  "faults": [{"at": "30s", "do": "crash", "node": "api", "for": "60s"}, {"at": "60s", "do": "crash", "node": "shop"}]}' >"$work/overlap.json"
judge 1 overlap.json "{alert: ApiDown, expr: 'up{job=\"api\"} == 0'}"
says out 'another cause remains in a control run (buyers'
judge 0 overlap.json '{alert: Down, expr: up == 0}'

# Nor does the page for a later fault cover an outage that is there without any.
echo '{"version": 1, "until": "3min", "nodes": [{"name": "api", "role": "service", "config": {"errors": 0.5}},
  {"name": "batch", "role": "service"}, {"name": "users", "role": "service.client", "config": {"servers": "api", "gaps": "500ms"}}],
  "faults": [{"at": "100s", "do": "crash", "node": "batch"}]}' >"$work/broken.json"
judge 1 broken.json '{alert: Down, expr: up == 0}'
says out 'another cause remains in a control run'

# A few errors that are always there are at most an outage of their own.
status 0 "$NETSPLIT" alerts monitoring/push_beside_pull --seed 1
says out 'outages: 1 paged, 0 missed, 0 unknown'
echo '{"version": 1, "until": "4min", "nodes": [{"name": "api", "role": "service", "config": {"errors": 0.03}},
  {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 10}}],
  "faults": [{"at": "2min", "do": "crash", "node": "api"}]}' >"$work/background.json"
judge 1 background.json '{alert: Down, expr: up == 0}'
says out 'outages: 2 paged, 2 missed, 0 unknown'
says out '2 min 0'

# An alert that also pages without the fault, later in the outage, may be noise. It does not hide a true page.
sed 's/"80s"/"200s"/' "$work/long.json" >"$work/noise.json"
noise="{alert: Noise, expr: 'count(up{job=\"db\"} == 0) or count(timestamp(up) - scalar(min(process_start_time_seconds)) > 120)'}"
judge 3 noise.json "$noise" "${young[@]}"
says out 'also pages during that time in a run without any fault'
judge 0 noise.json "$noise, $down, for: 10s}" "${young[@]}"
says out 'Down paged'

# The end of an alert is not the notification about it.
judge 0 short.json "$down}" --until 7min
says out 'Down resolved'
says out 'Down reported as resolved'

# The default rules can be judged with either kind of client.
for file in calm.json dropped.json; do
  status 0 "$NETSPLIT" alerts "$work/$file" --seed 1 --until 3min
  says out 'rules: 2 judged, 0 unjudged'
done

native="{alert: Slow, expr: 'histogram_count(rate(db_client_operation_duration_seconds[10s])) > 100'}"
judge 3 calm.json "$native"
says out 'set the option `native_histograms` to true'
judge 0 calm.json "$native" --set nodes/prometheus/config/native_histograms=true

# Files in ConfigMaps and Secrets. manifest KIND SECTION KEY LINE...
manifest() { printf 'apiVersion: v1\nkind: %s\n%s:\n  %s: |\n' "${@:1:3}" && printf '    %s\n' "${@:4}"; }
manifest ConfigMap data rules.yml "groups: [{name: g, rules: [$down}]}]" >"$work/map.yaml"
held() { status "$1" "$NETSPLIT" alerts "$work/short.json" --assume scrape-interval=1s --seed 1 --rules "$work/map.yaml" --alertmanager "$work/secret.yaml"; }
manifest Secret stringData alertmanager.yaml 'route: {receiver: p}' \
  'receivers: [{name: p, pagerduty_configs: [{routing_key: hunter2}]}]' >"$work/secret.yaml"
held 0
says out 'Down paged'
! grep -q hunter2 "$work/out" "$work/err" || fail "a secret in the report"
manifest Secret stringData alertmanager.yaml 'route: {receiver: p}' 'recievers: []' >"$work/secret.yaml"
held 2
says err 'line 6'
manifest Secret data alertmanager.yaml cm91dGU6 >"$work/secret.yaml"
held 2
says err 'decode its key "alertmanager.yaml"'
manifest AlertmanagerConfig spec route x >"$work/secret.yaml"
held 2
says err 'found an AlertmanagerConfig'

# An unjudged rule that has paged first delays the group's next page.
echo 'route: {receiver: p}'$'\n''receivers: [{name: p, webhook_configs: [{url: "http://example.org"}]}]' >"$work/routes.yaml"
judge 0 long.json "$down, for: 1m}, $lacking" --alertmanager "$work/routes.yaml"
says out 'may have waited in a group that Gone opened'

# A missed objective is no second outage, and alone it has no beginning.
sed 's/"faults"/"expect": {"objectives": [{"name": "Fast", "latency": {"share": 0.5}, "at_most": "1us"}]}, &/' "$work/short.json" >"$work/slow.json"
judge 0 slow.json "$down}"
sed -i 's/"faults": .*/"faults": []}/' "$work/slow.json"
judge 3 slow.json "$down}"
says out 'judged over the whole run'

# routed RULES CONFIGURATION: delivery depends on something that the run lacks.
routed() {
  echo "$2"$'\n''receivers: [{name: nobody}, {name: p, webhook_configs: [{url: "http://example.org"}]}]' >"$work/routes.yaml"
  judge 3 short.json "$1" --alertmanager "$work/routes.yaml"
  says out 'outages: 0 paged, 0 missed, 2 unknown'
}
routed "$down, labels: {site: 'https://staging.example.org'}}" 'route: {receiver: p, routes: [{receiver: nobody, matchers: ["site=~.*staging.*"]}]}'
routed "$down}, $lacking" $'route: {receiver: p, group_by: [alertname]}\ninhibit_rules: [{source_matchers: [alertname=Gone], target_matchers: [alertname=Down]}]'
routed "$down}" $'route: {receiver: p, routes: [{receiver: p, mute_time_intervals: [nights]}]}\ntime_intervals: [{name: nights}]'

echo $'route: {receiver: p}\nreceivers: [{name: p, slack_configs: [{api_url: $SLACK_URL}]}]' >"$work/routes.yaml"
judge 3 short.json "$down}" --alertmanager "$work/routes.yaml"
says out 'Down fired, but Alertmanager refuses this file: api_url of the receiver "p" is a placeholder'
echo $'route: {receiver: p}\nreceivers: [{name: p, pagerduty_configs: [{routing_key: <key>}]}]' >"$work/routes.yaml"
judge 0 short.json "$down}" --alertmanager "$work/routes.yaml"
says out 'WARNING: routing_key of the receiver "p" looks like a placeholder'

# A monitor keeps its status when its data ends, so its page for errors that began with the run is not a false one.
echo '{"version": 1, "until": "3min", "nodes": [
  {"name": "users", "role": "service.client", "config": {"servers": "api", "rate": 10}},
  {"name": "api", "role": "service", "config": {"errors": 0.05}}, {"name": "agent", "role": "datadog.agent"},
  {"name": "datadog", "role": "datadog.backend", "config": {"monitors": [
    {"name": "Errors", "query": "sum(last_5m):sum:http.server.errors{service:api}.as_count() > 10"}]}}]}' >"$work/monitor.json"
status 3 "$NETSPLIT" alerts "$work/monitor.json" --seeds 2
says out 'Errors paged'
says out 'false pages: 0'

sed 's/"until"/"faults": [{"at": "1s", "do": "crash", "node": "agent"}], &/' "$work/monitor.json" >"$work/agent.json"
sed -i 's/"1s"/"30s"/; s/> 10"/> 1000"/' "$work/agent.json"
status 1 "$NETSPLIT" alerts "$work/agent.json" --seeds 1
says out 'agent is down: no samples were stored'

sed -i 's/service:api/service:checkout/' "$work/monitor.json"
status 3 "$NETSPLIT" alerts "$work/monitor.json" --seeds 1
says out 'unknown: no rule could be judged'
says out 'Errors: no series of http.server.errors has service:checkout (that tag has the values api)'

# A PrometheusRule needs no flag, and its URLs reach no series.
printf '%s\n' 'apiVersion: monitoring.coreos.com/v1' 'kind: PrometheusRule' \
  'spec: {groups: [{name: g, rules: [{alert: A, expr: up, labels: {team: db, wiki: "https://u:secret@example.org", routing_key: secret}}]}]}' >"$work/object.yaml"
status 0 "$NETSPLIT" promql query "$work/calm.json" "$work/object.yaml" 'count by (team, wiki, routing_key) (ALERTS)'
says out '{routing_key="redacted", team="db", wiki="redacted"}'

ask() { status "$1" "$NETSPLIT" promql query "$work/short.json" --assume scrape-interval=1s "${@:2}"; }
ask 0 --at 50s 'up{job="db"}'
says out 'job="db"} 0'
ask 0 --from 20s --at 50s --step 30s --format json 'sum(up{job="db"})'
says out '"values":[[20.0,"1"],[50.0,"0"]]'
ask 0 --at 50s --true 'sum(up{job="db"})'
says out '{} 0'
ask 3 'disk_free / disk_size'
says err 'no metric disk_free'
says err 'no metric disk_size'
ask 2 'rate(up)'
says err '1:6:'
ask 2 --budget 10 'up[1m]'
says err 'more than its budget of 10 samples'
ask 2 --node db up
ask 3 --set faults/0/node=prometheus --at 50s up
says err 'prometheus is down'

status 0 "$NETSPLIT" export "$work/short.json" --as openmetrics
says out '# TYPE db_client_operation_duration_seconds histogram'
says err 'staleness markers are left out'
[ "$(tail -n 1 "$work/out")" = '# EOF' ] || fail "the last line of OpenMetrics"

# What Prometheus 3.5.3 answered after a backfill with the export of this run: the moment, the value and the query.
echo '{"version": 1, "until": "200s", "nodes": [{"name": "api1..api2", "role": "service"},
  {"name": "users", "role": "service.client", "config": {"servers": ["api1..api2"], "rate": 20}}],
  "faults": [{"at": "60s", "do": "crash", "node": "api1", "for": "30s"}]}' >"$work/restart.json"
while read -r at value query; do
  status 0 "$NETSPLIT" promql query "$work/restart.json" --assume scrape-interval=5s --at "$at" "$query"
  says out "{} $value"
done <<'ANSWERS'
80s 8 sum(up)
110s 1 sum(resets(http_server_request_duration_seconds_count[3m]))
110s 621.585 sum(increase(http_server_request_duration_seconds_count[45s]))
95s 5.283444444444443 sum(rate(http_client_request_duration_seconds_count{error_type="timeout"}[1m]))
110s 0.9525126717886809 histogram_quantile(0.95, sum by (le) (rate(http_client_request_duration_seconds_bucket[1m])))
ANSWERS

exit "$failures"
