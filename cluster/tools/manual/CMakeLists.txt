# Manual pages and completions, made from a program's own table of commands and options.
raftarium_layer(manual PRECOMPILED messages DEPS raftarium_base nlohmann_json::nlohmann_json)
