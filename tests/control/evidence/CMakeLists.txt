raftarium_tests(evidence LABEL unit SOURCES
  test_inferred_elections.cpp
  test_inferred_log.cpp
  test_inferred_store.cpp
  test_wal_follower.cpp
  DEPS raftarium_evidence)
