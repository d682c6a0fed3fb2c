# SPDX-License-Identifier: Apache-2.0
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  weekly:
    strategy:
      fail-fast: false
      matrix:
        check:
          - asan
          - tsan
          - long
          - lint
          - arm64
          # The presets and compilers that no other job builds in full.
          - build release g++
          - build optimized g++
          - build optimized clang++-19
          - build dev g++
          - build dev clang++-19
          - build asan clang++-19
          - build tsan clang++-19
          - build fuzz
    uses: ./.github/workflows/on-debian.yml
    with:
      command: .ci/weekly ${{ matrix.check }}
      minutes: 360
