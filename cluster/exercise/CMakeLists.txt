pkg_check_modules(MINIZIP REQUIRED IMPORTED_TARGET GLOBAL minizip)
raftarium_layer(exercise PRECOMPILED messages DEPS raftarium_lesson PRIVATE_DEPS raftarium_yaml OpenSSL::Crypto PkgConfig::MINIZIP)
raftarium_embed_files(exercise exercises embeddedFiles)
