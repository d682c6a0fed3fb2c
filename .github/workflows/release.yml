# SPDX-License-Identifier: Apache-2.0
# Builds the archive and the .deb for a version tag, and attaches them with their checksums to the release.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: write

jobs:
  packages:
    runs-on: ubuntu-24.04
    container: debian:12 # the oldest supported system, so the packages run on the others too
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
      - run: ./dev package archive deb
      - name: Attach the packages and their checksums
        working-directory: build/packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- *.tar.xz *.deb > SHA256SUMS
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" --clobber ./*.tar.xz ./*.deb SHA256SUMS
