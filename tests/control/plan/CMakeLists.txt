# The write path (cluster/control/plan), on real etcd and on our node.
raftarium_tests(plan LABEL e2e SOURCES ../../bench/server_process.cpp ctl_keys.cpp cutting_relay.cpp plan_server.cpp
  test_plan_conflicts.cpp test_plan_limits.cpp test_restore_plan.cpp test_safe_defaults.cpp
  DEPS raftarium_control raftarium_keys raftarium_tls raftarium_test_ports)
add_dependencies(test_plan raftarium-node raftariumctl)
