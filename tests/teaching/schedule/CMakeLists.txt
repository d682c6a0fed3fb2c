raftarium_tests(schedule LABEL unit SOURCES test_schedule_file.cpp DEPS raftarium_schedule)
