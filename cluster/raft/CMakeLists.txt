file(GLOB_RECURSE RAFTARIUM_RAFT_SOURCES CONFIGURE_DEPENDS *.cpp)
raftarium_layer(raft PRECOMPILED base DEPS raftarium_base)

# The core with seeded bugs (mutant.h), for the program that proves the checkers; it links this in place of
# raftarium_raft.
add_library(raftarium_raft_mutants OBJECT EXCLUDE_FROM_ALL ${RAFTARIUM_RAFT_SOURCES})
raftarium_unity(raftarium_raft_mutants)
target_compile_definitions(raftarium_raft_mutants PUBLIC RAFTARIUM_MUTANTS)
target_include_directories(raftarium_raft_mutants PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(raftarium_raft_mutants PUBLIC raftarium_base PRIVATE raftarium_warnings)
