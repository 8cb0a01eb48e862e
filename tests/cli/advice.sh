#!/usr/bin/env bash
# One row of a table of rules shows in every command and format: identical liveness and readiness probes.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
cd "$work" || exit

# manifest LIVENESS READINESS
manifest() {
  cat >app.yaml <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: app
        image: example/web:1
        ports: [{name: http, containerPort: 80}]
        livenessProbe: {$1}
        readinessProbe: {$2}
YAML
}
# advised yes|no LIVENESS READINESS
advised() {
  manifest "$2" "$3"
  status 3 "$NETSPLIT" mesh analyze app.yaml
  [ "$(grep -q identical-probes out && echo yes || echo no)" = "$1" ] || fail "advice is not '$1' for $2 and $3"
}

advised yes 'httpGet: {path: /up, port: http, scheme: HTTP}' 'httpGet: {port: 80, path: /up}'
advised yes 'exec: {command: [ping, hunter2]}' 'exec: {command: [ping, hunter2]}, failureThreshold: 5'
! grep -q hunter2 out err || fail "a probe's command is shown"
advised no 'exec: {command: [alive]}' 'exec: {command: [ready]}'
advised no 'httpGet: {path: "/up?live", port: 80}' 'httpGet: {path: /up, port: 80}'
advised no 'grpc: {port: 80, service: live}' 'grpc: {port: 80}'
advised no 'tcpSocket: {port: 80}' 'httpGet: {port: 80}'
advised no 'httpGet: {port: 80}, failureThreshold: 6' 'httpGet: {port: 80}'
advised no 'httpGet: {port: 80}, timeoutSeconds: 5' 'httpGet: {port: 80}'

manifest 'httpGet: {port: 80}' 'httpGet: {port: 80}'
for command in run why cure 'sweep --seeds=1..1'; do
  read -ra words <<<"$command"
  status 0 "$NETSPLIT" "${words[@]}" app.yaml --set /faults= --format json
  says err 'advice: app.yaml:14: deployment/web'
  says out '"identical-probes:deployment/web"'
done
for format in text json markdown junit sarif; do
  status 0 "$NETSPLIT" drill app.yaml --seeds 1 --format "$format"
  says out identical-probes
  says out app.yaml
done
status 0 "$NETSPLIT" drill app.yaml --seeds 1 --assume keeps-data=no
sed -i 's/replicas: 3/replicas: 1/' app.yaml
status 1 "$NETSPLIT" drill app.yaml --seeds 1 --assume keeps-data=yes --fix -
! grep -q 'replicas: 2' out || fail "a program that keeps data gets a second replica"
exit "$failures"
