#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Checks the files of a package before they are packed, so that an incomplete package is never built:
#   check_contents.sh archive|deb|image ROOT
set -euo pipefail
kind=$1 root=$2
fail() { echo "check_contents: $kind: $*" >&2; exit 1; }
require() { [[ -s $1 ]] || fail "${1#"$root"/} is missing"; }

# check_licenses DOCUMENTS LICENSE...
check_licenses() {
  local sources=$1/licences/SOURCES.txt name
  require "$1/LICENSE"
  require "$sources"
  require "$1/licences/libstdc++6.txt"
  for name in "${@:2}"; do require "$1/licences/$name"; done
  while read -r name; do
    require "$1/licences/$name.txt"
    grep -A1 -x ".*: ${name//./\\.}" "$sources" | grep -E '^  Source: +https://(snapshot\.debian\.org|launchpad\.net)/' >/dev/null ||
      fail "SOURCES.txt has no public source address for $name"
  done < <(sed -nE 's/^[a-z0-9][^ ]* [0-9][^ ]*: ([^ ]+)$/\1/p' "$sources")
}

# check_app FOLDER DOCUMENTS
check_app() {
  local method
  require "$1/lib/gcc/libstdc++.so.6"
  for method in fcitx5 ibus compose; do require "$1/plugins/platforminputcontexts/lib${method}platforminputcontextplugin.so"; done
  check_licenses "$2" LGPL-3 GPL-3
  grep -q 'Qt.*LGPL' "$2/licences/SOURCES.txt" || fail "SOURCES.txt doesn't say that Qt is used under the LGPL"
}

case $kind in
  archive)
    check_app "$root" "$root/share/doc/raftarium"
    grep -q 'Qt.*LGPL' "$root/README.txt" || fail "README.txt doesn't say that Qt is used under the LGPL" ;;
  deb)
    check_app "$root/opt/raftarium" "$root/usr/share/doc/raftarium"
    for program in raftarium raftarium-node raftariumctl; do require "$root/usr/share/zsh/vendor-completions/_$program"; done ;;
  image) check_licenses "$root/usr/share/doc/raftarium" libc6.txt ca-certificates.txt LGPL-2.1 GPL-3 Apache-2.0 ;;
  *) fail "unknown package type; choose archive, deb or image" ;;
esac
