#!/usr/bin/env bash
# Somebody else's project that fetches the source of Netsplit from Git, builds the core with its own program, and runs it.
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
cmake --build build -j "$(nproc)" >log 2>&1 || { grep -m 5 error log; tail -n 20 log; exit 1; }
timeout 300 build/example >said
grep -q "ben caught the ball 500 times" said
grep -q "Election Safety holds" said
