# SPDX-License-Identifier: Apache-2.0
# Configuration of `cpack -G DEB`: the files in ROOT as one package. package.sh sets the variables of the environment.
set(CPACK_GENERATOR DEB)
set(CPACK_INSTALLED_DIRECTORIES "$ENV{ROOT};/")
set(CPACK_PACKAGING_INSTALL_PREFIX "/")
set(CPACK_SET_DESTDIR ON)
set(CPACK_PACKAGE_NAME raftarium)
set(CPACK_PACKAGE_VERSION $ENV{VERSION})
set(CPACK_PACKAGE_VENDOR "The Raftarium authors")
set(CPACK_PACKAGE_CONTACT "The Raftarium authors")
set(CPACK_PACKAGE_DIRECTORY $ENV{OUTPUT})
set(CPACK_PACKAGE_FILE_NAME raftarium_$ENV{VERSION}_$ENV{ARCHITECTURE})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "watch a real Raft cluster in action")
set(CPACK_PACKAGE_DESCRIPTION "Raftarium starts real node processes, each a complete etcd-compatible distributed
key-value store, and animates what they do. The package also includes the
raftariumctl command-line tool and raftarium-node, which accepts etcd's flags.")
set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE $ENV{ARCHITECTURE})
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_COMPRESSION_TYPE $ENV{COMPRESSION})
# The same names on all releases; the folder has whatever differs. make_folder.py tells which libraries are left to the system.
string(CONCAT CPACK_DEBIAN_PACKAGE_DEPENDS
  "libc6 (>= 2.35), libcrypt1, libzstd1, zlib1g, libexpat1, libfontconfig1, libfreetype6, libegl1, "
  "libgl1, libglx0, libx11-6, libx11-xcb1, libxcb1, libxcb-glx0, libxcb-randr0, libxcb-shm0, libxcb-sync1, libxcb-xfixes0, libsm6, "
  "libice6, libuuid1, libwayland-client0, xkb-data, passwd")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libgl1-mesa-dri, ca-certificates, tigervnc-standalone-server, novnc, xsettingsd")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "ffmpeg, etcd-client")
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA
  "${CMAKE_CURRENT_LIST_DIR}/postinst;${CMAKE_CURRENT_LIST_DIR}/prerm;${CMAKE_CURRENT_LIST_DIR}/postrm;$ENV{OUTPUT}/conffiles")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
