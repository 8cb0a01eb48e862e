#!/usr/bin/env bash
# Read replicas, shards, routes by path, the object store and stale reads, against arithmetic.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
. tests/cli/scenario.bash

# shellcheck disable=SC2034  # scenario.bash reads it.
version=2
users() { echo "name: users, role: service.client, like: http, config: {start: 1s, $1}"; }
service() { echo "name: $1, role: service, like: http, config: {$2}"; }
mysql() { echo "name: $1, role: mysql.server, config: {members: $1, ${2:-statement_cost: 10ms}}"; }
estimate() { status 0 "$NETSPLIT" capacity "$file" --events 0 --json; }

# Reads of 10 ms on three replicas allow 300 a second. With all replicas down, the source takes them.
scenario 20s '{at: 5s, do: crash, node: db2..db4}' "$(users 'servers: api, rate: 50, timeout: 5s')" "$(mysql db1..db4)" \
  "$(service api 'steps: [{do: read, to: db1..db4, pool_target: replicas, pool_size: 30}, {do: write, to: db1..db4, chance: 0.1}]')"
estimate
holds 'near(r["limit"]["estimate"], 300) and r["limit"]["bottlenecks"][0]["node"] != "db1"'
echo 'expect: {objectives: [{name: Served, errors: {from: 10s}, at_most: 1 %}]}' >>"$file"
status 0 "$NETSPLIT" run "$file"

# Two shards take twice the writes, also in transactions.
for steps in '{do: write, to: [a, b], sharded: true}' '{do: begin, to: [a, b], sharded: true}, {do: write}, {do: commit}'; do
  scenario 10s '' "$(users 'servers: api, rate: 100, keys: 5000')" "$(service api "steps: [$steps]")" "$(mysql a)" "$(mysql b)"
  estimate
  holds 'near(r["limit"]["estimate"], 200)'
done

# Reads are fresh if they find the shard that was written, and stale at another shard or at a lagging replica.
mix='mix: [{path: /r, max_staleness: 1ms}, {path: /w, writes: true}]'
reads_from() {
  scenario 10s '' "$(users "servers: api, rate: 200, keys: 10, $mix")" "$(mysql a1..a2 'source_delay: 1s')" "$(mysql b 'source_delay: 1s')" \
    "$(service api "steps: [{do: read, sharded: true, $2}], routes: [{path: /w, steps: [{do: write, to: [a1..a2, b], sharded: true}]}]")"
  status "$1" "$NETSPLIT" run "$file"
  says out "Fresh Answers"
}
reads_from 0 'to: [a1..a2, b]'
reads_from 1 'to: [b, a1..a2]'
reads_from 1 'to: [a1..a2, b], pool_target: replicas'
says out "had been replaced"

# While the only server of a route is down, its half of the requests fails to the end.
balancer() { echo "name: lb, role: load_balancer, like: haproxy, config: {backends: reader, routes: [$1]}"; }
routed() {
  scenario 40s '{at: 5s, do: crash, node: writer}' "$(users 'servers: lb, rate: 50, mix: [{path: /r}, {path: /w/7}]')" "$(balancer "$1")" \
    "$(service reader 'steps: [{time: 1ms}]')" "$(service writer 'steps: [{time: 1ms}]')"
}
routed '{path: /w, backends: writer}'
echo 'expect: {objectives: [{name: Half, errors: {from: 25s}, at_least: 44 %, at_most: 56 %}]}' >>"$file"
status 0 "$NETSPLIT" run "$file"
"$NETSPLIT" why "$file" >"$work/out"
line '^Cause .*writer'
routed '{path: /w, backends: writer}, {path: /w/, backends: reader}'
status 2 "$NETSPLIT" run "$file"
says err "expected each path once"
routed '{path: /w, backends: lb}'
status 2 "$NETSPLIT" run "$file"
says err "circle"

# Retries carry reads over an outage, but writes only stay pending, since Patroni can promote nobody.
scenario 60s '{at: 5s, do: cut, from: users, for: 35s}, {at: 5s, do: crash, node: db1..db2}' "$(users 'servers: api, rate: 20, mix: [{path: /r, weight: 8}, {path: /w}]')" \
  "$(service api 'steps: [{time: 1ms}], routes: [{path: /w, steps: [{do: write, to: db1..db3}]}]')" 'name: db1..db3, role: postgres.server' \
  'name: patroni, role: postgres.patroni, config: {servers: db1..db3, synchronous_mode: true}'
status 1 "$NETSPLIT" cure "$file" --seeds 1
line ' [1-9][0-9.]* % .* clients that retry every 2 s for a minute$'

# 100 reads a second at $0.40 a million, their 20 kB at $0.09 a GB, and 100 GB at $0.023.
scenario 10s '' "$(users 'servers: files, rate: 100')" 'name: files, role: object_store'
estimate
holds 'near(r["limit"]["estimate"], 5500)'
holds 'near(r["cost"]["dollars_a_month"], 100 * 3600 * 730 * (0.4e-6 + 20e3 * 0.09e-9) + 2.3, 0.01)'
exit "$failures"
