#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Makes conda-forge's GCC 16, CMake 4.4 and Node.js 26 the defaults of a Debian 12 system, where they build with Debian's libraries.
# The container and the workflows run this, because the packages must be built on Debian 12. It needs root and micromamba.
# Usage: install_toolchain.sh [CHANNEL]    (conda-forge, or the URL of a mirror of it)
set -euo pipefail
fail() { echo "install_toolchain: $*" >&2; exit 1; }
[[ $# -le 1 && ${1:-} != -* ]] || { sed -n '3,5s/^# //p' "$0" >&2; exit 2; }
((EUID == 0)) || fail "installing in /opt and /usr/local requires root; run this script with sudo"
command -v micromamba >/dev/null || fail "cannot find micromamba; install it (https://conda-forge.org/download/), and put it on the PATH"
channel=${1:-conda-forge} root=/opt/raftarium-toolchain machine=$(uname -m)

# Each tool gets its own folder, because GCC and CMake would search the others' libraries.
create() { micromamba create --quiet --yes --root-prefix "$root/cache" --prefix "$root/$1" --override-channels --channel "$channel" "$2"; }
rm -rf "$root"
create gcc "gxx_impl_linux-${machine/x86_64/64}=16"
create cmake cmake=4.4
create node nodejs=26
rm -rf "$root/cache"

ln -sf "$root"/cmake/bin/{cmake,cpack,ctest} "$root"/node/bin/{node,npm,npx} /usr/local/bin
for name in cc gcc c++ g++; do
  rm -f "/usr/local/bin/$name"
  printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$root/gcc/bin/$machine-conda-linux-gnu-$name" > "/usr/local/bin/$name"
  chmod 755 "/usr/local/bin/$name"
done

# The programs that this GCC builds need its runtime libraries. Its other libraries must not replace Debian's.
mkdir "$root/runtime"
cp -P "$root"/gcc/lib/lib{stdc++,gcc_s,asan,tsan,ubsan}.so.* "$root/runtime"
echo "$root/runtime" > /etc/ld.so.conf.d/00-raftarium-toolchain.conf
ldconfig
echo "Installed GCC, CMake and Node.js in $root, with their commands in /usr/local/bin."
