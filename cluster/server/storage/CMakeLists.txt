raftarium_layer(storage PRECOMPILED messages DEPS raftarium_os raftarium_wire external::lmdb Threads::Threads PRIVATE_DEPS OpenSSL::Crypto)
