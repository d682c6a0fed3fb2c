file(GLOB_RECURSE RAFTARIUM_RAFT_SOURCES CONFIGURE_DEPENDS *.cpp)
raftarium_layer(raft PRECOMPILED base DEPS raftarium_base)

# Libraries link this, so that a program gets only one core. Some linkers would take both if they were offered both.
add_library(raftarium_raft_or_mutants INTERFACE)
target_link_libraries(raftarium_raft_or_mutants INTERFACE $<$<NOT:$<BOOL:$<TARGET_PROPERTY:RAFTARIUM_MUTANTS>>>:raftarium_raft> raftarium_base)

# raftarium_use_mutants(PROGRAM) gives a program the core with seeded bugs (mutant.h) in place of raftarium_raft.
function(raftarium_use_mutants program)
  set_target_properties(${program} PROPERTIES RAFTARIUM_MUTANTS ON)
  target_link_libraries(${program} PRIVATE raftarium_raft_mutants)
endfunction()

add_library(raftarium_raft_mutants OBJECT EXCLUDE_FROM_ALL ${RAFTARIUM_RAFT_SOURCES})
target_compile_definitions(raftarium_raft_mutants PUBLIC RAFTARIUM_MUTANTS)
target_include_directories(raftarium_raft_mutants PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(raftarium_raft_mutants PUBLIC raftarium_base PRIVATE raftarium_warnings)
