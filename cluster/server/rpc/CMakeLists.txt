# Beast's WebSocket templates are slow to compile, so changes to other files should not recompile them.
set_source_files_properties(edge/websocket_codec.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
raftarium_layer(rpc PRECOMPILED messages DEPS raftarium_node raftarium_tls raftarium_proto external::nghttp2 Boost::headers
  prometheus-cpp::core OpenSSL::SSL absl::btree absl::flat_hash_map absl::strings absl::time)
