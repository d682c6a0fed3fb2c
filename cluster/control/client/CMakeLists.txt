raftarium_layer(client PRECOMPILED services DEPS raftarium_clock raftarium_observe raftarium_proto_services raftarium_tls Threads::Threads
  PRIVATE_DEPS OpenSSL::SSL $<TARGET_NAME_IF_EXISTS:absl::log_globals>)
