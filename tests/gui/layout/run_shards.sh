#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Checks the layout of every lesson in both languages. The shards mostly wait for their nodes, so they run at once.
# Usage: run_shards.sh SHOW_LESSON
set -euo pipefail
logs=$(mktemp -d)
trap 'rm -rf "$logs"' EXIT
declare -A shards
for language in en zh_CN; do
  for shard in 1 2 3; do
    "$1" --language "$language" --shard "$shard/3" > "$logs/$language-$shard" 2>&1 &
    shards[$language-$shard]=$!
  done
done
status=0
for name in "${!shards[@]}"; do
  wait "${shards[$name]}" && continue
  status=1
  echo "Shard $name failed:"
  cat "$logs/$name"
done
exit "$status"
