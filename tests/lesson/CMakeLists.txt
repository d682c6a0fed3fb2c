raftarium_tests(lesson LABEL unit SOURCES test_advice.cpp test_expression.cpp test_glossary.cpp test_lesson_file.cpp test_lesson_run.cpp
  test_command.cpp test_settle_detector.cpp test_step_failures.cpp
  test_lesson_tasks.cpp test_etcd_support.cpp test_guessing.cpp
  test_lesson_show.cpp DEPS raftarium_lesson)

# Every lesson to its end, on real processes.
raftarium_tests(lessons LABEL e2e TIMEOUT 1800 WAITS SOURCES test_lessons.cpp DEPS raftarium_lesson)
add_dependencies(test_lessons raftarium-node raftarium-node-mutant raftariumctl)
set_property(TEST test_lessons APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1700000)
