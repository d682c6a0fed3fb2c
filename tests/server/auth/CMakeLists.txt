raftarium_tests(auth LABEL unit SOURCES test_key_spans.cpp test_password.cpp test_request_access.cpp test_user_store.cpp
  DEPS raftarium_auth)
