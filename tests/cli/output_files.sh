#!/usr/bin/env bash
# Every flag that names an output: it replaces no input and no file of another kind, and a failed write costs nothing.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
NETSPLIT="$(realpath "$NETSPLIT")"
writers="$(grep -rlE 'ofstream|O_CREAT|fopen\(.*"(w|a|r\+)' core web --include='*.cpp' --include='*.h')"
[ "$writers" = core/cli/output_file.cpp ] || fail "files are written past output_file.h: $writers"

mkdir "$work/files"
cp scenarios/raft/forgotten_vote.json "$work/files/broken.json"
cp scenarios/raft/steady_state.json "$work/files/other.json"
cp tests/protocols/kubernetes/drill/well_made/web.yaml "$work/files/b.yaml"
cd "$work/files" || exit
sed 's/replicas: 3/replicas: 1/' b.yaml >a.yaml
echo 'my notes' >notes.txt
touch rendered.yaml
mkdir folder

# Each takes its input and its output.
drill() { "$NETSPLIT" drill "$1" --seeds 1 --fix "$2"; }
shrink() { "$NETSPLIT" shrink "$1" --budget 20000 --out "$2"; }
sweep() { "$NETSPLIT" sweep "$1" --seeds "1..${seeds:-2}" --out "$2"; }
merge() { "$NETSPLIT" merge "$1" --out "$2"; }

contents() { find . -type f -exec cksum {} + | sort; }
# refused COMMAND...: with one line, and no file changes, comes or goes.
refused() {
  local before
  before="$(contents)"
  status 2 "$@"
  one_error_line
  [ "$before" = "$(contents)" ] || fail "$*: files have changed"
}
# As on a full disk. The limit does not apply to pipes.
without_room() {
  (trap '' XFSZ; ulimit -f 0; "$@" 2>&1 >/dev/null) | cat >&2
  return "${PIPESTATUS[0]}"
}

status 1 drill a.yaml drill.out
status 0 shrink broken.json shrink.out
status 0 sweep other.json sweep.out
status 0 merge sweep.out merge.out

for pair in drill:a.yaml shrink:shrink.out sweep:other.json merge:sweep.out; do
  command="${pair%:*}" input="${pair#*:}"
  ln -sf "$input" symbolic
  ln -f "$input" hard
  for output in "$input" "folder/../$input" symbolic hard notes.txt b.yaml broken.json folder no/such/file; do
    refused "$command" "$input" "$output"
  done
done
refused "$NETSPLIT" drill --fix ./?.yaml
says err './a.yaml: --fix: found a file of another kind'
status 2 "$NETSPLIT" drill --fix a.yaml
says err 'as in: drill k8s/ --fix drill.diff'
refused drill b.yaml rendered.yaml
printf -- '--- a/main.c\n+++ b/main.c\n@@ -1 +1 @@\n-a\n+b\n' >mine.patch
refused drill a.yaml mine.patch
diff -u /dev/null a.yaml >by_hand.diff
refused drill a.yaml by_hand.diff
refused bash -c '"$0" shrink - --out shrink.out <shrink.out' "$NETSPLIT"
says err 'is an input'

refused without_room drill a.yaml drill.out
refused without_room shrink broken.json shrink.out
seeds=3 refused without_room sweep other.json sweep.out
refused without_room merge sweep.out new.out

# An earlier output is replaced, behind its link and with its permissions.
status 0 shrink broken.json shrink.out
cp drill.out first.diff
chmod 600 drill.out
ln -sf drill.out symbolic
status 0 drill b.yaml symbolic
[ ! -s drill.out ] || fail "a clean drill leaves an earlier diff"
status 1 drill a.yaml symbolic
same first.diff drill.out
[ -L symbolic ] || fail "the link was replaced"
[ -n "$(find drill.out -perm 600)" ] || fail "the permissions have changed"
status 0 shrink broken.json /dev/null
exit "$failures"
