#!/usr/bin/env bash
# Somebody else's project that fetches the source of Netsplit from Git, builds the engine and one family with its own program, and runs
# it. Its program with netsplit::core is only configured here; example.sh builds that against an installed Netsplit.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT

cp -r "$root/tests/install/." "$work"
cd "$work"
# The compiler is called as in build/native and from the same place in the source, which Make does and Ninja doesn't. So ccache has the
# objects already, wherever this project's flags are the same as there.
CC=gcc CXX=g++ cmake -S . -B build -G "Unix Makefiles" -DCMAKE_BUILD_TYPE=Release -DFETCH=ON -DNETSPLIT_REPOSITORY="file://$root" \
  -DFETCH_OPTIONS="SOURCE_DIR;$work/netsplit;BINARY_DIR;$work/netsplit/build/native;PATCH_COMMAND;mkdir;-p;build/native" \
  >log 2>&1 || { tail -n 20 log; exit 1; }
cmake --build build --target one_family -j "$(nproc)" >log 2>&1 || { grep -m 5 error log; tail -n 20 log; exit 1; }
timeout 60 build/one_family >said
grep -q "Election Safety holds" said
grep -q "refused: .*role" said
nm -C build/one_family >symbols
grep -q "netsplit::raft::family" symbols
if grep -m 3 -E "netsplit::(kafka|kubernetes|promql)::|JS_NewRuntime" symbols; then exit 1; fi
