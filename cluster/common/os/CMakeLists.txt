raftarium_layer(os DEPS raftarium_base)
