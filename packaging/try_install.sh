#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Starts five nodes from the result of ./dev install, and checks that they elect a leader. The checkout is hidden meanwhile, so that
# nothing can be loaded from the build folder. Requires root.
#   try_install.sh PREFIX
set -euo pipefail
fail() { echo "try_install: $*" >&2; exit 1; }
[[ $# == 1 && $1 != -* ]] || fail "usage: try_install.sh PREFIX"
here=$(dirname "$(readlink -f "$0")")
checkout=$(dirname "$here")
prefix=$(readlink -m "$1")
[[ -x $prefix/bin/raftarium ]] || fail "$prefix/bin/raftarium is missing; run ./dev install --prefix $prefix"
[[ $prefix/ != "$checkout"/* ]] || fail "$prefix is inside the checkout; install to another folder"
[[ $EUID == 0 ]] || fail "hiding the checkout requires root; run this script with sudo"

home=$(mktemp -d)
trap 'rm -rf "$home"' EXIT
cd "$home"
# shellcheck disable=SC2016
unshare --mount --pid --fork --kill-child --mount-proc sh -ec 'mount -t tmpfs none "$0"; "$@"' "$checkout" \
  env -i PATH=/usr/bin:/bin HOME="$home" XDG_RUNTIME_DIR="$home" LANG=C.UTF-8 \
  "$prefix/bin/raftarium" --nodes 5 --at 8 --screenshot five.png > state.json
"$here/check_first_run.py" state.json five.png
