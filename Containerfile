# SPDX-License-Identifier: Apache-2.0
# This image has the whole app, and shows it in a browser. compose.yaml and ./dev run build it for the computer's own
# architecture, amd64 or arm64. packaging/README.md describes it.
ARG BASE=debian:12
ARG MICROMAMBA=mambaorg/micromamba:2

FROM ${MICROMAMBA} AS micromamba

FROM ${BASE} AS base
ARG APT_MIRROR
COPY packaging/use_apt_mirror.sh /usr/local/sbin/
# A builder without BuildKit rejects --mount, so this one stops it before the downloads.
RUN --mount=type=tmpfs,target=/mnt bash /usr/local/sbin/use_apt_mirror.sh "$APT_MIRROR"

FROM base AS tools
ENV LANG=C.UTF-8 RAFTARIUM_BUILD_CONTAINER=1
WORKDIR /src
ARG CONDA_MIRROR
COPY --from=micromamba /bin/micromamba /usr/local/bin/
COPY packaging/install_toolchain.sh packaging/
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends ca-certificates \
 && bash packaging/install_toolchain.sh "$CONDA_MIRROR"
COPY dev ./
COPY packaging/debian-packages.txt packaging/
COPY packaging/dependencies packaging/dependencies
RUN ./dev need build run package

# Outside Linux, ./dev test and the other commands run here, with the checkout mounted at /src.
FROM tools AS development
RUN ./dev need test lint browser \
 && git config --system safe.directory /src

FROM tools AS build
COPY . .
ARG CCACHE_DIR=/var/cache/ccache
ARG RAFTARIUM_JOBS
RUN --mount=type=cache,target=/var/cache/ccache ./dev package deb --quick

# To use packages that are already built, pass --build-context packages=FOLDER.
FROM scratch AS packages
COPY --from=build /src/build/packages/ /

FROM base AS app
# noVNC is only unpacked, because its package depends on a server, Node.js and NumPy, which are not used here.
RUN --mount=type=bind,from=packages,target=/packages \
    apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
      /packages/raftarium_*_"$(dpkg --print-architecture)".deb \
      tigervnc-standalone-server xsettingsd etcd-client etcd-server ca-certificates tzdata \
 && cd /tmp && apt-get download -qq novnc && dpkg -x novnc_*.deb / \
 && apt-get clean && rm -r novnc_*.deb /var/lib/apt/lists/* \
 && useradd --uid 1000 --create-home --shell /bin/bash student \
 && install -d -o student -g student /home/student/Raftarium
USER 1000:1000
ENV HOME=/home/student LANG=C.UTF-8 RAFTARIUM_CONTAINER=1
WORKDIR /home/student/Raftarium
EXPOSE 6080
# A published port does not reach the container's loopback address. Publish it on the host's loopback only.
ENTRYPOINT ["raftarium", "--browser", "--listen", "0.0.0.0", "--port", "6080"]
CMD []
