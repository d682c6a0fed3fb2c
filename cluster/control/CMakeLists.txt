# These folders are libraries of their own. The others make up raftarium_control.
set(libraries client evidence proxy load keys)
foreach(library IN LISTS libraries)
  add_subdirectory(${library})
endforeach()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
list(JOIN libraries | libraries)
list(FILTER sources EXCLUDE REGEX "^(${libraries})/")
raftarium_layer(control PRECOMPILED messages SOURCES ${sources}
  DEPS raftarium_archive raftarium_client raftarium_os raftarium_tls nlohmann_json::nlohmann_json absl::strings absl::str_format absl::time OpenSSL::Crypto Threads::Threads)
