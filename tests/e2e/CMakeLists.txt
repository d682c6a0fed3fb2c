# Real processes, driven as a user would.
raftarium_tests(e2e LABEL e2e PRECOMPILED services TIMEOUT 900 SOURCES
  caption_checker.cpp caption_decision_rules.cpp caption_wait_rules.cpp
  clocked_cluster.cpp
  cluster_captions.cpp
  cluster_steps.cpp
  cluster_clock.cpp
  cluster_clock_random.cpp
  cluster_power_off.cpp
  cluster_connect.cpp
  cluster_copies.cpp
  cluster_ctl.cpp
  cluster_disks.cpp
  cluster_old_data.cpp
  cluster_faults.cpp
  cluster_feed.cpp
  cluster_given_logs.cpp
  cluster_hold.cpp
  cluster_join.cpp
  cluster_lights.cpp
  cluster_member_steps.cpp
  cluster_members.cpp
  cluster_mixed_faults.cpp
  cluster_recovery.cpp
  cluster_rewind.cpp
  cluster_rewind_members.cpp
  cluster_rewind_random.cpp
  cluster_situations.cpp
  cluster_storage_events.cpp
  cluster_store.cpp
  cluster_tls.cpp
  ctl_backups.cpp
  ctl_beside_etcdctl.cpp
  ctl_decode.cpp
  ctl_history.cpp
  recovery_rule.cpp
  ctl_postmortem.cpp
  damaged_recovery.cpp
  declared_gaps.cpp
  history_behind_relay.cpp
  inference_beside_reports.cpp
  inference_on_etcd.cpp
  mixed_cluster.cpp
  node_admin.cpp
  node_adoption.cpp
  node_api.cpp
  node_beside_35.cpp
  node_clients.cpp
  node_cluster.cpp
  node_corruption.cpp
  node_crashes.cpp
  node_ctl.cpp
  node_ctl_users.cpp
  node_defragment.cpp
  node_disk_faults.cpp
  node_door.cpp
  node_durability.cpp
  node_etcdctl.cpp
  node_flags.cpp
  node_frames.cpp
  node_gateway.cpp
  node_http.cpp
  node_load.cpp
  node_log_tools.cpp
  node_membership.cpp
  node_mix.cpp
  node_mixed.cpp
  node_mixed_random.cpp
  node_names.cpp
  node_replacement.cpp
  node_restore.cpp
  node_snapshot.cpp
  node_store.cpp
  node_survivor.cpp
  node_trial.cpp
  node_users.cpp
  node_watch.cpp
  observed_cluster.cpp
  peers.cpp
  random_requests.cpp
  replay_decisions.cpp
  DEPS raftarium_archive raftarium_control raftarium_inspect raftarium_keys raftarium_storage raftarium_proto_services raftarium_test_ports ZLIB::ZLIB)
add_dependencies(test_e2e raftarium-node raftariumctl)

# Its seeded bugs (cluster/server/raft/mutant.h) prove that the lights see them.
add_dependencies(test_e2e raftarium-node-mutant)
# RAFTARIUM_MIX_COUNT=100000 ./dev test -R node_mix takes longer than Qt Test gives a function.
set_tests_properties(test_node_mix test_node_mixed_random test_cluster_clock_random test_cluster_rewind_random test_cluster_captions test_cluster_steps test_cluster_given_logs test_cluster_power_off test_damaged_recovery test_replay_decisions test_recovery_rule PROPERTIES TIMEOUT 3600)
set_property(TEST test_node_mix test_node_mixed_random test_cluster_clock_random test_cluster_rewind_random test_cluster_captions test_cluster_steps test_cluster_given_logs test_cluster_power_off test_damaged_recovery APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=3600000)

raftarium_test(test_cluster_health COMMAND ${RAFTARIUM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/cluster_health.py USES raftarium-node raftariumctl
  PROPERTIES LABELS e2e TIMEOUT 900 ENVIRONMENT RAFTARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

foreach(name operator_input operator_mistakes idle_window)
  set(programs raftarium-node raftariumctl)
  if(name STREQUAL idle_window)
    set(programs raftarium)
  endif()
  if(RAFTARIUM_GUI OR NOT name STREQUAL idle_window)
    raftarium_test(test_${name} COMMAND ${RAFTARIUM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/operator/${name}.py USES ${programs}
      PROPERTIES LABELS e2e TIMEOUT 3600 ENVIRONMENT RAFTARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  endif()
endforeach()

# A sick disk under a node. A sanitizer's runtime wants to be the first library itself.
if(NOT RAFTARIUM_SANITIZE)
  add_library(disk_faults MODULE disk_faults.cpp)
  target_link_libraries(disk_faults PRIVATE raftarium_warnings ${CMAKE_DL_LIBS})
  set_target_properties(disk_faults PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  add_dependencies(test_e2e disk_faults)
  set_property(TEST test_node_disk_faults APPEND PROPERTY ENVIRONMENT "RAFTARIUM_DISK_FAULTS=$<TARGET_FILE:disk_faults>")
endif()

raftarium_test_on_new_etcd(test_cluster_connect test_e2e ClusterConnect)
raftarium_test_on_new_etcd(test_cluster_join test_e2e ClusterJoin)
raftarium_test_on_new_etcd(test_ctl_beside_etcdctl test_e2e TestCtlBesideEtcdctl theCourse)
raftarium_test_on_new_etcd(test_ctl_history test_e2e TestCtlHistory)
raftarium_test_on_new_etcd(test_ctl_postmortem test_e2e TestCtlPostMortem)
raftarium_test_on_new_etcd(test_recovery_rule test_e2e TestRecoveryRule)
raftarium_test_on_new_etcd(test_replay_decisions test_e2e TestReplayDecisions)
raftarium_test_on_new_etcd(test_damaged_recovery test_e2e TestDamagedRecovery)
raftarium_test_on_new_etcd(test_history_behind_relay test_e2e TestHistoryBehindRelay)
raftarium_test_on_new_etcd(test_inference_on_etcd test_e2e TestInferenceOnEtcd)
