# The load of `raftariumctl bench` and of the benchmarks.
raftarium_layer(load PRECOMPILED services DEPS raftarium_base raftarium_client raftarium_proto_services Threads::Threads)
