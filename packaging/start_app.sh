#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# In the archive and the .deb, this script is bin/raftarium. It starts the app with the system's C++ runtime if that is recent enough,
# and otherwise with the bundled one. The system's OpenGL drivers share the app's runtime, and fail to load if it is older than theirs.
bin=$(dirname "$(readlink -f "$0")")
app=$bin/raftarium-app
# With these variables, the loader lists what is missing instead of running the program.
case $(LD_TRACE_LOADED_OBJECTS=1 LD_BIND_NOW=1 LD_WARN=1 "$app" 2>&1) in
  *"not found"* | *"undefined symbol"*) export LD_LIBRARY_PATH=$bin/../lib/gcc${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH} ;;
esac
exec -a "$0" "$app" "$@"
