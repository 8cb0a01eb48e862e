#!/usr/bin/env bash
# Installs the npm package into empty folders outside the checkout, and does the main job from there: from a clone of the
# sources, which builds it, and with nothing but Node.js and Git at hand from its file and from a branch that holds it built.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root="$PWD"
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT

mkdir "$work/bin" "$work/home"
# git is in part a shell script, which needs the last ones.
for program in node npm npx git sh env basename cat dirname sed uname; do ln -s "$(command -v "$program")" "$work/bin/$program"; done
# bare COMMAND...: as on a machine that has no compiler, no Python and no packages.
bare() { env -i PATH="$work/bin" HOME="$work/home" npm_config_update_notifier=false npm_config_fund=false npm_config_audit=false "$@"; }
status() { local want="$1" got=0; shift; "$@" >/dev/null 2>&1 || got=$?; [ "$got" = "$want" ] || { echo "$*: status $got, not $want"; exit 1; }; }

# A repository whose main branch has something else, as ours has the sources.
export GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@localhost GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@localhost
repository="$work/repository.git"
git init -q --bare --initial-branch=main "$repository"
git -C "$repository" update-ref refs/heads/main "$(git -C "$repository" commit-tree -m Sources "$(git -C "$repository" mktree </dev/null)")"
web/toolchain/npm_branch.sh "$repository"

# The recipe for a static host: from a clone, twice, and never over the sources.
git clone -q "$repository" "$work/clone"
for _ in 1 2; do (cd "$work/clone" && "$root/web/toolchain/publish.sh" "$root/build/web" origin gh-pages); done
[ "$(git -C "$repository" rev-list --count gh-pages)" = 2 ]
git clone -q --branch gh-pages "$repository" "$work/host"
diff -r --exclude=.git build/web "$work/host"
(cd "$work/clone" && touch CMakeLists.txt && git add . && git commit -qm Sources && git push -q origin main &&
  status 2 "$root/web/toolchain/publish.sh" "$root/build/web" origin main)

for from in "git+file://$root" "$root"/build/netsplit-*.tgz "git+file://$repository#npm"; do
  rm -rf "$work/project"
  mkdir "$work/project"
  cd "$work/project"
  bare npm init -y >/dev/null
  # Only the sources need the compilers. ccache has this commit's objects already.
  if [ "$from" = "git+file://$root" ]; then with=(env "npm_config_cache=$work/cache"); else with=(bare); fi
  "${with[@]}" npm install --offline --no-audit "$from" >"$work/log" 2>&1 || { cat "$work/log"; exit 1; }
  "$root/tests/install/notices.py" node_modules/netsplit
  bare node --input-type=module -e 'import { page } from "netsplit"; import { statSync } from "node:fs"; statSync(page + "index.html");'
  bare npx netsplit run raft/leader_crash >"$work/said"
  grep -q "holds     Election Safety" "$work/said"
  status 1 bare npx netsplit run raft/figure_8_broken
  status 2 bare npx netsplit run no/such_scenario
  status 2 bare npx netsplit run exercises/echo --set '/program/0/text=// Another script.'
  status 1 bare npx netsplit run exercises/echo --set '/program/0/text=// Another script.' --allow-code
  status 2 bare npx netsplit serve --port x
  bare npx netsplit promql test "$root/tests/promql/rules" >"$work/tested"
done

# The same words as those of the native program, but for the moment at which it ran.
if [ -x "$root/build/native/netsplit" ]; then "$root/build/native/netsplit" run raft/leader_crash | diff - "$work/said"; fi

# A log gets no progress bar, and a chart gets the command that renders it.
bare npx netsplit sweep raft/leader_crash --seeds 1..300 >/dev/null 2>"$work/log" || true
if grep -q $'\r' "$work/log"; then echo "a redirected standard error got a progress bar"; exit 1; fi
mkdir -p chart/templates
printf 'apiVersion: v2\nname: chart\nversion: 1.0.0\n' >chart/Chart.yaml
bare npx netsplit drill chart --render >"$work/log" || true
grep -q "npm package cannot do; drill the output of: helm template ./chart" "$work/log"

cat >use.mjs <<'JS'
import assert from "node:assert/strict";
import { page, run, serve } from "netsplit";

const report = await run("raft/leader_crash", { seed: 8, until: "3s" });
assert.equal(report.seed, 8);
assert.ok(report.claims.length > 3 && report.claims.every((claim) => claim.holds !== false));
const own = { version: 1, title: "Mine", until: "2s", nodes: [{ name: "s1..s3", role: "raft.server" }] };
assert.equal((await run(own)).hash, (await run(JSON.stringify(own))).hash);
assert.notEqual((await run(own, { set: { "/nodes/0/name": "s1..s5" } })).hash, (await run(own)).hash);
await assert.rejects(run({ ...own, nodes: [{ name: "s1", role: "raft.sever" }] }), /did you mean "raft.server"/);
const scripted = { set: { "/program/0/text": "// Another script." } };
await assert.rejects(run("exercises/echo", scripted), /allowCode: true/);
assert.ok((await run("exercises/echo", { ...scripted, allowCode: true })).claims.length > 0);
const server = await serve();
assert.match(await (await fetch(server.address)).text(), /<canvas/);
await server.close();
assert.ok(page.endsWith("page/"));
JS
bare node use.mjs

# The types are those of what is there.
cat >use.mts <<'TS'
import { embed, run, type Report, type State } from "netsplit";

const report: Report = await run("raft/leader_crash", { seed: 8 });
const broken: string[] = report.claims.filter((claim) => claim.holds === false).map((claim) => claim.claim);
const state: State = await (await embed(document.createElement("iframe"))).seek(1500);
console.log(broken, state.verdict.badge);
// @ts-expect-error a seed is a number
await run("raft/leader_crash", { seed: "8" });
TS
tsc="$("$root/web/toolchain/setup.sh" npm lint)/.bin/tsc"
"$tsc" --noEmit --strict --target es2022 --module nodenext --types "" use.mts
