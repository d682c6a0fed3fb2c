raftarium_layer(node PRECOMPILED messages COLD "config/(client|config|flag|ignored|initial|parse|.*_flags)"
  DEPS raftarium_clock raftarium_storage raftarium_telemetry raftarium_tls spdlog::spdlog nlohmann_json::nlohmann_json OpenSSL::Crypto absl::flat_hash_map absl::strings absl::time PRIVATE_DEPS raftarium_yaml)
