#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the app's image without a container engine or a registry, on a fresh minimal Debian, and runs the browser tests
# against it. Requires root and access to apt's repository.
#   try_image.sh [FOLDER]
# FOLDER has the .deb to install. Without it, the image is built from the source, with this machine's compiler cache.
set -euo pipefail
fail() { echo "try_image: $*" >&2; exit 1; }
[[ $# == 0 || ($# == 1 && -d $1) ]] || fail "usage: try_image.sh [FOLDER]"
[[ $EUID == 0 ]] || fail "building an image in a chroot requires root; run this script with sudo"
packages=${1:+$(readlink -f "$1")}
cd "$(dirname "$(readlink -f "$0")")/.."
./dev need test browser package image
# shellcheck source=/dev/null
. packaging/dependencies/unpack.sh
archive=$(archive_of Debian)
[[ -n $archive ]] || fail "apt has no Debian repository; run apt-get update"

work=$(mktemp -d /var/tmp/raftarium-image-XXXXXX)
buildah=(buildah --root "$work/storage" --runroot "$work/run")
clean() {
  "${buildah[@]}" rm --all >/dev/null
  umount -q "$work/storage/overlay" || true
  rm -rf --one-file-system "$work"
}
trap clean EXIT
started=$SECONDS
step() { printf 'try_image: %s (%d s)\n' "$*" $((SECONDS - started)); }

# Like Debian's own image, the base has a policy-rc.d that starts no services.
# shellcheck disable=SC2016
unshare --mount mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io \
  --customize-hook='printf "#!/bin/sh\nexit 101\n" > "$1/usr/sbin/policy-rc.d"; chmod 755 "$1/usr/sbin/policy-rc.d"' \
  bookworm "$work/base.tar" "$archive"
base=$("${buildah[@]}" from scratch)
"${buildah[@]}" add --quiet "$base" "$work/base.tar" / >/dev/null
"${buildah[@]}" commit --quiet --rm "$base" localhost/base >/dev/null
step "created the base"

if [[ -n $packages ]]; then
  options=(--build-context "packages=$packages")
else
  micromamba=$("${buildah[@]}" from scratch)
  "${buildah[@]}" copy --quiet "$micromamba" "$(command -v micromamba || fail "micromamba is not on the PATH")" /bin/micromamba >/dev/null
  "${buildah[@]}" commit --quiet --rm "$micromamba" localhost/micromamba >/dev/null
  options=(--build-arg MICROMAMBA=localhost/micromamba --volume "$(ccache --get-config cache_dir):/mnt" --build-arg CCACHE_DIR=/mnt)
fi
"${buildah[@]}" build --isolation chroot --pull-never --build-arg BASE=localhost/base "${options[@]}" \
  --file Containerfile --tag localhost/raftarium .
container=$("${buildah[@]}" from --pull-never localhost/raftarium)
step "built the image"

run=("${buildah[@]}" run --isolation chroot)
[[ $("${run[@]}" "$container" id -u) != 0 ]] || fail "the image runs as root"
"${run[@]}" "$container" etcdctl version

# The tests call these wrappers as they would call the programs. Each test's HOME takes the place of the volume.
mkdir "$work/bin"
entrypoint=$("${buildah[@]}" inspect --format '{{range .OCIv1.Config.Entrypoint}}{{.}} {{end}}' "$container")
for command in "$entrypoint" raftariumctl; do
  cat > "$work/bin/${command%% *}" <<WRAPPER
#!/bin/sh
chown 1000:1000 "\$HOME" "\$HOME/Raftarium"
exec ${run[*]} --volume "\$HOME:/home/student" $container -- $command "\$@"
WRAPPER
done
chmod +x "$work"/bin/*
# The image listens on all addresses, so the tests get a network of their own.
CI=true RAFTARIUM_BIN=$work/bin unshare --net sh -ec 'ip link set lo up; /usr/bin/python3 -B tests/web/vnc/test_web.py -v TestGuard TestTab'
step "passed the browser tests"
