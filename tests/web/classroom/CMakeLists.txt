raftarium_tests(classroom LABEL unit SOURCES test_qr_code.cpp test_class_server.cpp test_stage_feed.cpp
  DEPS raftarium_classroom raftarium_synthetic raftarium_test_ports ZLIB::ZLIB)
