# Malformed, oversized and unusually encoded input, for the readers of all layers.
raftarium_tests(input LABEL unit SOURCES test_config_input.cpp test_file_input.cpp test_yaml_input.cpp DEPS raftarium_lesson raftarium_node raftarium_yaml)
