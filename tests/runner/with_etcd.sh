#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs a test with another etcd release in place of 3.4 and 3.5. Usage: with_etcd.sh VARIABLE COMMAND...
# VARIABLE names the folder with etcd, etcdctl and etcdutl. If it is not set, the exit status tells CTest to skip the test.
set -euo pipefail
folder=${!1:-}
[[ -n $folder ]] || { echo "$1 is not set"; exit 77; }
for program in etcd etcdctl etcdutl; do
  [[ -x $folder/$program ]] || { echo "$1: $folder/$program is not an executable file; use an absolute path" >&2; exit 1; }
done
PATH=$folder:$PATH RAFTARIUM_ETCD_OVERRIDE=$folder exec "${@:2}"
