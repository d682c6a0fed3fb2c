raftarium_tests(rpc LABEL unit PRECOMPILED services SOURCES
  fake_call.cpp
  fake_node.cpp
  served_node.cpp
  test_admin_api.cpp
  test_auth_api.cpp
  test_calls.cpp
  test_client_api.cpp
  test_dialing.cpp
  test_edge_thread.cpp
  test_gateway.cpp
  test_grpc_framing.cpp
  test_header_block.cpp
  test_http1.cpp
  test_http_endpoints.cpp
  test_http_routes.cpp
  test_json_messages.cpp
  test_leader_calls.cpp
  test_listening.cpp
  test_lock_api.cpp
  test_loop_thread.cpp
  test_method_table.cpp
  test_metrics.cpp
  test_own_urls.cpp
  test_peer_api.cpp
  test_range_stream.cpp
  test_reflection.cpp
  test_request_bodies.cpp
  test_request_headers.cpp
  test_response_encoding.cpp
  test_service_manager.cpp
  test_signed_tokens.cpp
  test_stream_frames.cpp
  test_tls_port.cpp
  test_turn_pause.cpp
  test_watch_api.cpp
  test_watch_items.cpp
  test_write_admission.cpp
  DEPS raftarium_rpc raftarium_proto_services raftarium_test_ports)
# Several sources have their own put() and get().
set_target_properties(test_rpc PROPERTIES UNITY_BUILD OFF)
