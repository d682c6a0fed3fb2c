# These tests play every schedule on real processes, without and with its rule.
raftarium_tests(laboratory LABEL e2e TIMEOUT 900 SOURCES test_plays.cpp test_schedule_player.cpp DEPS raftarium_lesson
  EACH_FILE test_plays RAFTARIUM_SCHEDULE resources/schedules/*.yaml)
add_dependencies(test_laboratory raftarium-node raftarium-node-mutant raftariumctl)
