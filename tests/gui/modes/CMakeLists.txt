raftarium_tests(modes LABEL gui PRECOMPILED gui TIMEOUT 900 MAIN ../main.cpp
  SOURCES test_command_order.cpp test_crashes.cpp test_wander.cpp test_window_modes.cpp wander_checks.cpp wanderer.cpp
  DEPS raftarium_test_layout raftarium_gui_app)
add_dependencies(test_modes raftarium raftarium-node raftarium-node-mutant raftariumctl)
