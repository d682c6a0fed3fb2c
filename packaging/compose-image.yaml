# SPDX-License-Identifier: Apache-2.0
# compose.yaml extends ready-image if RAFTARIUM_IMAGE is set, and otherwise image. Neither contacts a registry once the
# image exists, and a ready image has no build section, so that even --build cannot replace it.
services:
  image:
    image: raftarium
    pull_policy: never
    build:
      context: ..
      dockerfile: Containerfile
      args:
        BASE: ${RAFTARIUM_BASE_IMAGE:-debian:12}
        APT_MIRROR: ${RAFTARIUM_APT_MIRROR:-}
        MICROMAMBA: ${RAFTARIUM_MICROMAMBA_IMAGE:-mambaorg/micromamba:2}
        CONDA_MIRROR: ${RAFTARIUM_CONDA_MIRROR:-}
        RAFTARIUM_JOBS: ${RAFTARIUM_JOBS:-}

  ready-image:
    image: ${RAFTARIUM_IMAGE:-raftarium}
    pull_policy: missing
