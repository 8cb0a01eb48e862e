#!/usr/bin/env bash
# The drill's diffs fit the bytes on disk, for real `patch` and `git apply`.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
NETSPLIT="$(realpath "$NETSPLIT")"
sed 's/replicas: 3/replicas: 1/' tests/protocols/kubernetes/drill/well_made/web.yaml >"$work/manifest"
cd "$work" || exit
printf 'acks=1\nclient.id=shop\nenable.idempotence=false\n' >settings
drill() { "$NETSPLIT" drill --seeds 1 "$@"; }

# Ways to store a text.
crlf() { sed 's/$/\r/'; }
with_mark() { printf '\xef\xbb\xbf'; cat; }
notepad() { crlf | with_mark; }
mixed() { sed '2s/$/\r/'; }
unended() { printf '%s' "$(cat)"; }

# patched TEXT NAME: keeps the plain text with its patches as TEXT.fixed.
patched() {
  cp "$1" "$2"
  drill "$2" --fix - 2>err | patch -s -p1
  cmp -s "$1" "$2" && fail "$1 has no patch"
  mv "$2" "$1.fixed"
}
# applies TEXT NAME STORE: each tool makes the stored text the stored fixed text.
applies() {
  local tool
  "$3" <"$1" >"$2"
  status 1 drill "$2" --fix drill.diff
  for tool in 'patch -p1 --fuzz=0 -i' 'git apply'; do
    "$3" <"$1" >"$2"
    # shellcheck disable=SC2086 # a program with its options
    status 0 $tool drill.diff
    same "$2" <("$3" <"$1.fixed") "$tool, $3"
  done
}
patched manifest app.yaml
patched settings producer.properties
mkdir 'my app'
applies manifest 'my app/a copy.yaml' crlf
applies manifest $'quo"te\tand\\é.yaml' mixed
applies manifest app.yaml unended
applies settings producer.properties notepad

# A block scalar at the end of a file keeps its value when lines are added behind it.
ends_in() {
  sed -n '/^apiVersion: v1$/,/^---/p' manifest
  sed '/^---/,$d; /topologySpread/,/^          matchLabels/d' manifest
  printf '        env:\n        - name: MOTD\n          value: %b' "$1"
}
for ending in '|\n            hello' '>+\n            hello' '|+\n            hello\n\n'; do
  ends_in "$ending" >block.yaml
  status 1 drill block.yaml --fix drill.diff
  status 0 patch -p1 --fuzz=0 -i drill.diff
  sed -n '/hello$/,$p' block.yaml | grep -q topologySpread || fail "no patch behind $ending: $(cat drill.diff)"
  [[ $ending = *'\n' ]] || grep -q 'value: [|>]-$' block.yaml || fail "$ending has gained a line break"
done

# A scenario in YAML is patched in place, and a comparison is not written out.
cat >shop.yaml <<'END'
version: 2
until: 15s
nodes:
- {name: users, role: service.client, like: http, config: {servers: api, rate: 10}}  # steady
- name: api  # alone
  role: service
END
drill shop.yaml --fix - 2>err | patch -s -p1
grep -q 'name: api1..api2  # alone' shop.yaml || fail "the YAML scenario has no second api, or lost its comment"
grep -q '# steady' shop.yaml || fail "the YAML scenario lost a comment"
echo '{"version": 2, "until": "15s", "compare": {"protocols": [{"role": "raft.server"}, {"role": "primary.server"}]}}' >compared.json
drill compared.json --fix - 2>err | grep -q '^-.*"compare"' && fail "the diff takes the comparison out"
status 0 "$NETSPLIT" run compared.json --set compare/for=5s --set /nodes/0/cpu/cores=2

# A file has one name in the diff, however it is reached. Where no name would do, the drill says so.
mkdir real
cp manifest real/app.yaml
ln -s real linked
status 1 drill real --fix plain.diff
status 1 drill "$PWD/linked" "../${PWD##*/}/real/app.yaml" --fix drill.diff
same plain.diff drill.diff
grep -q 'will refuse' out && fail "a needless warning"
ln -s real/app.yaml link.yaml
status 1 drill link.yaml real --fix drill.diff --format sarif
says err 'will refuse the diff of link.yaml'
status 1 env -C 'my app' "$NETSPLIT" drill --seeds 1 ../real --fix drill.diff
says out 'will refuse the diff of ../real/app.yaml'

iconv -t UTF-16 manifest >app.yaml
status 1 drill app.yaml --fix drill.diff
says out 'There can be no diff for app.yaml'
[ ! -s drill.diff ] || fail "a diff for UTF-16"

# Without --fix, the diff in JSON hides its context. patch takes it all the same, and git does not misplace it.
for pair in manifest:app.yaml settings:producer.properties; do
  text="${pair%:*}" name="${pair#*:}"
  cp "$text" "$name"
  drill "$name" --format json 2>err | python3 -c 'import json, sys; print(json.load(sys.stdin)["diff"], end="")' >redacted.diff
  grep '^ ' redacted.diff | grep -qvxF ' ...' && fail "unchanged lines are shown"
  status 1 git apply redacted.diff
  status 0 patch -p1 -i redacted.diff
  same "$name" "$text.fixed"
done
exit "$failures"
