# SPDX-License-Identifier: Apache-2.0
# The node: the pure state machines, their files, the Raft loop and the network layer.
add_subdirectory(raft)
add_subdirectory(mvcc)
add_subdirectory(auth)
add_subdirectory(wire)
add_subdirectory(storage)
add_subdirectory(node)
add_subdirectory(rpc)
