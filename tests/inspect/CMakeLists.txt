raftarium_tests(inspect LABEL unit SOURCES test_database_dump.cpp test_etcd_wal.cpp test_wal_fields.cpp test_wal_files.cpp
  test_decoded_value.cpp test_kubernetes_value.cpp
  test_bbolt_page_sizes.cpp test_damaged_database.cpp
  test_offline_store.cpp test_postmortem.cpp test_salvage.cpp test_store_history.cpp
  test_log_model.cpp test_kubernetes_manifest.cpp test_wal_summary.cpp
  test_wal_explanations.cpp test_wal_search.cpp DEPS raftarium_inspect raftarium_test_ports nlohmann_json::nlohmann_json)
raftarium_test_on_new_etcd(test_database_dump test_inspect TestDatabaseDump)
raftarium_test_on_new_etcd(test_etcd_wal test_inspect TestEtcdWal)
