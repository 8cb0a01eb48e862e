#!/usr/bin/env bash
# The presets agree with the recordings of real programs, apart from the misses that the manual explains.
set -euo pipefail
: "${NETSPLIT:=build/dev/netsplit}"
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
misses="$(tests/real/compare.py "$NETSPLIT")"
known="$(cat <<'MISSES'
http_queue p99_ms
etcd_killed median_ms p99_ms
etcd_frozen median_ms
redis_killed median_ms p99_ms
redis_frozen median_ms p99_ms
MISSES
)"
if [ -n "${NETSPLIT_THOROUGH:-}" ]; then
  diff <(echo "$known") <(echo "$misses")
elif [ -n "$misses" ] && grep -vxF "$known" <<<"$misses"; then
  exit 1
fi
