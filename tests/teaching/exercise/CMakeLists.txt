raftarium_tests(exercise LABEL e2e TIMEOUT 3600 EACH_FILE test_attempts RAFTARIUM_EXERCISE resources/exercises/*.yaml
  SOURCES test_attempts.cpp test_exercise_file.cpp test_exercise_identity.cpp test_forbidden_actions.cpp test_forbidden_tools.cpp
          test_grading_commands.cpp test_progress.cpp test_puzzle_file.cpp test_puzzle_game.cpp test_puzzles.cpp test_submissions.cpp
  DEPS raftarium_exercise ZLIB::ZLIB)
add_dependencies(test_exercise raftarium-node raftarium-node-mutant raftariumctl)
set_tests_properties(test_exercise_file test_exercise_identity test_forbidden_actions test_puzzle_file test_submissions PROPERTIES LABELS unit)
add_dependencies(unit_tests test_exercise)
