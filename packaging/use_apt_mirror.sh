#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Makes apt use a Debian mirror, in the first step of the Containerfile. An empty MIRROR changes nothing.
#   use_apt_mirror.sh MIRROR [ROOT]
# MIRROR is a host name, or the URL of its debian folder. Security updates come from debian-security next to that folder.
set -euo pipefail
mirror=${1%/} root=${2:-}
[[ -n $1 ]] || exit 0
[[ $mirror == *://* ]] || mirror=http://$mirror
[[ $mirror == *://*/* ]] || mirror+=/debian
if [[ ! $mirror =~ ^https?://[^/[:space:]]+/[^[:space:]]+$ ]]; then
  echo "RAFTARIUM_APT_MIRROR=$1: expected an address such as http://mirrors.example.edu/debian" >&2
  exit 1
fi
# Debian's image has no CA certificates. apt checks the packages' signatures over HTTP too.
[[ -s $root/etc/ssl/certs/ca-certificates.crt ]] || mirror=${mirror/#https:/http:}

suite=$(sed -n 's/^VERSION_CODENAME=//p' "$root/etc/os-release")
rm -f "$root/etc/apt/sources.list"
printf 'Types: deb\nURIs: %s\nSuites: %s\nComponents: main\nSigned-By: /usr/share/keyrings/debian-archive-keyring.gpg\n\n' \
  "$mirror" "$suite $suite-updates" "$mirror-security" "$suite-security" > "$root/etc/apt/sources.list.d/debian.sources"
echo "apt uses $mirror."
