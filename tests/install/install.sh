#!/usr/bin/env bash
# Installs the native build into an empty folder outside the checkout, moves that, and does the main job from there: the program, its
# manual, the completion, a project of somebody else's that uses the library, and the packages.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root="$PWD"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT

cmake --install build/native --prefix "$work/first" >/dev/null
mv "$work/first" "$work/netsplit"
export PATH="$work/netsplit/bin:$PATH"
cd "$work"
[ "$(command -v netsplit)" = "$work/netsplit/bin/netsplit" ]
netsplit run raft/leader_crash >/dev/null
netsplit run netsplit/share/netsplit/scenarios/raft/leader_crash.json >/dev/null
# "No value" is a signalling NaN, which only an optimising compiler may change.
netsplit promql test "$root/tests/promql" >/dev/null

# Each command has its place in the manual, and the completion knows it.
commands="$(netsplit --help | sed -n 's/^  \([a-z][a-z]*\) .*/\1/p' | sort -u)"
[ "$(wc -w <<<"$commands")" -gt 10 ]
# shellcheck disable=SC1091
. netsplit/share/bash-completion/completions/netsplit
for command in $commands; do
  grep -qx "\.B $command" netsplit/share/man/man1/netsplit.1 || { echo "the manual lacks $command"; exit 1; }
  COMP_WORDS=(netsplit "$command") COMP_CWORD=1 COMPREPLY=()
  _netsplit
  [[ " ${COMPREPLY[*]} " == *" $command "* ]] || { echo "the completion lacks $command"; exit 1; }
done
COMP_WORDS=(netsplit run raft/leader_c) COMP_CWORD=2
_netsplit
[ "${COMPREPLY[*]}" = raft/leader_crash ]

# g++ has built the library.
for compiler in g++ clang++-19; do "$root/tests/install/example.sh" "$work/netsplit" "$compiler"; done

(cd "$root/build/native" && cpack -B "$work/packages" >/dev/null)
tar -tzf packages/*.tar.gz >packages/files
grep -q '/bin/netsplit$' packages/files
dpkg-deb -x packages/*.deb from_deb
from_deb/usr/bin/netsplit run raft/leader_crash >/dev/null
"$root/tests/install/notices.py" netsplit/share/doc from_deb/usr/share/doc packages/*.tar.gz
