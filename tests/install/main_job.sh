#!/usr/bin/env bash
# The main jobs of the `netsplit` on the PATH, in the current folder. It needs nothing that a bare Debian lacks.
set -euo pipefail

# expect STATUS TEXT ARGUMENT...
expect() {
  local got=0
  netsplit "${@:3}" >said 2>&1 </dev/null || got=$?
  [ "$got" = "$1" ] && grep -qF -- "$2" said && return
  echo "netsplit ${*:3}: expected status $1 and \"$2\", found status $got and:"
  head -n 20 said
  exit 1
}

expect 0 "holds     Election Safety" run raft/leader_crash
expect 0 "Election Safety" open "$(netsplit link raft/leader_crash)"
expect 1 "Leader Completeness" run raft/figure_8_broken
expect 2 no/such_scenario run no/such_scenario

cat >app.yaml <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "example/web:1"}]
YAML
expect 1 app.yaml:5 drill app.yaml

cat >echo.ts <<'TS'
const { on, reply } = require("netsplit");
on("echo", (message: any) => reply(message, { echo: message.body.echo }));
TS
expect 0 PASS test -w echo --script echo.ts --time-limit 2
