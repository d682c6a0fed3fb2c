raftarium_tests(client LABEL unit PRECOMPILED services SOURCES test_admin_client.cpp test_changes.cpp test_client_on_etcd.cpp test_credentials.cpp test_etcd_client.cpp test_histogram.cpp test_read_only.cpp test_session.cpp
  DEPS raftarium_client raftarium_tls raftarium_load raftarium_test_ports)
