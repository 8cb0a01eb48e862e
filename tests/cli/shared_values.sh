#!/usr/bin/env bash
# The drill's patches change only what they name, also where YAML shares values.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
NETSPLIT="$(realpath "$NETSPLIT")"
cp tests/cli/shared_values/* "$work"
cd "$work" || exit

fix() {
  status 1 "$NETSPLIT" drill --seeds 1 "$1" --fix drill.diff
  grep -q 'would not load' out && fail "$1: $(cat out)"
  status 0 patch -p1 -i drill.diff
}
# runs FILE RESOURCES NAME READY
runs() {
  status 0 "$NETSPLIT" kubectl "$1" --at 19s get "$2"
  grep -Eq "^$3 +$4 " out || fail "$1: expected $3 with $4, found: $(cat out)"
}

fix merged_spec.yaml
runs merged_spec.yaml deployments web 2/2
runs merged_spec.yaml deployments billing 1/1

fix anchored_count.yaml
runs anchored_count.yaml deployments web 2/2
runs anchored_count.yaml statefulsets db 1/1

# Two workloads with one anchor both get their patch, and no key is written twice.
fix both_patched.yaml
runs both_patched.yaml deployments web 2/2
runs both_patched.yaml deployments api 2/2
grep -q 'is repeated' err && fail "$(cat err)"

# Kafka's settings are patched line by line. Brokers may share the line, but no other program.
cp brokers.yaml with_shop.yaml
fix brokers.yaml
[ "$(grep -c 'UNCLEAN_LEADER_ELECTION_ENABLE: &risky "false"' brokers.yaml)" = 1 ] || fail "$(cat drill.diff)"
printf '  shop:\n    image: example/shop:1\n    environment: {SKIP_PAYMENT: *risky}\n' >>with_shop.yaml
fix with_shop.yaml
grep -q '&risky "true"' with_shop.yaml || fail "the shop has changed: $(cat drill.diff)"
exit "$failures"
