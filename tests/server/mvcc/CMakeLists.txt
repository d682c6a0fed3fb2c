raftarium_tests(mvcc LABEL unit SOURCES gateway_json.cpp naive_model.cpp test_index_rebuild.cpp test_mvcc_conformance.cpp
  test_compaction.cpp test_mvcc_formats.cpp test_mvcc_leases.cpp test_mvcc_model.cpp test_mvcc_rules.cpp test_mvcc_store.cpp
  test_mvcc_watch.cpp test_request_check.cpp test_store_scanner.cpp test_store_survey.cpp test_stored_changes.cpp
  test_background_holds.cpp test_watch_hub.cpp DEPS raftarium_mvcc)
set_tests_properties(test_mvcc_conformance PROPERTIES LABELS conformance)
