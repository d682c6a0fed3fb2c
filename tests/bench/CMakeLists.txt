# ./dev bench. Not a test: it states ratios, it does not judge.
add_executable(benchmarks clock_cost.cpp compare.cpp given_logs_cost.cpp heartbeat_probe.cpp history_cost.cpp limits.cpp long_work.cpp loop_stalls.cpp noop_edge.cpp open_keys.cpp preview_cost.cpp puzzle_cost.cpp server_process.cpp service_rates.cpp subscriber_process.cpp telemetry_cost.cpp)
target_link_libraries(benchmarks PRIVATE raftarium_exercise raftarium_control raftarium_load raftarium_client raftarium_rpc raftarium_tls raftarium_test_ports external::lmdb CLI11::CLI11 raftarium_warnings)

find_package(benchmark QUIET)
if(benchmark_FOUND)
  add_executable(benchmark_parts parts.cpp edge_call.cpp)
  target_link_libraries(benchmark_parts PRIVATE raftarium_rpc raftarium_observe raftarium_synthetic benchmark::benchmark raftarium_warnings)
endif()

add_executable(watch_scale watch_scale.cpp server_process.cpp)
target_link_libraries(watch_scale PRIVATE raftarium_load raftarium_client raftarium_tls raftarium_test_ports CLI11::CLI11 raftarium_warnings)

if(RAFTARIUM_GUI)
  add_executable(benchmark_gui gui.cpp)
  target_link_libraries(benchmark_gui PRIVATE raftarium_gui_models raftarium_synthetic raftarium_warnings)
  target_compile_options(benchmark_gui PRIVATE -UQT_NO_EMIT)  # the app's headers emit
  add_executable(benchmark_class live_class.cpp)
  target_link_libraries(benchmark_class PRIVATE raftarium_commit raftarium_gui raftarium_test_ports raftarium_warnings)
  target_compile_options(benchmark_class PRIVATE -UQT_NO_EMIT)
  add_executable(benchmark_wal large_wal.cpp server_process.cpp)
  add_executable(benchmark_keys remote_keys.cpp server_process.cpp)
  add_executable(benchmark_modes mode_switches.cpp)
  target_link_libraries(benchmark_modes PRIVATE raftarium_test_layout Qt6::Test)
  foreach(benchmark benchmark_wal benchmark_keys benchmark_modes)
    target_link_libraries(${benchmark} PRIVATE raftarium_commit raftarium_gui raftarium_tls raftarium_test_ports raftarium_warnings)
    target_compile_options(${benchmark} PRIVATE -UQT_NO_EMIT)
  endforeach()
endif()

get_directory_property(benchmarks BUILDSYSTEM_TARGETS)
set_target_properties(${benchmarks} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
raftarium_not_for_tests(${benchmarks})
