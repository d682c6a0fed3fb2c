raftarium_layer(exercise PRECOMPILED messages DEPS raftarium_lesson PRIVATE_DEPS raftarium_yaml OpenSSL::Crypto)
raftarium_embed_files(exercise exercises)
