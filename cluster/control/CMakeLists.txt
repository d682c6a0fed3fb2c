raftarium_layer(control PRECOMPILED messages DEPS raftarium_client raftarium_os raftarium_tls nlohmann_json::nlohmann_json absl::strings absl::str_format absl::time OpenSSL::Crypto Threads::Threads
  PRIVATE_DEPS raftarium_archive)
