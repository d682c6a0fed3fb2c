raftarium_tests(storage LABEL unit SOURCES test_formats.cpp test_lmdb_backend.cpp test_lmdb_upkeep.cpp test_snapshot_database.cpp test_snapshot_files.cpp
  test_lmdb_page_sizes.cpp test_wal.cpp test_wal_damage.cpp test_wal_format.cpp test_wal_hole.cpp test_wal_unpadded.cpp DEPS raftarium_storage raftarium_test_ports)
