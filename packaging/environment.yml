# SPDX-License-Identifier: Apache-2.0
# These packages build, run and test Raftarium on any Linux, without root. ./dev installs them if the system's are missing or too old.
# It reads this file without a YAML parser, so keep one package on each line, with no space before its version.
name: raftarium
channels:
  - conda-forge
  - nodefaults
dependencies:
  # Tools
  - binutils
  - ccache
  - cmake>=4.4
  - gxx=16
  - mold
  - ninja
  - pkg-config
  - python>=3.11
  # Libraries
  - benchmark
  - cli11
  - libabseil
  - libboost-devel
  - libgl-devel
  - libgrpc>=1.83
  - libiconv
  - libnghttp2
  - libprotobuf
  - libwebp
  - libxcrypt
  - libzip
  - lmdb
  - nlohmann_json
  - openssl
  - prometheus-cpp
  - qt6-main>=6.10
  - spdlog
  - utfcpp
  - yaml-cpp
  - zlib
  - zstd
  # Fonts for English, for code and for Chinese
  - font-inter
  - font-ttf-dejavu
  - font-ttf-noto-cjk
  # Tests
  - curl
  - dbus
  - etcd=3.4
  - git
  - grpcio
  - h2
  - nodejs>=26
  - protobuf
  - qrcode
  - xdotool
  - xorg-xvfb-server
  - zsh
