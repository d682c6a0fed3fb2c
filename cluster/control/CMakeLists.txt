# The code that runs for each event or key is a library of its own, because a quick build optimizes only that.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
set(critical ${sources})
list(FILTER critical INCLUDE REGEX "^(feed/|plan/|store/key_)")
list(REMOVE_ITEM sources ${critical})
raftarium_layer(control PRECOMPILED messages SOURCES ${sources} DEPS raftarium_control_data)
raftarium_layer(control_data PRECOMPILED messages SOURCES ${critical} DEPS raftarium_control raftarium_archive raftarium_client raftarium_os
  raftarium_tls nlohmann_json::nlohmann_json absl::strings absl::str_format absl::time OpenSSL::Crypto Threads::Threads)
