raftarium_tests(tls LABEL unit SOURCES tls_pair.cpp test_certificates.cpp test_go_names.cpp test_tls_clients.cpp test_tls_files.cpp
  test_tls_handshake.cpp test_tls_members.cpp DEPS raftarium_tls OpenSSL::SSL)
