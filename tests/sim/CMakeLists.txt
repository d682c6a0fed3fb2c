add_library(raftarium_sim STATIC clients.cpp cluster_checks.cpp faults.cpp history.cpp member.cpp network.cpp options.cpp
  sim_backend.cpp simulation.cpp trace_recorder.cpp)
raftarium_link_first(raftarium_sim)
target_precompile_headers(raftarium_sim REUSE_FROM raftarium_messages)
target_link_libraries(raftarium_sim PUBLIC raftarium_node raftarium_observe raftarium_test_support PRIVATE raftarium_warnings)
add_executable(simulate simulate_main.cpp)
target_link_libraries(simulate PRIVATE raftarium_sim CLI11::CLI11 raftarium_warnings)
set_target_properties(simulate PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
raftarium_unoptimized(simulate)
raftarium_test(simulate_seeds COMMAND simulate --seeds 40 --long-seeds 300 --seconds 60 --replay-with "./dev sim")
set_tests_properties(simulate_seeds PROPERTIES LABELS sim TIMEOUT 300)
# A seed that found a fault: a leader that removed itself fell silent before the one left knew.
raftarium_test(simulate_found COMMAND simulate --from 2479 --seeds 1 --replay-with "./dev sim")
# And one that found the check too strict: an acknowledgement of entries that a later leader replaced before they were written.
raftarium_test(simulate_replaced COMMAND simulate --from 2426 --seeds 1 --replay-with "./dev sim")
set_tests_properties(simulate_found simulate_replaced PROPERTIES LABELS sim TIMEOUT 300)
raftarium_tests(sim LABEL sim OPTIMISED SOURCES test_lights.cpp test_mutants.cpp test_one_election.cpp test_possible_logs.cpp test_power_loss.cpp test_rules.cpp test_sim.cpp test_sim_leases.cpp
  DEPS raftarium_control raftarium_sim)

# The proof of the checkers: every seeded bug of the core (cluster/server/raft/mutant.h) against transcripts and simulations.
add_executable(mutant_run mutant_run.cpp)
raftarium_use_mutants(mutant_run)
target_link_libraries(mutant_run PRIVATE raftarium_sim raftarium_core_simulation raftarium_raft_group raftarium_transcripts
  raftarium_warnings)
set_target_properties(mutant_run PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
set_tests_properties(test_mutants PROPERTIES TIMEOUT 1800)
set_property(TEST test_mutants APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1800000)
add_dependencies(test_sim mutant_run)
