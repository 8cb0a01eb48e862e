#!/usr/bin/env bash
# Each rule of the drill has a section in the manual, whose example gets that finding. Arguments choose rules.
set -u
: "${NETSPLIT:=build/dev/netsplit}"
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
exec python3 tests/cli/drill_examples.py "$NETSPLIT" "$@"
