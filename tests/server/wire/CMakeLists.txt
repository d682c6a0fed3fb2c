raftarium_tests(wire LABEL unit SOURCES test_message_codec.cpp test_request_text.cpp test_requests.cpp test_secret_previews.cpp
  DEPS raftarium_wire)
