# SPDX-License-Identifier: Apache-2.0
# Builds and tries the archive and the .deb for a version tag, and publishes them with their checksums as a release.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: write

jobs:
  packages:
    runs-on: ubuntu-24.04
    container:
      image: debian:12 # the oldest supported system, so the packages run on the others too
      options: --privileged --init # try_deb.sh creates mount namespaces
    timeout-minutes: 90
    steps:
      - name: Install git and the GitHub CLI
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates gh git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag matches the version in CMakeLists.txt
        run: grep -F "project(Raftarium VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - run: ./dev package archive deb --require-schemas
      - run: packaging/try_deb.sh --archive build/packages/raftarium-*.tar.xz build/packages/raftarium_*.deb
      # An immutable release accepts no upload once it is published, so one command does both.
      - name: Publish the packages and their checksums
        working-directory: build/packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- *.tar.xz *.deb > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." ./*.tar.xz ./*.deb SHA256SUMS
