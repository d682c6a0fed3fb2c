raftarium_tests(telemetry LABEL unit SOURCES test_codec.cpp test_old_summaries.cpp test_sampling.cpp DEPS raftarium_telemetry)
