#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Installs a package into a fresh minimal Debian in a folder, and does there what people do first: an ordinary user makes a picture of
# five nodes with a leader, and runs a lesson. Then the package is removed. Needs root, mmdebstrap and the archive that apt uses.
#   try_deb.sh PACKAGE.deb [SUITE]
set -euo pipefail
package=$(readlink -f "$1")
fail() { echo "try_deb: $*" >&2; exit 1; }
[[ $EUID == 0 ]] || fail "only root can make a fresh system in a folder"
command -v mmdebstrap >/dev/null || fail "mmdebstrap is missing: apt-get install mmdebstrap"
# shellcheck source=/dev/null
. /etc/os-release
suite=${2:-$VERSION_CODENAME}
# shellcheck disable=SC2016
archive=$(apt-get indextargets --format '$(REPO_URI)' "Origin: ${ID^}" "Label: ${ID^}" | head -n 1)
[[ -n $archive ]] || fail "apt knows no archive of ${ID^}: apt-get update"

root=$(mktemp -d /var/tmp/raftarium-try-XXXXXX) log=$(mktemp)
# All mounts are made in namespaces that end with their command. Should one be left over, nothing behind it is deleted.
clean() {
  if grep -q " $root/" /proc/self/mountinfo; then
    grep " $root/" /proc/self/mountinfo | awk '{ print $5 }' | sort -r | xargs -r umount || fail "$root is still in use, and stays"
  fi
  rm -rf --one-file-system "$root" "$log"
}
trap clean EXIT
# A command in the fresh system: as [--user] COMMAND...
inside() {
  local user=()
  [[ $1 == --user ]] && { user=(--userspec=1000:1000); shift; }
  unshare --mount --pid --fork --kill-child --mount-proc="$root/proc" \
    chroot "${user[@]}" "$root" env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/home/student \
    XDG_RUNTIME_DIR=/home/student/run LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"
}

started=$SECONDS
step() { printf 'try_deb: %s (%d s)\n' "$*" $((SECONDS - started)); }
hooks=/usr/share/mmdebstrap/hooks/file-mirror-automount  # by which --include takes a file
unshare --mount mmdebstrap --variant=minbase --aptopt='APT::Install-Recommends "false"' --dpkgopt=force-unsafe-io \
  --include="$package" --hook-dir=$hooks "$suite" "$root" "$archive" >"$log" 2>&1 || { tail -n 20 "$log" >&2; fail "it cannot be installed"; }
chmod 755 "$root"
step "installed in a minimal $suite"

install -d -o 1000 -g 1000 "$root/home/student"
install -d -m 700 -o 1000 -g 1000 "$root/home/student/run"
inside --user raftarium --nodes 5 --at 8 --screenshot /home/student/five.png > "$root/home/student/state.json"
python3 - "$root/home/student" <<'CHECK'
import json, pathlib, struct, sys
home = pathlib.Path(sys.argv[1])
state = json.loads((home / "state.json").read_text())
assert state["leader"] and [node["process"] for node in state["nodes"]] == ["running"] * 5, state
picture = (home / "five.png").read_bytes()
assert picture.startswith(b"\x89PNG") and len(picture) > 20_000, len(picture)
width, height = struct.unpack(">II", picture[16:24])
print(f"try_deb: {state['leader']} leads five nodes, in a picture of {width} x {height} pixels")
CHECK
step "an ordinary user made a picture"
inside --user raftariumctl lesson run election > /dev/null
inside --user raftariumctl schedule play two-leaders > /dev/null
step "and ran a lesson and a schedule"
inside apt-get purge -y -qq -o Dpkg::Use-Pty=0 raftarium >/dev/null
[[ ! -e $root/opt/raftarium && ! -e $root/usr/bin/raftarium ]] || fail "the package left files when it was removed"
[[ -d $root/home/student/.local/share/raftarium/clusters ]] || fail "the clusters were removed with the package"
step "removed; the clusters stay"
