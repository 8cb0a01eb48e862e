#!/usr/bin/env bash
# netsplit aws may and who.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

organization="$work/organization.json"
awk '/^```/ { inside = !inside; next } inside' web/manual/reference/iam.md >"$organization"
alice=arn:aws:iam::111111111111:user/alice
object=arn:aws:s3:::logs/alice/a
policy=tests/fuzz/corpus/iam_policies/conditions.json
may() { local want="$1"; shift; status "$want" "$NETSPLIT" aws may "$@"; }

# The example of the manual.
may 1 alice s3:DeleteBucket arn:aws:s3:::logs --from "$organization"
says out 'denied: an explicit Deny in the SCPs at prod'
says out 'decided by statement 1 "KeepBuckets" of Guard'
may 0 alice s3:DeleteBucket arn:aws:s3:::logs --from "$organization" --off KeepBuckets
may 0 alice s3:getobject "$object" --from "$organization" --via deploy --json
python3 -c 'import json, sys; a = json.load(open(sys.argv[1])); assert a["decided_by"]["line"] == 4 and len(a["requests"]) == 2' \
  "$work/out" || fail "the JSON of may"
status 0 "$NETSPLIT" aws who s3:GetObject "$object" --from "$organization" --format json
python3 -c 'import json, sys; assert len(json.load(open(sys.argv[1]))["principals"]) == 3' "$work/out" || fail "the JSON of who"
status 1 "$NETSPLIT" aws who s3:DeleteBucket arn:aws:s3:::logs --from "$organization"
status 3 "$NETSPLIT" aws who s3:GetObject "$object" --from tests/fuzz/corpus/iam_policies/bucket_policy.json

# Context keys.
may 3 "$alice" s3:GetObject "$object" --from "$policy"
says out 'the context key aws:SourceIp was not given'
may 0 "$alice" s3:GetObject "$object" --from "$policy" --context aws:SourceIp=203.0.113.7 --complete-context
may 1 "$alice" s3:GetObject "$object" --from "$policy" --absent aws:SourceIp

# Policies that a flag gives their part.
echo '{"Statement": {"Effect": "Allow", "Action": "*", "Resource": "*"}}' >"$work/all.json"
echo '{"Statement": {"Effect": "Allow", "Action": "ec2:*", "Resource": "*"}}' >"$work/ec2.json"
may 0 "$alice" s3:GetObject "$object" --from "$work/all.json" --scp "$work/ec2.json" --scp FullAWSAccess
may 1 "$alice" s3:GetObject "$object" --from "$work/all.json" --scp "unit=$work/ec2.json" --scp FullAWSAccess
may 1 "$alice" s3:GetObject "$object" --from "$work/all.json" --boundary "$work/ec2.json"
may 1 "$alice" s3:GetObject "$object" --from "$work/all.json" --resource-account 222222222222
may 0 "$alice" s3:GetObject "$object" --from "$work/all.json" --context aws:SourceVpce=vpce-1 --endpoint-policy FullAWSAccess

# Actions and resources.
may 2 "$alice" s3:GetObjekt "$object" --from "$work/all.json"
says err 'did you mean "s3:GetObject"?'
may 0 "$alice" s3:GetObjekt "$object" --from "$work/all.json" --unlisted-action
says err 'is not in our list'
may 3 "$alice" s3:GetObject arn:aws:s3:::logs --from "$work/all.json"
says out 'does not act on a resource like this'

echo '{"Statement": {"Effect": "Deny", "Action": "s3:GetObjects", "Resource": "*"}}' >"$work/typo.json"
may 0 "$alice" s3:GetObject "$object" --from "$work/all.json" "$work/typo.json"
says err 'typo.json:1: found "s3:GetObjects"'

# In a folder, a file about something else is skipped.
mkdir "$work/dump"
cp "$work/all.json" "$work/dump"
echo '{"Vpcs": []}' >"$work/dump/vpcs.json"
may 0 "$alice" s3:GetObject "$object" --from "$work/dump"
says err 'vpcs.json: nothing in it is used'
may 2 "$alice" s3:GetObject "$object" --from "$work/dump/vpcs.json"

# Bad input gets one line.
refused() { may 2 "$@"; one_error_line; }
refused alise s3:GetObject "$object" --from "$organization"
refused alice s3:GetObject logs --from "$organization"
refused alice 's3:*' "$object" --from "$organization"
refused alice s3:GetObject "$object" --from "$organization" --resource-account 222222222222
refused alice s3:GetObject "$object" --from "$organization" --context aws:SourceIp
refused alice s3:GetObject "$object" --from "$organization" --off Nothing
refused alice s3:GetObject "$object" --from "$organization" --session-policy "$work/all.json"
refused alice s3:GetObject "$object" --from "$work/missing.json"
refused alice s3:GetObject "$object" --from README.md

exit "$failures"
