# SPDX-License-Identifier: Apache-2.0
# What a browser gets: exported pages, the live class and the app over VNC.
add_subdirectory(page)
add_subdirectory(classroom)
add_subdirectory(vnc)
