#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Installs the package into a fresh minimal Debian chroot and tests it as an ordinary user: takes a screenshot of five nodes with a
# leader and runs a lesson. Then tests an upgrade and removal. Requires root, mmdebstrap and access to apt's repository.
#   try_deb.sh [--archive ARCHIVE] PACKAGE.deb [SUITE]
# The archive is tried last, when only the system libraries that the package depended on are left.
set -euo pipefail
fail() { echo "try_deb: $*" >&2; exit 1; }
portable=''
if [[ ${1:-} == --archive ]] && (($# > 1)); then
  [[ -f $2 ]] || fail "cannot find the archive $2; run ./dev package archive"
  portable=$(readlink -f "$2")
  shift 2
fi
[[ $# == [12] && $1 != -* ]] || fail "usage: try_deb.sh [--archive ARCHIVE] PACKAGE.deb [SUITE]"
[[ -f $1 ]] || fail "cannot find the package $1; run ./dev package deb"
package=$(readlink -f "$1")
[[ $EUID == 0 ]] || fail "creating a chroot requires root; run this script with sudo"
command -v mmdebstrap >/dev/null || fail "mmdebstrap is missing; run apt-get install mmdebstrap"
# shellcheck source=/dev/null
. /etc/os-release
suite=${2:-$VERSION_CODENAME}
# shellcheck source=/dev/null
. "$(dirname "$(readlink -f "$0")")/dependencies/unpack.sh"
archive=$(archive_of "${ID^}")
[[ -n $archive ]] || fail "apt has no ${ID^} repository; run apt-get update"

root=$(mktemp -d /var/tmp/raftarium-try-XXXXXX) log=$(mktemp)
# All mounts are made in namespaces that end with their command. Should one be left over, nothing behind it is deleted.
clean() {
  if grep -q " $root/" /proc/self/mountinfo; then
    grep " $root/" /proc/self/mountinfo | awk '{ print $5 }' | sort -r | xargs -r umount || fail "cannot remove $root because it is still in use"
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
  --include="$package" --hook-dir=$hooks "$suite" "$root" "$archive" >"$log" 2>&1 || { tail -n 20 "$log" >&2; fail "cannot install $package; see the log above"; }
chmod 755 "$root"
step "installed on a minimal $suite system"

install -d -o 1000 -g 1000 "$root/home/student"
install -d -m 700 -o 1000 -g 1000 "$root/home/student/run"
# first_run PROGRAM
first_run() {
  rm -f "$root/home/student/five.png"
  inside --user "$1" --nodes 5 --at 8 --screenshot /home/student/five.png > "$root/home/student/state.json"
  "$(dirname "$0")/check_first_run.py" "$root/home/student/state.json" "$root/home/student/five.png"
}
first_run raftarium
step "took a screenshot as an ordinary user"
inside --user raftariumctl lesson run election > /dev/null
inside --user raftariumctl schedule play two-leaders > /dev/null
step "ran a lesson and a schedule"

install -m 644 "$(dirname "$0")/../tests/teaching/exercise/recordings/split-vote.raftrace" "$root/home/student/vote.raftrace"
inside --user raftariumctl trace page /home/student/vote.raftrace -o - >"$log"
grep -q '<figure class="wide"><svg' "$log" || fail "the exported page has no pictures"
step "exported a page with pictures, without a display"

inside --user env QT_IM_MODULE=fcitx QT_DEBUG_PLUGINS=1 raftarium --version >"$log" 2>&1
grep -q 'fcitx5platforminputcontextplugin.*loaded library' "$log" || fail "the app doesn't load the Fcitx input method plugin"
for command in "raftariumctl cluster start" "raftarium --screenshot /home/student/none.png"; do
  # shellcheck disable=SC2086
  if inside --user env -u HOME timeout 60 $command >"$log" 2>&1 || ! grep -q 'set HOME' "$log"; then
    fail "without HOME, $command doesn't say what to set: $(cat "$log")"
  fi
done
step "loaded the Fcitx plugin and reported a missing HOME"

# This systemctl fails where the real one would wait for a node that has no quorum.
mkdir -p "$root/run/systemd/system" "$root/mock"
printf '#!/bin/sh\ncase "$*" in *--no-block*) ;; *start*) exit 1 ;; esac\n' > "$root/mock/systemctl"
chmod 755 "$root/mock/systemctl"
inside env PATH=/mock:/usr/sbin:/usr/bin /var/lib/dpkg/info/raftarium.postinst configure || fail "postinst waits for the node to start"
rm -r "$root/run/systemd/system" "$root/mock"
step "checked that an upgrade doesn't wait for a quorum"

inside apt-get purge -y -qq -o Dpkg::Use-Pty=0 raftarium >/dev/null
[[ ! -e $root/opt/raftarium && ! -e $root/usr/bin/raftarium ]] || fail "files remain after the package was purged"
[[ -d $root/home/student/.local/share/raftarium/clusters ]] || fail "purging the package deleted the user's clusters"
step "purged the package; the clusters remain"

[[ -n $portable ]] || exit 0
rm -r "$root/home/student/.local"
mkdir "$root/home/student/My apps"
tar -xf "$portable" -C "$root/home/student/My apps" --strip-components=1
first_run "/home/student/My apps/bin/raftarium"
step "took a screenshot with the unpacked archive"
