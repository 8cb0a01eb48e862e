#!/usr/bin/env bash
# The two commands on a system without apt, flock or nproc: they say what to install before they do anything.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/../../cli/expect.bash"
. web/toolchain/setup.sh

mkdir "$work/bin"
provide() { for program in "$@"; do ln -s "$(command -v "$program")" "$work/bin/"; done; }
pretend() { printf '#!/bin/sh\necho "%s"\n' "$2" >"$work/bin/$1" && chmod +x "$work/bin/$1"; }
bare() { env PATH="$work/bin" "$@"; }
provide bash awk cut dirname find grep head paste sed sort tr

status 1 bare web/play
for wanted in 'brew install cmake' 'Emscripten' 'Node.js 18'; do says err "$wanted"; done
grep -q 'not found' "$work/err" && fail "web/play calls what is not there: $(cat "$work/err")"
status 1 bare tests/run
for wanted in 'coreutils' 'SDL 2' 'Clang 19'; do says err "$wanted"; done
grep -qE 'not found|Emscripten' "$work/err" && fail "tests/run needs too much: $(cat "$work/err")"

provide python3 node npm ninja
pretend emcc 'emcc 4.0.9'
pretend mkdocs 'mkdocs, version 1.6.1'
pretend cmake 'cmake version 3.22.1'
status 1 bare web/play
one_error_line
says err 'found cmake 3.22, expected 3.25 or later'
pretend cmake 'cmake version 4.0.1'
status 0 bare web/toolchain/setup.sh packages page
exit "$failures"
