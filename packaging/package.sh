#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the packages from a build directory in which the target `programs` is built:
#   package.sh BUILD OUTPUT [--quick] [--require-schemas] [archive] [deb] [image]      (default: all three)
# --quick compresses less and includes the whole Chinese font. Use it for testing.
# --require-schemas fails if the programs were built without the optional Kubernetes schemas. Use it for releases.
# With --check-arguments in place of BUILD and OUTPUT, it only checks the other arguments.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
if [[ ${1:-} == --check-arguments ]]; then
  build=''
  shift
else
  [[ $# -ge 2 && -f $1/CMakeCache.txt ]] || { echo "package: name a build directory and an output folder, or run ./dev package" >&2; exit 2; }
  build=$(readlink -f "$1") output=$2
  shift 2
fi
quick='' require_schemas='' kinds=()
for word in "$@"; do
  case $word in
    --quick) quick=$word ;;
    --require-schemas) require_schemas=yes ;;
    archive | deb | image) kinds+=("$word") ;;
    *) echo "package: unknown argument \"$word\"; choose from archive, deb, image, --quick and --require-schemas" >&2; exit 2 ;;
  esac
done
[[ -n $build ]] || exit 0
((${#kinds[@]})) || kinds=(archive deb image)
# The programs are searched, because the build continues if the schemas can't be downloaded or compiled.
for program in ${require_schemas:+raftarium raftariumctl}; do
  grep -qaF k8s.io/api/core/v1/generated.proto "$build/bin/$program" || {
    echo "package: $program was built without the Kubernetes schemas; delete build/kubernetes-schemas to download them again" >&2
    exit 1
  }
done
mkdir -p "$output"
output=$(readlink -f "$output")

version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$build/CMakeCache.txt")
architecture=$(dpkg --print-architecture)
name=raftarium-$version-linux-$(uname -m)
# All files have the time of the commit, so that the same source gives the same archive.
time=$(git -C "$here" log -1 --format=%ct 2>/dev/null || date +%s)
export SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$time}
work=$(mktemp -d "$output/.work-XXXXXX")
trap 'rm -rf "$work"' EXIT

made() { printf '%s: %s\n' "$1" "$(du -h --apparent-size "$1" | cut -f1)"; }

make_archive() {
  cat > "$folder/README.txt" <<TEXT
Raftarium $version: watch a real Raft cluster in action.

  bin/raftarium                       opens a window with five nodes
  bin/raftarium --lesson why-agree    starts the first lesson
  bin/raftariumctl --help             lists the command-line tools

The app needs the graphics libraries of a desktop system; on a minimal Debian, install libegl1, libopengl0 and libfontconfig1.
No installation is needed, and you can move this folder anywhere. Add bin to your PATH to also get the manual pages (man raftarium).
Clusters are stored in ~/.local/share/raftarium. To uninstall Raftarium, delete that folder and this one.

Raftarium is licensed under the Apache License 2.0 (share/doc/raftarium/LICENSE).
It uses Qt under the GNU Lesser General Public License, version 3 (LGPL). You may replace Qt's files in lib, plugins and qml
with a compatible build. The licenses of Qt and the other bundled software are in share/doc/raftarium/licences, and
SOURCES.txt there says where to download their source code.
TEXT
  "$here/check_contents.sh" archive "$folder"
  local compressor='xz -6 -T0' kind=xz
  [[ -z $quick ]] || compressor='gzip -1' kind=gz
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -I "$compressor" \
    -cf "$output/$name.tar.$kind" "$name"
  rm "$folder/README.txt"
  made "$output/$name.tar.$kind"
}

# The same folder in /opt, and in /usr what a system looks for there: links to the programs, desktop file, manual, completions.
make_deb() {
  local root=$work/root
  mkdir -p "$root/opt" "$root/etc/default" "$root/usr/bin" "$root/usr/lib/systemd/system"
  DESTDIR=$root cmake --install "$build" --prefix /usr --strip >/dev/null
  for program in "$root"/usr/bin/*; do ln -sf "/opt/raftarium/bin/${program##*/}" "$program"; done
  cp -a "$folder" "$root/opt/raftarium"
  find "$root/opt/raftarium/share" -mindepth 1 -maxdepth 1 ! -name raftarium -exec rm -r {} +
  cp -a "$folder/share/doc/raftarium/." "$root/usr/share/doc/raftarium/"
  {
    echo "Raftarium is licensed under the Apache License 2.0, below. It uses Qt under the GNU LGPL, version 3."
    echo "See licences/SOURCES.txt in this directory for the licenses and source code of bundled software."
    cat "$root/usr/share/doc/raftarium/LICENSE"
  } > "$root/usr/share/doc/raftarium/copyright"
  # Debian's zsh searches site-functions only under /usr/local.
  mv "$root/usr/share/zsh/site-functions" "$root/usr/share/zsh/vendor-completions"
  gzip -9n "$root"/usr/share/man/man1/*
  install -m 644 "$here/deb/raftarium-node.service" "$root/usr/lib/systemd/system/"
  install -m 644 "$here/deb/raftarium-node.default" "$root/etc/default/raftarium-node"
  echo /etc/default/raftarium-node > "$work/conffiles"
  "$here/check_contents.sh" deb "$root"
  chmod -R go+rX,go-w "$root"
  (cd "$work" && ROOT=$root OUTPUT=$work VERSION=$version ARCHITECTURE=$architecture COMPRESSION=$([[ $quick ]] && echo gzip || echo xz) \
    cpack -G DEB --config "$here/deb/cpack.cmake" >"$work/cpack.log") || { cat "$work/cpack.log" >&2; exit 1; }
  mv "$work/raftarium_${version}_$architecture.deb" "$output/"
  made "$output/raftarium_${version}_$architecture.deb"
}

if [[ " ${kinds[*]} " == *" archive "* || " ${kinds[*]} " == *" deb "* ]]; then
  folder=$work/$name
  "$here/make_folder.py" "$build" "$folder" ${quick:+"$quick"}
  for kind in "${kinds[@]}"; do [[ $kind == image ]] || "make_$kind"; done
fi
if [[ " ${kinds[*]} " == *" image "* ]]; then
  "$here/make_image.sh" "$build" "$work/image" "$version" "$output/raftarium-node-$version-image.tar.gz"
  made "$output/raftarium-node-$version-image.tar.gz"
fi
