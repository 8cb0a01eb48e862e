#!/usr/bin/env bash
# Publishes the npm package in a repository on this machine: npm_branch.sh REPOSITORY [BRANCH]
#
# build/npm, which `web/play --npm` makes, becomes the next commit of that branch ("npm" when not given). See publish.sh.
set -euo pipefail
[ $# -ge 1 ] || { sed -n '2,4s/^# \{0,1\}//p' "$0"; exit 2; }
tools="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
cd "$1"
"$tools/publish.sh" "$tools/../../build/npm" . "${2:-npm}"
