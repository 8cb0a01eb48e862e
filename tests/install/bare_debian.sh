#!/usr/bin/env bash
# Uses a release's command line in the smallest Debian that debootstrap makes: bare_debian.sh FOLDER SUITE
# It needs root. SUITE is bookworm (12) or trixie (13). The packages come from the machine's own Debian mirror, if it has one.
set -euo pipefail
[ $# = 2 ] || { sed -n '2,3s/^# //p' "$0"; exit 2; }
tests="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
system="$(mktemp -d)"
trap 'rm -rf --one-file-system "$system"' EXIT
chmod 755 "$system" # It becomes the root folder of an ordinary user.

mirror="$(cd "$tests/../../web/toolchain" && python3 -c 'import sources; print(*sources.debian_mirrors()[:1])')"
debootstrap --variant=minbase "$2" "$system" ${mirror:+"$mirror"}
install -m 644 "$1"/netsplit-*-linux-*.tar.gz "$1/SHA256SUMS" "$tests/main_job.sh" "$system/tmp"
chroot --userspec=nobody:nogroup "$system" /usr/bin/env -i HOME=/tmp PATH=/tmp/.local/bin:/usr/bin:/bin bash -ec '
  cd
  sha256sum --check --ignore-missing SHA256SUMS
  mkdir .local
  tar -xzf netsplit-*.tar.gz -C .local --strip-components=1
  bash main_job.sh
  echo "$(netsplit --version) works in Debian $(cat /etc/debian_version)"'
