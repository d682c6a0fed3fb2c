raftarium_layer(auth PRECOMPILED base DEPS raftarium_mvcc PRIVATE_DEPS absl::strings external::crypt)
