#!/usr/bin/env bash
# Why a run went wrong, what would have saved it, and the page about it.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

status 1 "$NETSPLIT" why raft/forgotten_vote
says out "  What happened   At 171 ms, s1 and s2 both lead term 1."
says out "s3 came back without what it had not yet saved to disk: voted for s1"
status 0 "$NETSPLIT" why raft/steady_state
says out "Nothing is wrong"
echo '{"version": 1, "until": "20s", "faults": [{"at": "5s", "do": "crash", "node": "api", "for": "1s"}], "nodes": [
  {"name": "api", "role": "service"}, {"name": "users", "role": "service.client", "config": {"rate": 20}}]}' >"$work/blip.json"
status 0 "$NETSPLIT" why "$work/blip.json"
says out "no trouble lasted long enough for an alarm, but"
# A minute in which nearly all requests fail is not lost in the long outage that follows it.
status 1 "$NETSPLIT" run services/cold_cache --until 400s --require healthy
says out "since 5.21 s"
status 1 "$NETSPLIT" why services/retry_storm
[ "$(grep -oE '^(Down|[A-Z][a-z]+  )' "$work/out" | xargs)" = "Down Trigger Cause Then Fix" ] ||
  fail "why has another shape: $(cat "$work/out")"
grep -q "attempts timed out" "$work/out" && fail "the evidence comes unasked"
status 1 "$NETSPLIT" why services/retry_storm --verbose
says out "The only thread of stock: 100 % in use"
python3 - "$NETSPLIT" <<'PY' || fail "why is not wrapped to the terminal"
import contextlib, fcntl, os, pty, struct, subprocess, sys, termios
ours, theirs = pty.openpty()
fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("4H", 24, 60, 0, 0))
subprocess.run([sys.argv[1], "why", "raft/forgotten_vote"], stdout=theirs, check=False)
os.close(theirs)
said = b""
with contextlib.suppress(OSError):  # A terminal gives its text in pieces, and ends with an error.
    while piece := os.read(ours, 65536):
        said += piece
lines = said.decode().splitlines()
assert 40 < max(map(len, lines)) <= 60 and any(line.startswith(" " * 18) for line in lines), lines
PY
status 1 "$NETSPLIT" why services/retry_storm --format json
python3 - "$work/out" <<'PY' || fail "the JSON doesn't say what the text says"
import json, sys
why = json.load(open(sys.argv[1]))["why"]
assert why[0]["claim"] == "Service Restored", why
assert why[0]["text"] == " ".join(s["text"] for s in why[0]["sentences"])
assert all(isinstance(s["figures"], list) for s in why[0]["sentences"])
assert why[0]["cause"] == {"kind": "retries", "node": "shop", "proved": True}, why[0]["cause"]
assert [(hop["kind"], hop["node"]) for hop in why[0]["chain"]] == [("call", "shoppers"), ("call", "shop"), ("threads", "stock")]
assert sum(len(line["text"].split()) for line in why[0]["brief"]) <= 100
PY
# A retry budget would end the slowness here only by failing nearly all requests.
status 0 "$NETSPLIT" why services/in_step
grep -q "retry_budget" "$work/out" && fail "why advises a change with which more requests fail"
status 1 "$NETSPLIT" why kubernetes/webhook_lockout
says out 'the operator ran "kubectl '
status 2 "$NETSPLIT" why no/such/thing
one_error_line

status 0 "$NETSPLIT" cure raft/forgotten_vote --seeds 5
says out "code without the mistake forget_vote_sync. It saves all 5 runs"
cp "$work/out" "$work/once"
status 0 "$NETSPLIT" cure raft/forgotten_vote --seeds 1..4
says out "saves all 4 runs"
status 0 "$NETSPLIT" cure raft/forgotten_vote --seeds 5 --jobs 1
same "$work/out" "$work/once" "the same cures with another number of threads"
status 0 "$NETSPLIT" cure services/retry_storm --seeds 1
[ "$(grep -cE 'good runs|The change:' "$work/out")" = 2 ] || fail "cure does not show one table and its best change: $(cat "$work/out")"
status 0 "$NETSPLIT" cure services/retry_storm --seeds 1 --verbose
says out " 4. "
status 0 "$NETSPLIT" cure raft/steady_state --seeds 5
says out "Nothing is wrong with this run"
says out "other seeds may go wrong"

# A cure does not save a run whose health stays in doubt.
sed 's/image: till:1/&\n        imagePullPolicy: Never/' tests/protocols/kubernetes/health/cases/one_replica.yaml >"$work/local.yaml"
status 3 "$NETSPLIT" cure --verbose "$work/local.yaml" --seeds 1
says out "removes the alarms in the run"
says out "health is unknown, since the caveats about the input remain"

# Every command tells of the same trouble.
cat >"$work/minority.json" <<'JSON'
{"version": 1, "until": "20s", "faults": [{"at": "3s", "do": "crash", "node": "s1..s2"}],
 "nodes": [{"name": "s1..s3", "role": "raft.server"}, {"name": "c", "role": "kv.client", "config": {"think_time": "500ms"}}]}
