# SPDX-License-Identifier: Apache-2.0
# Builds and tries the archive, the .deb and the app's image for a version tag, on amd64 and arm64, and publishes them.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  packages:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container:
      image: debian:12 # the oldest supported system, so the packages run on the others too
      options: --privileged --init # try_deb.sh and try_image.sh create namespaces
      volumes: ["/var/tmp"] # buildah cannot keep its layers on the container's own overlay file system
    timeout-minutes: 90
    steps:
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag matches the version in CMakeLists.txt
        run: grep -F "project(Raftarium VERSION ${GITHUB_REF_NAME#v} " CMakeLists.txt
      - name: Install micromamba
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: packaging/install_toolchain.sh
      - run: ./dev package archive deb --require-schemas
      - run: packaging/try_deb.sh --archive build/packages/raftarium-*.tar.xz build/packages/raftarium_*.deb
      - run: packaging/try_image.sh build/packages
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.runner }}
          path: build/packages/raftarium*

  publish:
    needs: packages
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    timeout-minutes: 60
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          path: build/packages
          merge-multiple: true
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - name: Publish the app's image, made from the packages that were tried
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker buildx build --file Containerfile --build-context packages=build/packages --platform linux/amd64,linux/arm64 \
            --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:latest" --push .
      # An immutable release accepts no upload once it is published, so one command does both.
      - name: Publish the packages and their checksums
        working-directory: build/packages
        run: |
          sha256sum -- *.tar.xz *.deb > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md." ./*.tar.xz ./*.deb SHA256SUMS
