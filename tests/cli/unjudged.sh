#!/usr/bin/env bash
# What judged nothing never passes, and what was judged is not forgotten.
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

cat >"$work/previews.yaml" <<'YAML'
version: 2
until: 4s
nodes:
  - {name: users, role: service.client, config: {servers: web, rate: 4, mix: [{path: /preview}]}}
  - {name: web, role: service, like: http, config: {steps: [{time: 50ms}]}}
YAML
late='/expect/objectives/-={"name": "Served", "errors": {"from": "30s"}, "at_most": "1 %"}'
for command in run why; do
  status 3 "$NETSPLIT" "$command" "$work/previews.yaml" --set "$late"
  says out "no request fell into its window"
done
status 3 "$NETSPLIT" sweep "$work/previews.yaml" --set "$late" --seeds 1..2

# A setting begins a list that is missing.
status 0 "$NETSPLIT" why "$work/previews.yaml" --set '/faults/-={"at": "4s", "do": "crash", "node": "web"}'
says out "No fault had time to act"
status 0 "$NETSPLIT" sweep "$work/previews.yaml" --seeds 1..2 --set '/faults/-={"at": "9s", "do": "crash", "node": "web"}'
says out "No fault had time to act"

status 0 "$NETSPLIT" capacity "$work/previews.yaml" --events 0 --set "$late"
says out "not in their own windows"

# The estimate's first sample is at the scenario's own load.
status 0 "$NETSPLIT" capacity "$work/previews.yaml" --events 0
says out "4 requests/s are within it"
status 1 "$NETSPLIT" capacity "$work/previews.yaml" --events 0 --set users/config/rate=200
# No sample is above 2,000 requests a second.
status 3 "$NETSPLIT" capacity "$work/previews.yaml" --events 0 --load 3000 --set web/config/steps/0/time=10us
says out "were not simulated"

cat "$work/previews.yaml" - >"$work/challenge.yaml" <<'YAML'
challenge:
  name: Previews
  given: [{node: users, open: [servers]}]
  parts: [{role: service}]
  requests: [{path: /preview, needs: [{time: 50ms}]}]
  levels:
    - {title: One, load: 5, budget: 150, run: {until: 4s, expect: {objectives: [{name: Served, errors: {}, at_most: 1 %}]}}}
    - {title: Two, load: 5, budget: 150, run: {until: 4s, expect: {objectives: [{name: Served, errors: {}, at_most: 1 %}]}}}
YAML
status 0 "$NETSPLIT" challenge "$work/challenge.yaml"
status 0 "$NETSPLIT" lesson check "$work/challenge.yaml"
outage='/challenge/levels/1/outage={"of": "machine"}'
status 2 "$NETSPLIT" challenge "$work/challenge.yaml" --set "$outage"
says err /challenge/levels/1/outage/at
one_error_line
status 2 "$NETSPLIT" lesson check "$work/challenge.yaml" --set "$outage"
exit "$failures"
