#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs the tests that are already built, for ./dev test and ./dev check. Usage: run.sh PRESET CORES [arguments of ctest]
set -euo pipefail
cd "$(dirname "$0")/../.."
preset=$1 cores=$2
shift 2
build=build/$preset
times=$build/Testing/times.tsv
mkdir -p "$build/Testing"
rm -f "$times"

# Most tests run the etcd on the PATH, which must be 3.4 or 3.5. To hide any other, its folder is replaced by links to the rest of it.
links=$(mktemp -d "$PWD/$build/Testing/path-XXXXXX")
trap 'rm -rf "$links"' EXIT
for folder in "${RAFTARIUM_ETCD34:-}" "${RAFTARIUM_ETCD35:-}"; do
  [[ -x $folder/etcd ]] || continue
  ln -s "$folder"/etcd* "$links"
  PATH=$links:$PATH
  break
done
if [[ ! -x $links/etcd ]]; then
  IFS=: read -ra folders <<<"$PATH"
  for i in "${!folders[@]}"; do
    [[ -x ${folders[i]}/etcd || -x ${folders[i]}/etcdctl ]] || continue
    mkdir -p "$links/$i"
    find "$(realpath "${folders[i]}")" -mindepth 1 -maxdepth 1 ! -name 'etcd*' -exec ln -s -t "$links/$i" {} +
    folders[i]=$links/$i
  done
  PATH=$(IFS=:; echo "${folders[*]}")
fi

status=0
# Each core has six slots. entries.cmake says how many a test takes.
ctest --preset "$preset" -j $((6 * cores)) "$@" || status=$?
[[ -s $times ]] || exit "$status"

# CTest counts a class as passed even if Qt Test skipped some of its functions, so list them with their reasons.
skipped=$(sed -n 's/^SKIP *: /  /p' "$build/Testing/Temporary/LastTest.log")
[[ -z $skipped ]] || printf '\nSkipped test functions (%d):\n%s\n' "$(wc -l <<<"$skipped")" "$skipped"

LC_ALL=C sort -o "$times" "$times"
LC_ALL=C awk -v file="$times" '{ sum += $2 } END { printf "\nCPU time: %d s (each test is in %s)\n", sum, file }' "$times"
exit "$status"
