#!/usr/bin/env bash
# Pushes a built folder as the next commit of a branch that holds nothing else: publish.sh FOLDER REMOTE BRANCH
#
#   web/toolchain/publish.sh build/web origin gh-pages     the page, for a static host that serves a branch
#   web/toolchain/publish.sh build/npm origin npm          the package, for `npm install git+https://...#npm`
#
# REMOTE is a remote of the current repository, an address or a path. Branches, index and files of the checkout stay as they are.
set -euo pipefail
[ $# = 3 ] || { sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 2; }
folder="$1" remote="$2" branch="refs/heads/$3"
die() { echo "publish.sh: $*" >&2; exit 2; }
[ -f "$folder/netsplit.wasm" ] || [ -f "$folder/page/netsplit.wasm" ] ||
  die "$folder: found no page and no npm package; build one with web/play --build or web/play --npm"

parent=""
published="$(git ls-remote "$remote" "$branch")"
if [ -n "$published" ]; then
  git fetch --quiet "$remote" "$branch"
  parent="$(git rev-parse FETCH_HEAD)"
  ! git cat-file -e "$parent:CMakeLists.txt" 2>/dev/null || die "$3: found the sources on this branch, expected a branch of its own"
fi

index="$(mktemp -d)"
trap 'rm -rf "$index"' EXIT
repository="$(git rev-parse --absolute-git-dir)"
tree="$(cd "$folder" && export GIT_DIR="$repository" GIT_WORK_TREE=. GIT_INDEX_FILE="$index/index" && git add --all --force . && git write-tree)"
commit="$(git commit-tree "$tree" ${parent:+-p "$parent"} -m "Publish Netsplit")"
git push --quiet "$remote" "$commit:$branch"
