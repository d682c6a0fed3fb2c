# SPDX-License-Identifier: Apache-2.0
# The code that every other group may use.
add_subdirectory(base)
add_subdirectory(os)
add_subdirectory(clock)
add_subdirectory(archive)
add_subdirectory(yaml)
add_subdirectory(tls)
add_subdirectory(telemetry)
