#!/usr/bin/env bash
# Calls that also need a KMS key, or an ECS task's execution role.
# shellcheck disable=SC2016  # CloudFormation expands ${...}.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"
input="$work/stack.yaml"
ask() { local want="$1"; shift; status "$want" "$NETSPLIT" aws "$@" --input "$input"; }
lacks() { ! grep -qF -- "$1" "$work/out" || fail "found \"$1\" in: $(head -c 600 "$work/out")"; }
# queue|task SCRIPT [RESOURCE...]: makes $input
changed() { { sed "$2" "tests/aws/stacks/$1"; printf '  %s\n' "${@:3}"; } >"$input"; }
queue() { changed encrypted_queue.yaml "$@"; }
task() { changed task_secret.yaml "$@"; }
send() { ask "$1" may sns.amazonaws.com sqs:SendMessage Inbox --context aws:SourceArn=Events "${@:2}"; }
grant() { echo "/kms:\*/a\        - {Effect: Allow, Resource: '*', $1}"; }
user() { echo "Ann: {Type: AWS::IAM::User, Properties: {Policies: [{PolicyName: a, PolicyDocument: {Statement: [{Effect: Allow, Resource: '*', Action: [$1]}]}}]}}"; }
sns='Principal: {Service: sns.amazonaws.com}'
alias='Alias: {Type: AWS::KMS::Alias, Properties: {AliasName: alias/inbox, TargetKeyId: !Ref Key}}'

for name in '!GetAtt Key.Arn' '!GetAtt Key.KeyId' '!Ref Key' '!Ref Alias' alias/inbox; do
  queue "s|!GetAtt Key.Arn|$name|" "$alias"
  send 1
  says out "denied: the call also needs kms:GenerateDataKey on the key of Inbox, and nothing in the key policy allows it"
done
send 1 --format json
says out '"key_of"'
ask 0 who sqs:SendMessage Inbox --context aws:SourceArn=Events
lacks sns.amazonaws.com
queue "$(grant "$sns, Action: 'kms:GenerateDataKey'")"; send 1
says out "also needs kms:Decrypt"
queue "$(grant "$sns, Action: ['kms:GenerateDataKey*', 'kms:Decrypt']")"; send 0
says out "allowed: the resource policy allows it"
ask 0 who sqs:SendMessage Inbox --context aws:SourceArn=Events
says out sns.amazonaws.com
queue 's|!GetAtt Key.Arn|alias/aws/sqs|' "$(user '"sqs:*"')"; send 1
ask 0 may Ann sqs:SendMessage Inbox
queue 's|!GetAtt Key.Arn|""|'; send 0
queue 's|!GetAtt Key.Arn|alias/elsewhere|'; send 3
queue 's|!GetAtt Key.Arn|"arn:aws:kms:eu-west-1:111122223333:key/a"|'; send 3
echo '{"Statement": {"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"}, "Action": "kms:*", "Resource": "*"}}' >"$work/key.json"
send 0 --input "$work/key.json"
queue 's|!GetAtt Key.Arn|!If [Live, !Ref Key, !Ref "AWS::NoValue"]|
1i Parameters: {Stage: {Type: String}}\nConditions: {Live: !Equals [!Ref Stage, live]}'
send 3
send 1 --parameter Stage=live
send 0 --parameter Stage=test
queue '/KeyPolicy/i\      Enabled: false' "$(user '"*"')"
ask 1 may Ann sqs:SendMessage Inbox
says out "the key is disabled"
ask 0 may Ann sqs:DeleteMessage Inbox

bucket='BucketEncryption: {ServerSideEncryptionConfiguration: [{ServerSideEncryptionByDefault: {SSEAlgorithm: "aws:kms", KMSMasterKeyID: !Ref Key}}]}'
while read -r call needed type properties; do
  data="Data: {Type: AWS::$type, Properties: {$properties}}"
  queue '' "$data" "$(user "'$call', 'kms:$needed'")"; ask 0 may Ann "$call" Data
  via="Condition: {StringEquals: {'kms:ViaService': !Sub '${call%:*}.\${AWS::Region}.amazonaws.com'}}"
  queue "$(grant "Principal: {AWS: !GetAtt Ann.Arn}, Action: 'kms:$needed', $via")" "$data" "$(user "'$call'")"
  ask 0 may Ann "$call" Data
  queue '' "$data" "$(user "'$call'")"; ask 1 may Ann "$call" Data
done <<ROWS
sqs:ReceiveMessage Decrypt SQS::Queue KmsMasterKeyId: !Ref Key
sns:Publish * SNS::Topic KmsMasterKeyId: !Ref Key
secretsmanager:GetSecretValue Decrypt SecretsManager::Secret KmsKeyId: !Ref Key
kinesis:PutRecord GenerateDataKey Kinesis::Stream StreamEncryption: {EncryptionType: KMS, KeyId: !Ref Key}
dynamodb:PutItem Decrypt DynamoDB::Table SSESpecification: {SSEEnabled: true, KMSMasterKeyId: !Ref Key}
s3:GetObject Decrypt S3::Bucket $bucket
s3:PutObject GenerateDataKey S3::Bucket $bucket
ROWS
ask 0 may Ann s3:PutObject Data --context s3:x-amz-server-side-encryption=AES256
ask 3 may Ann s3:PutObject Data --assume default-key=no
ask 3 who s3:PutObject Data
says out "denied the bucket's default key"

read_secret() { ask "$1" may "${2:-App}" secretsmanager:GetSecretValue Password; }
fixed='s/logs:PutLogEvents/secretsmanager:GetSecretValue/'
task ''; read_secret 1
says out "denied: the task cannot start: ECS fetches this with the execution role"
read_secret 1 Task
read_secret 0 TaskRole
task 's/ValueFrom: !Ref Password/ValueFrom: !Sub "${Password}:user::"/'; read_secret 1
task 's/Secrets: .*]/RepositoryCredentials: {CredentialsParameter: !Ref Password}/'; read_secret 1
task 's/, Secrets: .*]//'; read_secret 0
task "$fixed"; read_secret 0
task "$fixed; /TaskRoleArn/d"; read_secret 0
task "s/secretsmanager:GetSecretValue/sqs:*/; $fixed"; read_secret 1
says out "for the task's own code"
lacks "cannot start"
task '/ExecutionRoleArn/d'; read_secret 1
says out "has no ExecutionRoleArn"
task 's/!GetAtt ExecutionRole.Arn/!ImportValue role/'; read_secret 3
task "$fixed; /^  ExecutionRole:/,\$s/ecs-tasks/ec2/"; read_secret 1
says out "nothing in the trust policy"
task "$fixed; /TaskRoleArn/d; s/Manager::Secret/&, Properties: {KmsKeyId: !Ref Key}/" 'Key: {Type: AWS::KMS::Key}'; read_secret 1
says out "kms:Decrypt on the key of Password"
task 's|ValueFrom: !Ref Password|ValueFrom: /shop/url|; /TaskRoleArn/d' 'Url: {Type: AWS::SSM::Parameter, Properties: {Name: /shop/url}}'
ask 1 may App ssm:GetParameter Url
says out "asks for ssm:GetParameters"
task 's|Secrets: .*]|EnvironmentFiles: [{Type: s3, Value: !Sub "${Files.Arn}/a.env"}]|' 'Files: {Type: AWS::S3::Bucket}'
ask 1 may App s3:GetObject Files/a.env
says out "cannot start"
exit "$failures"
