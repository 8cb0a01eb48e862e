#!/usr/bin/env bash
# What a limit cuts off an input is part of the answer.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
cd "$work" || exit
with_replicas() { echo "services: {web: {image: example/web, ports: ['80'], deploy: {replicas: $1, resources: {limits: {cpus: 1}}}}}" >compose.yaml; }

with_replicas 300
status 0 "$NETSPLIT" import compose.yaml
says out 'web1..web300'
grep -q input-limit err && fail "300 replicas were cut"

with_replicas 3000
cut='The drawing is smaller than the files: web has 1000 of 3000 replicas.'
for format in text json; do
  "$NETSPLIT" capacity compose.yaml --events 0 --format "$format" >out 2>err
  says out "$cut"
  "$NETSPLIT" run compose.yaml --until 2s --format "$format" >out 2>err
  says out "$cut"
done

# Each part that a large one talks to still loads.
cat >compose.yaml <<'YAML'
services:
  proxy: {image: nginx, ports: ['80:80'], depends_on: [web]}
  web: {image: example/web, depends_on: [db, cache, kafka], deploy: {replicas: 600}}
  worker: {image: example/worker, command: celery worker, depends_on: [db, kafka], deploy: {replicas: 300}}
  db: {image: postgres}
  cache: {image: redis, deploy: {replicas: 2}}
  kafka: {image: apache/kafka}
YAML
status 0 "$NETSPLIT" import compose.yaml
says out 'web1..web600'
says err 'cache has 1 of 2 replicas'

seq -f 'V%g=1' 2001 >.env
status 2 "$NETSPLIT" import compose.yaml
says err 'more than 2,000 variables'
rm .env

: >compose.yaml
status 2 "$NETSPLIT" import compose.yaml
says err 'found an empty file'

cat >parents.yaml <<'YAML'
version: 3
nodes:
- {name: cdn, role: cdn.edge, config: {parent: api1..api2}}
- {name: api1..api2, role: service}
YAML
status 2 "$NETSPLIT" run parents.yaml
says err 'which is 2 nodes, expected only one'
exit "$failures"
