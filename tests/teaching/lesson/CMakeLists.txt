raftarium_tests(lesson LABEL unit SOURCES test_advice.cpp test_expression.cpp test_glossary.cpp test_lesson_file.cpp test_lesson_run.cpp
  test_command.cpp test_settle_detector.cpp test_step_failures.cpp
  test_lesson_tasks.cpp test_etcd_support.cpp test_guessing.cpp
  test_lesson_show.cpp test_student_turns.cpp test_saved_progress.cpp DEPS raftarium_lesson)

# These tests play lessons on real processes, without a window.
raftarium_tests(lessons LABEL e2e TIMEOUT 900 SOURCES test_headless_run.cpp test_lessons.cpp DEPS raftarium_lesson
  EACH_FILE test_lessons RAFTARIUM_LESSON resources/lessons/*.yaml)
add_dependencies(test_lessons raftarium-node raftarium-node-mutant raftariumctl)
target_compile_definitions(test_lessons PRIVATE RAFTARIUM_HAS_LAYOUT_TESTS=$<BOOL:${RAFTARIUM_GUI}>)