JSON
status 0 "$NETSPLIT" run "$work/minority.json"
trouble=$(sed -n 's/^  DOWN: c: \(no request succeeded, since [^,]*\).*/\1/p' "$work/out")
[ -n "$trouble" ] || fail "run says: $(cat "$work/out")"
status 1 "$NETSPLIT" why "$work/minority.json" --require healthy --format json
says out "The run is down for c: $trouble."
status 0 "$NETSPLIT" cure "$work/minority.json" --seeds 2
says out "0 of 2  down"
status 0 "$NETSPLIT" export "$work/minority.json" --as postmortem
says out "The run is down for c: $trouble."

# The page has the right hash of its style, no script, and strangers' words stay text.
cat >"$work/strange.json" <<'JSON'
{"version": 1, "title": "<script>alert(1)</script>", "summary": "\"><img src=x onerror=alert(1)>", "until": "2s",
 "nodes": [{"name": "s1..s3", "role": "raft.server"}, {"name": "c", "role": "kv.client", "config": {"servers": ["s1..s3"]}}]}
JSON
status 0 "$NETSPLIT" export "$work/strange.json" --as postmortem --page https://example.org/netsplit/
python3 - "$work/out" <<'PY' || fail "the post-mortem isn't safe"
import base64, hashlib, re, sys
from html.parser import HTMLParser
page = open(sys.argv[1], encoding="utf-8").read()
style = re.search(r"<style>(.*?)</style>", page, re.S)[1]
digest = base64.b64encode(hashlib.sha256(style.encode()).digest()).decode()
assert f"style-src 'sha256-{digest}'" in page, "another hash of the style"
tags, attributes = set(), set()
class Reader(HTMLParser):
    def handle_starttag(self, tag, attrs):
        tags.add(tag)
        attributes.update(name for name, _ in attrs)
Reader().feed(page)
assert not tags & {"script", "img", "object", "embed", "link"}, tags
assert not any(a.startswith("on") or a == "style" for a in attributes), attributes
assert "&lt;script&gt;alert(1)" in page and 'src="https://example.org/netsplit/?embed=1&amp;' in page
PY
status 2 "$NETSPLIT" export raft/steady_state --as postmortem --page "javascript:alert(1)"
one_error_line
status 2 "$NETSPLIT" export raft/steady_state --as csv --page https://example.org/
one_error_line

# A condition that the event itself has ended is not told as if it still held.
cat >"$work/promoted.yaml" <<'EOF'
version: 1
until: 8s
nodes:
- {name: users, role: service.client, config: {servers: api, rate: 10}}
- {name: api, role: service, config: {steps: [{do: write, to: db1..db2}, {do: call, to: mail, optional: true}]}}
- {name: mail, role: service, config: {errors: 1}}
- {name: db1..db2, role: mysql.server}
faults: [{at: 2s, do: cut, from: db1, to: db2}, {at: 4s, do: crash, node: db1}, {at: 5s, do: tell, node: db2, request: {promote: {}}}]
EOF
status 1 "$NETSPLIT" why "$work/promoted.yaml" --verbose
says out "Shortly before that: the primary db1 is down, and nobody has promoted a standby."
says out "In all, "

# The database rolls back the crashed server's transaction ten seconds later. That is an effect, and not the cause.
cat >"$work/late.yaml" <<'EOF'
version: 2
until: 25s
nodes:
- {name: users, role: service.client, like: http, config: {servers: lb, rate: 60, timeout: 2s}}
- {name: lb, role: load_balancer, like: haproxy, config: {backends: api1..api2}}
- {name: api1..api2, role: service, like: http, config: {steps: [{do: read, to: db}]}}
- {name: db, role: postgres.server}
network: {default: {latency: 30ms}}
faults: [{at: 10s, do: crash, node: api1}]
EOF
status 1 "$NETSPLIT" why "$work/late.yaml" --require healthy
says out "lb goes on calling api1, which is down."
! grep -q 'silent in a transaction' "$work/out" || fail "a later effect is given as the cause"

# More cores end the overload that follows the failover, but not the errors before it.
cat >"$work/two.yaml" <<'EOF'
version: 2
until: 60s
nodes:
  - {name: users, role: service.client, like: http, config: {servers: lb, rate: 55, timeout: 1s}}
  - {name: lb, role: load_balancer, like: haproxy, config: {backends: tickets1..tickets2}}
  - name: tickets1..tickets2
    role: service
    like: http
    zones: [a, b]
    config: {steps: [{time: 25ms}, {do: read, to: db}]}
  - {name: db, role: mysql.server, config: {statement_cost: 3ms}}
network: {default: {latency: 1ms}}
faults: [{at: 15s, do: crash, node: tickets1, for: 25s}]
EOF
status 1 "$NETSPLIT" why "$work/two.yaml" --require healthy
says out "Replayed, for this period only: no request fails."

exit "$failures"
