# The two mains and the etcdctl-style command tree.
add_subdirectory(manual)
file(GLOB RAFTARIUM_CTL_SOURCES CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ctl/*.cpp)
list(REMOVE_ITEM RAFTARIUM_CTL_SOURCES ctl/ctl_main.cpp)
raftarium_layer(ctl SOURCES ${RAFTARIUM_CTL_SOURCES}
  DEPS raftarium_commit raftarium_control raftarium_course raftarium_exercise raftarium_laboratory raftarium_lesson raftarium_inspect raftarium_keys raftarium_page raftarium_load raftarium_manual raftarium_mvcc
    raftarium_node raftarium_proxy CLI11::CLI11 nlohmann_json::nlohmann_json)
target_precompile_headers(raftarium_ctl PRIVATE ${RAFTARIUM_COMMON_HEADERS} <CLI/CLI.hpp> <nlohmann/json.hpp>)

add_executable(raftariumctl ctl/ctl_main.cpp)
target_link_libraries(raftariumctl PRIVATE raftarium_ctl raftarium_warnings)
target_precompile_headers(raftariumctl REUSE_FROM raftarium_ctl)
install(TARGETS raftariumctl RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})

add_library(raftarium_node_program STATIC node_program.cpp)
target_link_libraries(raftarium_node_program PUBLIC raftarium_rpc PRIVATE raftarium_commit raftarium_warnings)
target_precompile_headers(raftarium_node_program REUSE_FROM raftarium_messages)
add_executable(raftarium-node node_main.cpp)
target_link_libraries(raftarium-node PRIVATE raftarium_node_program raftarium_warnings)

# The node without a rule, to show what breaks then. Only this program contains the seeded bugs (cluster/server/raft/mutant.h).
file(GLOB RAFTARIUM_MUTANT_SOURCES CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} mutant/*.cpp)
add_executable(raftarium-node-mutant ${RAFTARIUM_MUTANT_SOURCES})
raftarium_use_mutants(raftarium-node-mutant)
target_link_libraries(raftarium-node-mutant PRIVATE raftarium_node_program raftarium_schedule raftarium_warnings)
install(TARGETS raftarium-node raftarium-node-mutant RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
