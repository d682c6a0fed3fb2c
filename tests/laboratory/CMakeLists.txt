# These tests play every schedule on real processes, without and with its rule.
raftarium_tests(laboratory LABEL e2e TIMEOUT 900 WAITS SOURCES test_plays.cpp DEPS raftarium_laboratory)
add_dependencies(test_laboratory raftarium-node raftarium-node-mutant raftariumctl)
set_property(TEST test_plays APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=850000)
