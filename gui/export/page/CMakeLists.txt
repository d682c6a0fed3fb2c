# SPDX-License-Identifier: Apache-2.0
# The player of pages, a project of its own for emscripten: ./dev player builds it (README.md here says how). The app and its tests
# do not need it: they take resources/player, which is made from it.
cmake_minimum_required(VERSION 4.4)
project(RaftariumPlayer LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(ROOT ${CMAKE_CURRENT_SOURCE_DIR}/../../..)
set(GENERATED ${CMAKE_BINARY_DIR}/generated)

# Protocol messages without protobuf's library.
find_program(PROTOC protoc REQUIRED)
find_program(PYTHON NAMES python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)  # Debian's, which has protobuf
set(PROTOS proto/raftarium/telemetry.proto proto/raftarium/trace.proto)
list(TRANSFORM PROTOS PREPEND ${ROOT}/ OUTPUT_VARIABLE PROTO_FILES)
add_custom_command(OUTPUT ${GENERATED}/proto/raftarium/telemetry.pb.h ${GENERATED}/proto/raftarium/trace.pb.h
  COMMAND ${PROTOC} -I ${ROOT} --include_imports --descriptor_set_out=${CMAKE_BINARY_DIR}/messages.desc ${PROTOS}
  COMMAND ${PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/plain_messages.py ${GENERATED} ${CMAKE_BINARY_DIR}/messages.desc
  WORKING_DIRECTORY ${ROOT} DEPENDS ${PROTO_FILES} plain_messages.py VERBATIM)
add_custom_target(messages DEPENDS ${GENERATED}/proto/raftarium/telemetry.pb.h)

# player_inputs.py reads the same list.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS sources.txt)
file(STRINGS sources.txt PATTERNS REGEX "^[a-z]")
set(OBSERVED)
set(DRAWN)
foreach(pattern IN LISTS PATTERNS)
  file(GLOB found CONFIGURE_DEPENDS ${ROOT}/${pattern})
  if(NOT found)
    message(FATAL_ERROR "gui/export/page/sources.txt: no file matches ${pattern}")
  elseif(pattern MATCHES "^cluster/")
    list(APPEND OBSERVED ${found})
  else()
    list(APPEND DRAWN ${found})
  endif()
endforeach()

add_compile_options(-fno-exceptions -fno-rtti -Wall -Wextra -Wno-shorten-64-to-32 -Wno-unused-private-field)
include_directories(standin ${GENERATED} ${ROOT})
add_library(observed OBJECT ${OBSERVED})
target_compile_options(observed PRIVATE -O2)  # loads a third faster than with -Oz
add_library(drawn OBJECT ${DRAWN})
target_compile_options(drawn PRIVATE -Oz)
add_dependencies(observed messages)
add_dependencies(drawn messages)
set_target_properties(observed drawn PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 8)

add_executable(player $<TARGET_OBJECTS:observed> $<TARGET_OBJECTS:drawn>)
set_target_properties(player PROPERTIES LINKER_LANGUAGE CXX)
target_link_options(player PRIVATE -Oz --no-entry -sMODULARIZE -sEXPORT_NAME=Player -sENVIRONMENT=web,node -sFILESYSTEM=0
  -sALLOW_MEMORY_GROWTH -sMAXIMUM_MEMORY=4GB -sSTACK_SIZE=1MB -sEXPORTED_FUNCTIONS=_malloc,_free
  -sEXPORTED_RUNTIME_METHODS=UTF8ToString,HEAPU8,HEAPF32,HEAPF64 -sDYNAMIC_EXECUTION=0)
