raftarium_tests(clock LABEL unit SOURCES test_shared_clock.cpp DEPS raftarium_clock)
