# The model cluster: other areas' tests link it too.
add_library(raftarium_synthetic STATIC synthetic_cluster.cpp synthetic_evidence.cpp synthetic_storage.cpp)
raftarium_link_first(raftarium_synthetic)
target_precompile_headers(raftarium_synthetic REUSE_FROM raftarium_base)
target_include_directories(raftarium_synthetic PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(raftarium_synthetic PUBLIC raftarium_observe PRIVATE raftarium_warnings)

raftarium_tests(observe LABEL unit SOURCES random_telemetry.cpp test_causes.cpp test_checks.cpp test_decode.cpp test_feed.cpp test_history.cpp test_history_copy.cpp test_named_clients.cpp
  test_reduce.cpp
  test_shared_map.cpp test_storage_causes.cpp test_watch_model.cpp
  test_disk_model.cpp test_election_chance.cpp
  test_facets.cpp test_inferred_checks.cpp test_recorded_evidence.cpp
  test_redacted_fields.cpp test_register_search.cpp test_rule_book.cpp test_rule_captions.cpp test_store_events.cpp test_store_model.cpp
  test_timeline_view.cpp test_trace_file.cpp test_transfers.cpp test_without_values.cpp DEPS raftarium_observe raftarium_synthetic)
