raftarium_layer(storage PRECOMPILED messages DEPS raftarium_os raftarium_wire PkgConfig::LMDB Threads::Threads PRIVATE_DEPS OpenSSL::Crypto)
