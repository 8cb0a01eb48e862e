#!/usr/bin/env bash
# Puts in place what Netsplit is built from. Sourced by web/play and tests/run; CMake calls it too.
#
#   setup.sh packages [GROUP...]   check the prerequisites of native, page, ci, all or mpi; with apt, install the missing ones
#   setup.sh sources NAME...       fetch pinned sources into the cache and print where each one is
#   setup.sh npm [tests|lint]      install the pinned npm packages of the page, of its tests or of the linters into the cache
#                                  and print where
#   setup.sh font FILE             print where an installed font is
#
# Everything fetched is kept outside the checkout, in ${XDG_CACHE_HOME:-~/.cache}/netsplit, keyed by version.
# The machine's own apt configuration is never altered.

# This file must work with macOS's Bash 3.2 and without GNU tools.
NETSPLIT_ROOT="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
NETSPLIT_CACHE="${XDG_CACHE_HOME:-$HOME/.cache}/netsplit"

# A python3 that is a script, as pyenv's is, looks for the real one at each call, which takes longer than most of what is run
# here by Python, and that is a lot: emcc, parts of the build, tests.
if [ "$(head -c 2 "$(command -v python3)" 2>/dev/null)" = '#!' ]; then
  PATH="$(python3 -c 'import os, sys; print(os.path.dirname(sys.executable))'):$PATH"
fi

say() { printf 'netsplit: %s\n' "$*" >&2; }
die() { say "$*"; exit 1; }

# as_root COMMAND...: runs it as root, through sudo if need be.
as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"
  elif command -v sudo >/dev/null; then
    if [ "${CI:-}" = true ]; then sudo -n "$@"; else sudo "$@"; fi
  else die "this needs root, and there is no sudo: $*"; fi
}

# with_lock FILE PROGRAM...: one at a time.
with_lock() {
  python3 -c 'import fcntl, subprocess, sys
with open(sys.argv[1], "w") as lock:
    fcntl.flock(lock, fcntl.LOCK_EX)
    sys.exit(subprocess.call(sys.argv[2:]))' "$@"
}

find_font() {
  find -L /usr/share/fonts /usr/local/share/fonts "$HOME/.local/share/fonts" "$HOME/.fonts" "$HOME/Library/Fonts" /Library/Fonts \
    "${NETSPLIT_FONTS:-/dev/null}" -name "$1" 2>/dev/null || true
}

has_apt() { command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; }

# is_present CHECK DEBIAN_PACKAGE: prerequisites.txt describes the checks.
is_present() {
  case "$1" in
    -) ! has_apt || [ "$(dpkg-query -W -f '${db:Status-Status}' "$2" 2>/dev/null)" = installed ] ;;
    *.?tf) [ -n "$(find_font "$1")" ] ;;
    python:*) python3 -c "import ${1#*:}" 2>/dev/null || /usr/bin/python3 -c "import ${1#*:}" 2>/dev/null ;;
    bash) [ "$((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1]))" -ge 404 ] ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

# missing_prerequisites GROUP...: their rows of prerequisites.txt, without the group.
missing_prerequisites() {
  local group check debian elsewhere
  while read -r group check debian elsewhere; do
    case " base $* " in *" $group "*) is_present "$check" "$debian" || echo "$check $debian $elsewhere" ;; esac
  done < <(grep '^[a-z]' "$NETSPLIT_ROOT/web/toolchain/prerequisites.txt")
}

# install_with_apt PACKAGE...: says so first. Packages that this release lacks are left out.
install_with_apt() {
  local answer package available=()
  say "installing packages: $*"
  if [ "${CI:-}" != true ] && [ -t 0 ]; then
    printf 'netsplit: go on? [Y/n] ' >&2
    read -r answer
    case "$answer" in [nN]*) die "stopped; nothing was installed" ;; esac
  fi
  as_root apt-get update -qq || say "apt-get update failed; trying the lists that are there"
  for package in "$@"; do
    if [ -n "$(apt-cache madison "$package")" ]; then available+=("$package"); else say "this system has no package $package"; fi
  done
  [ ${#available[@]} -gt 0 ] || return 0
  as_root env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${available[@]}" >&2 ||
    die "apt-get could not install: ${available[*]}"
}

# require_version PROGRAM MAJOR MINOR
require_version() {
  local found
  found="$("$1" --version 2>/dev/null | grep -oE '[0-9]+\.[0-9]+' | sed -n 1p)" || found=0.0
  [ "$((${found%.*} * 1000 + ${found#*.}))" -ge "$(($2 * 1000 + $3))" ] ||
    die "found $1 $found, expected $2.$3 or later; put a newer one first on the PATH"
}

# setup_packages GROUP...: ends the script unless all that they need is there, or could be installed.
setup_packages() {
  local group missing
  for group in "$@"; do
    case "$group" in
      native|page|ci|all|mpi|debian) ;;
      tests) set -- native page ci all mpi ;;
      *) die "packages: found '$group', expected native, page, ci, all, mpi, debian or tests" ;;
    esac
  done
  missing="$(missing_prerequisites "$@")"
  if [ -n "$missing" ] && has_apt; then
    # shellcheck disable=SC2046 # one word for each package
    install_with_apt $(cut -d ' ' -f 2 <<<"$missing")
    missing="$(missing_prerequisites "$@" | sed '/^- /d')"
  fi
  if [ -n "$missing" ]; then
    say "install these, and run the command again:"
    cut -d ' ' -f 3- <<<"$missing" | sort -u | sed 's/^/  /' >&2
    exit 1
  fi
  require_version cmake 3 25
  require_version python3 3 9
  require_version node 18 0
}

# setup_npm [tests|lint]: what web/toolchain/npm (or npm_tests, npm_lint) names, pinned by its lock file.
setup_npm() {
  local folder="$NETSPLIT_ROOT/web/toolchain/npm${1:+_$1}" lock target
  lock="$folder/package-lock.json"
  target="$NETSPLIT_CACHE/npm-$(cksum <"$lock" | tr ' ' -)"
  if [ ! -f "$target/.complete" ]; then
    mkdir -p "$target"
    say "installing npm packages ($(sed -n 's/^    "\([^"]*\)": .*/\1/p' "$folder/package.json" | paste -sd ' ' -))"
    (cd "$target" && with_lock .lock sh -ec '[ ! -f .complete ] || exit 0
      cp "$@" .
      npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
      touch .complete' sh "$folder/package.json" "$lock") >&2 || die "npm ci failed"
  fi
  printf '%s\n' "$target/node_modules"
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  set -euo pipefail
  command="${1:-help}"; shift || true
  case "$command" in
    packages) setup_packages "${@:-tests}" ;;
    sources) python3 "$NETSPLIT_ROOT/web/toolchain/sources.py" "$NETSPLIT_ROOT/web/toolchain/sources.json" "$@" ;;
    npm) setup_npm "$@" ;;
    font) find_font "$1" | sed -n 1p | grep . || die "the font $1 is not installed; NETSPLIT_FONTS can name its folder" ;;
    help|-h|--help) sed -n '2,11s/^# \{0,1\}//p' "$0" ;;
    *) die "unknown command '$command'" ;;
  esac
fi
