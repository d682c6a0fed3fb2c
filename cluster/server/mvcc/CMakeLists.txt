raftarium_layer(mvcc DEPS raftarium_base absl::btree absl::flat_hash_map absl::flat_hash_set)
# With its assertions Abseil's B-tree compares each pair of keys three times. The shared precompiled headers have them.
target_compile_definitions(raftarium_mvcc PRIVATE $<$<CONFIG:Release>:NDEBUG>)
