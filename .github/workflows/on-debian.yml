# SPDX-License-Identifier: Apache-2.0
# The other workflows call this one to run a script in a full clone on Debian 12.
name: Run on Debian

on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      minutes:
        type: number
        required: true

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # The package checks create mount namespaces, and the tests need an init process that reaps killed nodes.
      options: --privileged --init
    timeout-minutes: ${{ inputs.minutes }}
    steps:
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/check-new needs the history
          persist-credentials: false
      - name: Install micromamba
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: packaging/install_toolchain.sh
      - run: ${{ inputs.command }}
