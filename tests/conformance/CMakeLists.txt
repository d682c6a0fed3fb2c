# Replays transcripts through the core. RAFTARIUM_CONFORMANCE_DIR names the folder of the given ones (with raft/, quorum/
# and confchange/ in it); the project's own are in tests/server/raft/testdata.
add_library(raftarium_transcripts STATIC cluster_driver.cpp conf_change_driver.cpp describe.cpp quorum_driver.cpp
  transcript.cpp)
target_include_directories(raftarium_transcripts PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(raftarium_transcripts PUBLIC raftarium_raft_or_mutants PRIVATE raftarium_test_flags raftarium_warnings)
raftarium_tests(conformance LABEL conformance SOURCES test_conformance.cpp DEPS raftarium_transcripts)
