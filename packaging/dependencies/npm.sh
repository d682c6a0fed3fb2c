#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# ./dev sources this function, which installs the packages of package-lock.json in build/npm. No program of ours needs them.

need_npm_packages() {
  local folder=build/npm lock
  lock=$(sha256sum < package-lock.json)
  [[ $(cat "$folder/installed" 2>/dev/null) != "$lock" ]] || return 0
  command -v npm >/dev/null || { say "Cannot find npm, which comes with Node.js 26."; return 1; }
  ! failed_today "$folder" || { say "Downloading the npm packages failed earlier. To try again now, delete $folder."; return 1; }
  rm -rf "$folder"
  mkdir -p "$folder"
  cp package.json package-lock.json "$folder"
  timeout 300 npm ci --prefix "$folder" --ignore-scripts --no-audit --no-fund --prefer-offline >&2 || { record_failure "$folder"; return 1; }
  echo "$lock" > "$folder/installed"
}

need_typescript() { need_npm_packages || die "checking the scripts needs TypeScript from npm"; }
