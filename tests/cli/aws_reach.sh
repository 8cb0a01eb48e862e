#!/usr/bin/env bash
# netsplit aws reach
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
samples=tests/fuzz/corpus/aws_network
shop=$samples/shop.yaml

status 0 "$NETSPLIT" aws reach App Database --port 5432 --from "$shop"
says out "Yes: App reaches Database on tcp 5432"
status 1 "$NETSPLIT" aws reach Bastion Database --port 5432 --from "$shop"
says out "The request ends at security group DataGroup"
says out "[$shop:$(grep -n '^  DataGroup:' "$shop" | cut -d: -f1)]"
says out "Likely fix: Add an inbound rule to DataGroup that allows tcp 5432 from FrontGroup."
status 0 "$NETSPLIT" aws reach --from-group AppGroup PublicA Database --port 5432 --from "$shop"
status 0 "$NETSPLIT" aws reach app web --protocol icmp --from "$samples"

# Descriptions that were filtered further may lack the rule that decides.
status 0 "$NETSPLIT" aws reach app internet --port 443 --from "$samples/peered.json"
says out "filtered at most by VPC"
status 3 "$NETSPLIT" aws reach app internet --port 443 --from "$samples/peered.json" --assume whole-descriptions=no
says out "whole-descriptions"

# What works only sometimes, and what is not known, is no yes and no no.
status 3 "$NETSPLIT" aws reach App Database --port 5432 --from "$shop" --parameter FirstReplyPort=32768
says out "only for source ports 32768-65535"
status 0 "$NETSPLIT" aws reach App Database --port 5432 --from "$shop" --parameter FirstReplyPort=32768 --source-port 32768-60999
status 3 "$NETSPLIT" aws reach internet Bastion --port 22 --from "$shop"
says out "Give --parameter Office=VALUE"
status 3 "$NETSPLIT" aws reach app 172.16.0.9 --port 22 --from "$samples/peered.json"
says out "tgw-a"

status 0 "$NETSPLIT" aws reach app internet --port 443 --from "$samples/peered.json" --json
python3 -c 'import json, sys; d = json.load(sys.stdin)
sys.exit([d["verdict"], [h["packet"]["source"] for h in d["request"] if h["translates"]]] != ["reaches", ["10.1.0.5", "198.51.100.5"]])' \
  <"$work/out" || fail "the translations in JSON"

# A folder may hold other files, and names do not steer the terminal.
mkdir "$work/net"
sed 's/"Value": "db"/"Value": "d\\u001b[2Jb"/' "$samples/peered.json" >"$work/net/any name.json"
echo '{"name": "other"}' >"$work/net/package.json"
status 0 "$NETSPLIT" aws reach app i-db --port 5432 --from "$work/net"
says err "skipped: $work/net/package.json"
grep -q $'\e' "$work/out" && fail "a name steers the terminal"
"$NETSPLIT" aws reach app db --port 5432 --from - <"$samples/peered.json" >"$work/out" || fail "standard input"

# refused MESSAGE ARGUMENT...
refused() {
  local message="$1"; shift
  status 2 "$NETSPLIT" aws reach "$@"
  says err "$message"
  one_error_line
}
refused 'did you mean "Database"?' App Databse --port 5432 --from "$shop"
refused "--port: found none" App Database --from "$shop"
refused "expected a number up to 65535" App Database --port 70000 --from "$shop"
refused "expected one only for tcp and udp" App Database --protocol icmp --port 1 --from "$shop"
refused "NAME=VALUE" App Database --port 1 --from "$shop" --parameter Office
refused "there is no such file" App Database --port 1 --from "$work/none.json"
refused "found no network" App Database --port 1 --from "$work/net/package.json"

exit "$failures"
