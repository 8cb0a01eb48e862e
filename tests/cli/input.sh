#!/usr/bin/env bash
# Every command takes the same input: standard input, several files, folders, YAML, and the importers' flags.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
NETSPLIT="$(realpath "$NETSPLIT")"
root="$PWD"
cd "$work" || exit

# piped FILE WANTED ARGUMENTS...: as status, with the file in a pipe to standard input.
piped() { status "$2" bash -c 'cat "$0" | "$@"' "$1" "$NETSPLIT" "${@:3}"; }
records() { grep -o 'records hash [0-9a-f]*' out | head -n 1; }
# same_run WANTED WHAT: the last report has this hash.
same_run() { { [ -n "$1" ] && [ "$(records)" = "$1" ]; } || fail "$2 gives another run: $(records), expected $1"; }
refused() {
  status 2 "$NETSPLIT" "${@:2}"
  says err "$1"
  one_error_line
}

mkdir -p app/old empty/inner
cat >app/deployment.yaml <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: app, image: nginx, ports: [{containerPort: 80}]}]
YAML
printf 'apiVersion: v1\nkind: Service\nmetadata: {name: front}\nspec: {selector: {app: web}, ports: [{port: 80}]}\n' >app/service.yml
printf 'replicaCount: 2\n' >app/values.yaml
printf 'acks=all\n' >app/client.properties
{ cat app/deployment.yaml; echo ---; cat app/service.yml; } >v1.yaml
short=(--set /faults= --set /lesson= --set until=10s)

# Manifests give the same run, however they come in. A file is never taken for a link.
status 0 "$NETSPLIT" run v1.yaml "${short[@]}"
cluster="$(records)"
says err "taken: "
cp v1.yaml 'web#v1.yaml'
for way in "web#v1.yaml" "app/deployment.yaml app/service.yml" "kubernetes/your_manifests app/deployment.yaml app/service.yml" \
  "--manifests app" "app/deployment.yaml --manifests app/service.yml" app; do
  read -ra words <<<"$way"
  status 0 "$NETSPLIT" run "${words[@]}" "${short[@]}"
  same_run "$cluster" "$way"
done
says err "skipped: files of another kind in app: values.yaml"
says err "skipped: the folders in app: old"
says err "skipped: app/client.properties"
piped v1.yaml 0 run - "${short[@]}"
same_run "$cluster" "standard input"
status 0 "$NETSPLIT" link app "${short[@]}"
cp out v1.netsplit
piped v1.netsplit 0 open -
same_run "$cluster" "the link of a folder"
status 0 "$NETSPLIT" kubectl app/deployment.yaml app/service.yml --at 10s get -n default services
says out front
piped v1.yaml 0 kubectl --manifests - --at 10s get pods
says out web-
status 0 "$NETSPLIT" run v1.yaml "${short[@]}" --set n1/config/cpu=8

# Workloads that never start end with 1, also in a cluster of one's own.
sed 's/image: nginx/image: nginx, resources: {requests: {cpu: 64}}/' app/deployment.yaml >huge.yaml
python3 -c 'import json, sys
cluster = json.load(open(sys.argv[1]))
del cluster["expect"], cluster["faults"], cluster["lesson"]
json.dump({**cluster, "until": "3min"}, open("cluster.json", "w"))' "$root/scenarios/kubernetes/your_manifests.json"
status 1 "$NETSPLIT" run cluster.json huge.yaml
piped huge.yaml 1 sweep - app/service.yml --seeds 1..1 --set /faults= --set /lesson= --set until=3min

# Settings, for every command.
printf '# from the brokers\ndefault.replication.factor=3\nmin.insync.replicas=2\n' >server.properties
kafka=(--set /faults= --set /lesson= --set /measures= --set until=15s)
status 0 "$NETSPLIT" run kafka/your_settings --properties server.properties --properties app/client.properties "${kafka[@]}"
brokers="$(records)"
status 0 "$NETSPLIT" run server.properties app/client.properties "${kafka[@]}"
same_run "$brokers" "settings without a flag"
printf 'min.insync.replica=2\n' | cat server.properties - >misspelt.properties
"$NETSPLIT" run --properties misspelt.properties "${kafka[@]}" >flagged 2>err
status "$?" "$NETSPLIT" run misspelt.properties "${kafka[@]}"
says out "min.insync.replica is unknown"
status 0 "$NETSPLIT" link kafka/your_settings --properties server.properties --properties app/client.properties "${kafka[@]}"
status 0 "$NETSPLIT" open "$(cat out)"
same_run "$brokers" "the link of settings"
while read -r wanted command options; do
  read -ra words <<<"$options"
  piped server.properties "$wanted" "$command" kafka/your_settings --properties - "${kafka[@]}" "${words[@]}"
  says err "default.replication.factor"
