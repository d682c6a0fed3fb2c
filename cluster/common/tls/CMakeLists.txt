raftarium_layer(tls PRECOMPILED base DEPS raftarium_base PRIVATE_DEPS OpenSSL::SSL absl::strings)
