#!/usr/bin/env bash
# No file leads a command out of its project, and no error quotes anything from outside. All secrets here are invented.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
NETSPLIT="$(realpath "$NETSPLIT")"
app="$PWD/tests/protocols/kubernetes/drill/well_made/web.yaml"
mkdir -p "$work"/{outside,repo/tests,repo/k8s,repo/linked}
cd "$work/repo" || exit
echo 'invented-medlar' >../outside/password
echo '{apiVersion: v1, kind: invented-medlar, metadata: {name: invented-medlar}}' >../outside/object.yaml
echo 'services: {invented-medlar: {image: redis}}' >../outside/compose.yaml
echo 'URL=http://invented-medlar:80' >../outside/app.env
echo '"invented-medlar"' >../outside/value.json
echo 'groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]' >rules.yml

# refused STATUS ARGUMENT...
refused() {
  local want="$1"; shift
  status "$want" "$NETSPLIT" "$@"
  grep -q 'leads out of the project' "$work/out" "$work/err" || fail "$*: no reason: $(head -c 300 "$work/err")"
  grep -q medlar "$work/out" "$work/err" && fail "$*: quotes a file from outside"
}
rule_files() { printf 'rule_files: ["%s"]\ntests: [{input_series: [], alert_rule_test: [{eval_time: 1m, alertname: Down}]}]\n' "$1" >tests/t.yml; }

ln -s ../outside/password link.yml
for path in ../../outside/password "$work/outside/password" '../../outside/pass*' ../../outside/missing ../link.yml '../l*.yml'; do
  rule_files "$path"
  refused 2 promql test tests/t.yml
done
rm link.yml

# The project is the repository, or else the working directory, or else the folder that was named.
rule_files ../rules.yml
status 0 "$NETSPLIT" promql test tests/t.yml
status 0 env -C / "$NETSPLIT" promql test "$work/repo"
status 2 env -C tests "$NETSPLIT" promql test t.yml
status 0 env -C tests "$NETSPLIT" promql test t.yml ../rules.yml
status 2 env HOME="$PWD" "$NETSPLIT" promql test tests/t.yml
mkdir .git
status 0 env -C tests "$NETSPLIT" promql test t.yml
status 0 env -C / "$NETSPLIT" promql test "$work/repo/tests/t.yml"
rule_files ../../outside/password
status 2 env -C .. "$NETSPLIT" promql test repo/tests/t.yml
says err 'leads out of the project'
cp ../outside/password .git/config
rule_files ../.git/config
refused 2 promql test tests/t.yml

# Symbolic links, whether they are found or named.
ln -s ../../outside/object.yaml linked/object.yaml
ln -s ../../outside/value.json linked/value.json
ln -s ../outside away
for command in run link import traces 'mesh analyze' 'promql test' check; do
  # shellcheck disable=SC2086  # A command may have two words.
  for path in linked/object.yaml away away/object.yaml; do refused 2 $command "$path"; done
done
for command in run traces import; do refused 2 "$command" linked; done
refused 2 drill away
refused 2 merge linked/value.json
cp "$app" k8s
ln -s ../../outside/object.yaml k8s/more.yaml
ln -s ../../outside k8s/more
refused 3 drill --seeds 1 k8s
says out k8s/more.yaml
touch ../drill.diff
refused 3 drill --seeds 1 k8s --fix ../drill.diff
status 0 "$NETSPLIT" drill --seeds 1 k8s --exclude 'more*'
ln -s ../outside/password .netsplit-drill.yaml
refused 2 drill k8s/web.yaml
ln -sf ../outside/new .netsplit-drill.yaml
refused 2 drill k8s/web.yaml --init
mv .netsplit-drill.yaml drill.diff
refused 2 drill k8s/web.yaml --fix drill.diff
refused 2 sweep raft/steady_state --seeds 1 --out away/new
[ ! -e ../outside/new ] || fail "a file was written outside the project"
ln -s k8s inside
status 0 "$NETSPLIT" run inside/web.yaml --until 1s
status 0 "$NETSPLIT" run <(cat "$app") --until 1s

# A kustomization only chooses among the files that are read anyway.
mkdir overlay
echo 'resources: [../../outside/object.yaml]' >overlay/kustomization.yaml
status 3 "$NETSPLIT" drill overlay
grep -q medlar "$work/out" "$work/err" && fail "a kustomization is followed"

# compose FIELDS: of a service
compose() { echo "services: {web: {image: nginx, ports: ['80:80'], $1}}" >compose.yaml; }
for fields in 'env_file: ../outside/app.env' 'extends: {file: ../outside/compose.yaml, service: db}'; do
  compose "$fields"
  refused 2 import compose.yaml
done
compose "build: ../outside, volumes: ['../outside/password:/etc/nginx/nginx.conf']"
refused 0 import compose.yaml
echo 'include: [../outside/compose.yaml]' >>compose.yaml
refused 2 run compose.yaml

echo 'require("../outside/value.json");' >main.js
refused 2 test --exercise echo --script main.js --seeds 1 --out run.json
exit "$failures"
