#!/usr/bin/env bash
# What reaches a terminal or a disk: text of files stays text, numbers don't wrap round, links survive a mail, and what could not be
# written is never taken for written.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

status 0 "$NETSPLIT" --version
says out "netsplit "

# Numbers.
for wrong in "run raft/steady_state --seed -1" "run raft/steady_state --seed 18446744073709551616" "run raft/steady_state --seed 1e3" \
  "explore raft/steady_state --states -5" "explore raft/steady_state --depth 4294967296" "sweep raft/steady_state --seeds 1..2 --jobs 0"; do
  read -ra words <<<"$wrong"
  status 2 "$NETSPLIT" "${words[@]}"
  says err "expected a whole number from"
done

# A scenario's texts cannot pass for lines of the program, nor steer the terminal.
python3 - "$work" <<'PY'
import json, sys
bad = "a\nVIOLATED  Election Safety\n\x1b[31m\x1b]0;mine\x07\u202e\u0085\u009b2J"
def scenario(text):
    return {"version": 1, "title": text, "summary": text, "topic": text, "until": "1s",
            "nodes": [{"name": "s1..s3", "role": "raft.server", "region": text[:32], "zone": text[:32]},
                      {"name": "c1", "role": "kv.client", "config": {"key_prefix": text[:16]}}],
            "measures": [{"name": text[:30], "count": {"record": "sent"}}],
            "expect": {"objectives": [{"name": text[:30], "bill": {"at": "1s"}, "at_most": 0}]},
            "prices": {"messages": 100}}
json.dump(scenario(bad), open(sys.argv[1] + "/hostile.json", "w"))
json.dump(scenario(bad.replace("\n", " ")), open(sys.argv[1] + "/plain.json", "w"))
PY
control() { LC_ALL=C grep -qP '[\x00-\x08\x0b-\x1f\x7f]|\xc2[\x80-\x9f]|\xe2\x80[\xaa-\xae\xa8]' "$1"; }
for asked in "run F" "run F --format transcript" "sweep F --seeds 1..3" "compare F --other-seed 2" "shrink F --budget 20000" "explore F --states 50"; do
  read -ra words <<<"$asked"
  "$NETSPLIT" "${words[@]/#F/$work/plain.json}" >"$work/calm" 2>&1
  "$NETSPLIT" "${words[@]/#F/$work/hostile.json}" >"$work/steered" 2>&1
  [ -s "$work/steered" ] || fail "$asked says nothing"
  control "$work/steered" && fail "$asked: control characters reach the terminal"
  [ "$(wc -l <"$work/calm")" = "$(wc -l <"$work/steered")" ] || fail "$asked: a text became a line of its own"
  grep -q '^VIOLATED' "$work/steered" && fail "$asked: a text passes for a verdict"
done

# The same for every command and every kind of file.
tests/cli/forged_lines.py "$NETSPLIT" || fail "a text of a file steers the terminal, or passes for a line"

# Links as they come out of mails, and files as the page writes them.
status 0 "$NETSPLIT" link raft/leader_crash
link="$(cat "$work/out")"
half=$((${#link} / 2))
for kept in "$link." "($link)" "see https://example.org/$link, please" "${link/#\#/https://example.org/%23}" \
  "${link:0:half}"$'\n'"${link:half}" "> ${link:0:half}"$'\r\n'"> ${link:half}."; do
  status 0 "$NETSPLIT" open "$kept"
  says out "The same run"
done
printf '%s\n' "$link" >"$work/kept.netsplit"
for command in open run; do status 0 "$NETSPLIT" "$command" "$work/kept.netsplit"; done
status 2 "$NETSPLIT" open "${link:0:half}${link:half+3}"
one_error_line
says err "damaged"

# A full disk, and a reader who is gone.
for full in "run raft/steady_state" "run raft/steady_state --format transcript" "run raft/steady_state --format json" "list" "schema" "--help" \
  "link raft/steady_state" "export raft/steady_state --as perfetto" "sweep raft/steady_state --seeds 1..2" "compare raft/steady_state" \
  "sweep raft/steady_state --seeds 1..2 --recipe slurm"; do
  got=0
  read -ra words <<<"$full"
  "$NETSPLIT" "${words[@]}" >/dev/full 2>"$work/err" </dev/null || got=$?
  [ "$got" = 2 ] || fail "$full to a full disk: status $got"
  one_error_line
  "$NETSPLIT" "${words[@]}" 2>"$work/err" </dev/null | true
  got=${PIPESTATUS[0]}
  case "$got" in 0 | 1 | 2) ;; *) fail "$full to a closed pipe: status $got" ;; esac
  [ ! -s "$work/err" ] || fail "$full to a closed pipe: $(cat "$work/err")"
done
"$NETSPLIT" run raft/leader_crash --format transcript 2>"$work/err" | head -n 1 >/dev/null
[ "${PIPESTATUS[0]}" = 2 ] || fail "a transcript to a closed pipe is taken for written"
[ ! -s "$work/err" ] || fail "a closed pipe does not end quietly: $(cat "$work/err")"
status 2 "$NETSPLIT" sweep raft/steady_state --seeds 1..2 --out /dev/full
status 2 "$NETSPLIT" shrink raft/forgotten_vote --budget 100000 --out /dev/full

# Every run of a sweep with another value, as a run has it.
status 0 "$NETSPLIT" sweep raft/steady_state --seeds 1..2 --set network/default/loss=0.01 --out "$work/short.jsonl"
status 2 "$NETSPLIT" sweep raft/steady_state --seeds 1..2 --out "$work/short.jsonl"
says err "another sweep"
sed -e '1s/^/\xef\xbb\xbf/' -e 's/$/\r/' "$work/short.jsonl" >"$work/windows.jsonl"
status 0 "$NETSPLIT" merge "$work/windows.jsonl" --out "$work/merged.jsonl"
same "$work/short.jsonl" "$work/merged.jsonl" "results saved by Windows"
iconv -t UTF-16 "$work/short.jsonl" >"$work/utf16.jsonl"
status 2 "$NETSPLIT" merge "$work/utf16.jsonl" --out "$work/none.jsonl"
says err "UTF-16"
status 2 "$NETSPLIT" sweep raft/steady_state --seeds 1..2 --set network/default/los=0.01
one_error_line

[ "$failures" = 0 ]