done <<'COMMANDS'
0 sweep --seeds 1..2
0 export --as mermaid
0 why
0 cure --seeds 1
0 compare kafka/your_settings
0 explore --depth 1
2 shrink
COMMANDS

# A sweep's command for a failing seed, and its recipes, have the files, too.
printf 'acks=1\n' >risky.properties
status 1 "$NETSPLIT" sweep kafka/your_settings --properties risky.properties --set /title=mine --seeds 1..1
says out "netsplit run kafka/your_settings --properties risky.properties --set /title=mine --seed 1"
status 0 "$NETSPLIT" sweep server.properties --properties risky.properties --seeds 1..9 --recipe kubernetes
says out "netsplit sweep /scenario/server.properties --properties /scenario/risky.properties --seeds"
says out "--from-file=server.properties=server.properties --from-file=risky.properties=risky.properties"
piped server.properties 2 sweep - --seeds 1..9 --recipe slurm

# A scenario in YAML, or with $schema, is the same as in plain JSON.
echo '{"$schema": "./schema.json", "version": 1, "until": "1s", "nodes": [{"name": "s1..s3", "role": "raft.server"}]}' >raft.json
printf '#v1.0 of my scenario\nversion: 1\nuntil: 1s\nnodes:\n  - {name: s1..s3, role: raft.server}\n' >raft.yaml
status 0 "$NETSPLIT" run raft.json
raft="$(records)"
piped raft.yaml 0 run -
same_run "$raft" YAML
status 0 "$NETSPLIT" compare raft.json raft.yaml
status 0 "$NETSPLIT" link raft/steady_state --seed 5
status 0 "$NETSPLIT" open "$(cat out)"
says out "seed 5,"
mkdir parts
for shard in 1 2; do status 0 "$NETSPLIT" sweep raft.yaml --seeds 1..2 --shard "$shard/2" --out "parts/$shard.jsonl"; done
status 0 "$NETSPLIT" merge parts
piped parts/1.jsonl 0 merge - parts/2.jsonl
piped "$root/tests/promises/second_release/write_skew.edn" 1 check -

# Each mistake names its file, in a plain sentence.
refused "say what to run" run
refused "v1.json: there is no such file" run v1.json
refused "apps: there is no file, folder or built-in scenario of this name" run apps
refused "check it with: netsplit check" run "$root/tests/promises/second_release/write_skew.edn"
refused "missing.yaml: there is no such file" why v1.yaml missing.yaml
refused "standard input: this input is empty" run -
refused "empty: this folder has no scenario and no file to import; the folders in it are read only if you name them: inner" run empty
refused "app/values.yaml: found the values of a Helm chart" run app/deployment.yaml app/values.yaml
refused "raft.yaml: this is a second scenario, after raft.json" run raft.json raft.yaml
refused "server.properties: this file needs a scenario with Kafka" run v1.yaml server.properties
refused "two runs are compared" compare raft.json raft.json raft.json
sed -i 's/ports:/prots:/' app/service.yml
refused "app/service.yml: line 4" run app
sed -i 1d app/service.yml
refused "app/service.yml: this is not a scenario" run app

# A file of the first release whose verdict a correction has changed.
tar -xzOf "$root/tests/promises/first_release/scenarios.tar.gz" --wildcards '*cdn/stampede.json' >stampede.json
status 1 "$NETSPLIT" run stampede.json
says err "(9) the claim At Most One Fetch is judged even where requests are not collapsed"

# A name with a line break stays in its line.
cat >group.json <<'JSON'
{"version": 1, "until": "16s", "faults": [{"at": "14s", "do": "crash", "node": "c", "for": "1s"}],
 "nodes": [{"name": "k1", "role": "kafka.controller"}, {"name": "b1..b3", "role": "kafka.broker"}, {"name": "p", "role": "kafka.producer"},
  {"name": "c", "role": "kafka.consumer", "config": {"group.id": "g\u001b[31m\nFAKE", "group.instance.id": "i", "auto.offset.reset": "earliest"}}]}
JSON
status 1 "$NETSPLIT" compare group.json --other-seed 2
says out FAKE
grep -q $'^FAKE\\|\x1b' out && fail "a group's name starts a line of its own"

# A run that a budget stops says so in every command, and a long one tells its progress without a terminal.
for command in link shrink; do
  "$NETSPLIT" "$command" raft.json --set limits/events=20 >out 2>err
  says err "it has used its budget of 20 events"
done
if [ "${NETSPLIT_THOROUGH:-}" = 1 ]; then
  mkfifo progress
  "$NETSPLIT" run raft/steady_state --until 8000h --set limits/events=1000000000 2>progress >/dev/null &
  head -n 1 progress >err
  kill "$!"
  says err "progress: "
  says err " left"
fi

exit "$failures"
