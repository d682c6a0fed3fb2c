raftarium_tests(tools LABEL unit SOURCES test_ctl_format.cpp test_ctl_text.cpp test_ctl_txn.cpp test_ctl_users.cpp test_ctl_words.cpp test_manual.cpp
  test_ctl_cluster_choice.cpp test_file_kinds.cpp DEPS raftarium_ctl)
add_dependencies(test_tools raftariumctl raftarium-node)
