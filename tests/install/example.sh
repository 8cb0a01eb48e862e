#!/usr/bin/env bash
# Builds and runs the example project against an installed Netsplit: example.sh PREFIX COMPILER
set -euo pipefail
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
cp -r "$(dirname "${BASH_SOURCE[0]}")/." "$work"
cd "$work"

CXX="$2" cmake -S . -B build -DCMAKE_PREFIX_PATH="$1" -DCMAKE_BUILD_TYPE=Release >/dev/null
cmake --build build >log 2>&1 || { tail -n 20 log; exit 1; }
timeout 60 build/example | tee said
grep -q "ben caught the ball 500 times" said
grep -q "the store got [1-9]" said
grep -q "Election Safety holds" said

timeout 60 build/one_family >said
grep -q "Election Safety holds" said
grep -q "refused: .*role" said
nm -C build/one_family >symbols
grep -q "netsplit::raft::family" symbols
if grep -m 3 -E "netsplit::(kafka|kubernetes|promql)::|JS_NewRuntime" symbols; then exit 1; fi
