#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# ./dev sources these functions, which unpack optional packages into build/. This needs no root, and unlike installing etcd-server,
# it starts no service.

apt_options=(-o APT::Sandbox::User="$(id -un 2>/dev/null || true)" -o Acquire::Retries=1 -o Acquire::http::Timeout=15)

# Downloads packages from apt's sources, and replaces FOLDER with their files: unpack_packages FOLDER PACKAGE...
unpack_packages() {
  local folder=$1 work=$1.partial each status=0
  rm -rf "$work"
  mkdir -p "$work/files"
  (cd "$work" && timeout 300 apt-get "${apt_options[@]}" download -qq "${@:2}" >/dev/null) || status=1
  for each in "$work"/*.deb; do ((status)) || dpkg -x "$each" "$work/files" || status=1; done
  ((status)) || { rm -rf "$folder"; mv "$work/files" "$folder"; }
  rm -rf "$work"
  return "$status"
}

# Prints the address of a distribution's archive, or nothing if apt does not use it: archive_of Debian
# Before the first "apt-get update", only the address itself shows which distribution it serves.
# shellcheck disable=SC2016
archive_of() {
  {
    apt-get indextargets --format '$(REPO_URI)' "Origin: $1" "Label: $1"
    apt-get indextargets --no-release-info --format '$(REPO_URI) $(RELEASE) $(COMPONENT)' |
      awk -v name="${1,}" '$1 ~ "/" name "([.]list)?/?$" && $2 !~ /[-\/]/ && $3 == "main" { print $1 }'
  } 2>/dev/null | sed -n 1p
}

# A download that failed is repeated at most once a day, so that working offline does not wait for timeouts.
failed_today() { [[ -z ${CI:-} && -n $(find "$1/attempted" -mtime -1 2>/dev/null) ]]; }
record_failure() { mkdir -p "$1"; touch "$1/attempted"; }

# Unpacks packages of another Debian release: unpack_from_suite SUITE FOLDER PACKAGE...
unpack_from_suite() {
  local archive work status=0
  archive=$(archive_of Debian)
  [[ -n $archive ]] || return 1
  work=$(mktemp -d)
  mkdir -p "$work"/{lists/partial,archives/partial,parts}
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $archive $1 main" > "$work/sources.list"
  local apt_options=("${apt_options[@]}" -o Dir::Etc::SourceList="$work/sources.list" -o Dir::Etc::SourceParts="$work/parts"
    -o Dir::State::Lists="$work/lists" -o Dir::State::status=/dev/null -o Dir::Cache="$work" -o Acquire::Languages=none)
  { timeout 300 apt-get "${apt_options[@]}" update -qq && unpack_packages "${@:2}"; } || status=1
  rm -rf "$work"
  return "$status"
}

# Succeeds if a folder has this release of both etcd and etcdctl: has_etcd FOLDER RELEASE
has_etcd() {
  [[ $(env -i "$1/etcd" --version 2>/dev/null) == *"etcd Version: $2."* && $(env -i "$1/etcdctl" version 2>/dev/null) == *"version: $2."* ]]
}

# Prints the folder of an etcd release, after unpacking it if necessary: find_etcd RELEASE DEBIAN_SUITE_THAT_HAS_IT
find_etcd() {
  local unpacked=$PWD/build/etcd-$1 packages=(etcd-server etcd-client) program
  while read -r program; do
    if has_etcd "${program%/*}" "$1"; then
      echo "${program%/*}"
      return 0
    fi
  done < <(echo "$unpacked/usr/bin/etcd"; type -aP etcd)
  has_apt || return 1
  ! failed_today "$unpacked" || { say "Downloading etcd $1 failed earlier. To try again now, delete build/etcd-$1."; return 1; }
  { [[ $(apt_candidates etcd-server) == "etcd-server $1."* ]] && unpack_packages "$unpacked" "${packages[@]}" >&2; } ||
    unpack_from_suite "$2" "$unpacked" "${packages[@]}" >&2 || true
  has_etcd "$unpacked/usr/bin" "$1" || { record_failure "$unpacked"; return 1; }
  echo "$unpacked/usr/bin"
}

# Tests and benchmarks run real etcd 3.4 and 3.5. This exports their folders as RAFTARIUM_ETCD34 and RAFTARIUM_ETCD35.
need_etcd() {
  local each release variable folder
  for each in 3.4:bookworm 3.5:trixie; do
    release=${each%:*}
    variable=RAFTARIUM_ETCD${release/./}
    if [[ -n ${!variable:-} ]]; then
      folder=$(realpath -m -- "${!variable}")
      [[ -x $folder/etcd ]] || say "$variable names $folder, which has no etcd, so the tests that need etcd $release will be skipped."
    else
      folder=$(find_etcd "$release" "${each#*:}") ||
        say "Cannot get etcd $release, so its tests will be skipped. To run them, set $variable to a folder with its etcd and etcdctl."
    fi
    export "$variable=$folder"
  done
}

# The build embeds the Kubernetes schemas if it finds them (cluster/inspect/CMakeLists.txt). They are optional, so a failed
# download is not an error.
need_kubernetes_schemas() {
  local folder=build/kubernetes-schemas packages=(golang-k8s-api-dev golang-k8s-apimachinery-dev) root
  for root in "$folder" ""; do
    root+=/usr/share/gocode/src/k8s.io
    [[ -f $root/api/core/v1/generated.proto && -f $root/apimachinery/pkg/apis/meta/v1/generated.proto ]] && return 0
  done
  ! failed_today "$folder" || return 0
  if has_apt; then
    say "Downloading the Kubernetes schemas (${packages[*]})."
    if { unpack_from_suite trixie "$folder" "${packages[@]}" || unpack_packages "$folder" "${packages[@]}"; } 2>/dev/null; then return 0; fi
    say "Cannot download the schemas from apt's sources, so Kubernetes values will be decoded by field number. To try again now, delete $folder."
  else
    say "Kubernetes values will be decoded by field number, because only apt can download their schemas."
  fi
  record_failure "$folder"
}
