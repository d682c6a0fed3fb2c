raftarium_layer(course PRECOMPILED messages DEPS raftarium_exercise PRIVATE_DEPS raftarium_yaml absl::strings)
raftarium_embed_files(course course embeddedFiles)
