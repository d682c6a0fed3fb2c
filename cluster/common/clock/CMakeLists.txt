raftarium_layer(clock DEPS raftarium_base Threads::Threads)
