#!/usr/bin/env bash
# Builds the files of a release into build/release: release.sh [TAG]
#
# TAG must be "v" and the version in package.json. Build on Debian 12: the command line needs C and C++ runtime libraries that are
# at least as new as the builder's. pack_release.py lists the files.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. web/toolchain/setup.sh

case "${1:-}" in -h|--help) sed -n '2,5s/^# \{0,1\}//p' web/toolchain/release.sh; exit 0 ;; esac
[ "$(uname)" = Linux ] || die "a release is built on Linux, and this is $(uname)"
setup_packages native page
tag="v$(node -p 'require("./package.json").version')"
[ "${*:-$tag}" = "$tag" ] || die "found the tag '$*', expected $tag, as package.json says"

web/play --npm
say "building the command line"
cmake --preset native >build/logs/native-configure.log || die "cmake failed; see build/logs/native-configure.log"
python3 web/toolchain/progress.py native-cli || die "the command line did not build"
rm -rf build/release
python3 web/toolchain/pack_release.py build/release build/native/netsplit build/web build/npm
say "the release is in build/release/"
