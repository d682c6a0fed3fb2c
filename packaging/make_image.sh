#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the node's image for `docker load`, without a container engine:
#   make_image.sh BUILD WORK VERSION OUTPUT.tar.gz
# The layout matches etcd's image: no shell, etcd and etcdctl in /usr/local/bin, and etcd as the command rather than the entry point.
# A "docker run" command for etcd therefore needs only a different image name.
set -euo pipefail
build=$1 work=$2 version=$3 output=$4
here=$(dirname "$(readlink -f "$0")")
files=$work/files
mkdir -p "$files"/{usr/local/bin,etc/ssl/certs,tmp,var/lib/etcd}
chmod 1777 "$files/tmp"

DESTDIR=$work/installed cmake --install "$build" --prefix /usr --strip >/dev/null
cp "$work"/installed/usr/bin/raftarium{-node,ctl} "$files/usr/local/bin/"
ln -s raftarium-node "$files/usr/local/bin/etcd"
for name in etcdctl etcdutl; do ln -s raftariumctl "$files/usr/local/bin/$name"; done
mkdir -p "$files/usr/share/doc"
cp -r "$work/installed/usr/share/doc/raftarium" "$files/usr/share/doc/"

# All libraries, the C library too, where the loader looks for them.
originals=(/usr/sbin/update-ca-certificates)  # identifies the package behind the generated CA bundle
"$here/cxx_runtime.py" "$files/usr/local/bin/raftarium-node" "$files/usr/lib"
while read -r library; do
  [[ ! -e $files/usr/lib/${library##*/} ]] || continue
  originals+=("$(readlink -f "$library")")
  install -D -m 755 "${originals[-1]}" "$files$library"
done < <(for program in raftarium-node raftariumctl; do ldd "$files/usr/local/bin/$program"; done | grep -oE '/[^ ]+' | sort -u)
"$here/licenses.py" "$build" "$files/usr/share/doc/raftarium/licences" "${originals[@]}"
cp /etc/ssl/certs/ca-certificates.crt "$files/etc/ssl/certs/"
echo 'hosts: files dns' > "$files/etc/nsswitch.conf"
echo '127.0.0.1 localhost' > "$files/etc/hosts"  # engines put their own in its place
echo 'root:x:0:0:root:/root:/sbin/nologin' > "$files/etc/passwd"
echo 'root:x:0:' > "$files/etc/group"
"$here/check_contents.sh" image "$files"

layout=$work/layout
umoci init --layout "$layout"
umoci new --image "$layout:$version"
umoci insert --rootless --image "$layout:$version" "$files" /
umoci config --image "$layout:$version" --author "The Raftarium authors" --created "$(date -u -d "@$SOURCE_DATE_EPOCH" +%FT%TZ)" \
  --config.cmd /usr/local/bin/etcd --config.workingdir /var/lib/etcd --config.exposedports 2379/tcp --config.exposedports 2380/tcp \
  --config.env PATH=/usr/local/bin --architecture "$(dpkg --print-architecture)" --os linux
rm -f "${output%.gz}"
skopeo --insecure-policy copy --quiet "oci:$layout:$version" "docker-archive:${output%.gz}:raftarium-node:$version"
gzip -f "${output%.gz}"
