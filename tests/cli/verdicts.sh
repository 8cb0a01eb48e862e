#!/usr/bin/env bash
# No false all-clear and no false alarm.
set -u
: "${NETSPLIT:=build/dev/netsplit}"
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
NETSPLIT="$NETSPLIT" exec python3 tests/cli/verdicts.py "$@"
