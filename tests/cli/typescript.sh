#!/usr/bin/env bash
# netsplit test --script with TypeScript. The language itself is tried in tests/script.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

mkdir "$work/ids"
cat >"$work/main.ts" <<'TS'
import { on, reply } from "netsplit";
import { Message } from "./types";
import { nextId } from "./ids";
interface Unused {
  id: string;
}
on("generate", (message: Message) => reply(message, { id: nextId() }));
TS
echo 'export interface Message { src: string }' >"$work/types.ts"
echo 'export * from "../types.ts"; export { nextId } from "./next.js";' >"$work/ids/index.ts"
# with_id EXPRESSION STATUS
with_id() {
  printf 'import { node } from "netsplit";\nlet count: number = 0;\nexport const nextId = (): unknown => %s;\n' "$1" >"$work/ids/next.ts"
  status "$2" "$NETSPLIT" test -w unique-ids --node-count 2 --time-limit 3 --seeds 3 --script "$work/main.ts" --out "$work/run.json"
}

with_id '[node.id, count++]' 0
with_id 'count as = 1' 1
says out '(ids/next.ts:3): SyntaxError: Unexpected token (column 47)'
with_id '(null as any).id' 1
says out '(ids/next.ts:3): TypeError'

with_id 'count++' 1
says out 'main.ts:7'
says run.json 'let count: number'
status 2 "$NETSPLIT" run "$work/run.json"
says err '--allow-code'
status 1 "$NETSPLIT" run "$work/run.json" --allow-code
says out 'Unique Ids'
exit "$failures"
