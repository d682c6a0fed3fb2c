raftarium_tests(exercise LABEL e2e TIMEOUT 3600 WAITS SOURCES test_attempts.cpp test_exercise_file.cpp test_handed_in.cpp DEPS raftarium_exercise)
add_dependencies(test_exercise raftarium-node raftariumctl)
set_tests_properties(test_exercise_file PROPERTIES LABELS unit)
set_property(TEST test_attempts APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=3500000)
