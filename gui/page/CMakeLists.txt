# SPDX-License-Identifier: Apache-2.0
# The player of pages, a project of its own for emscripten: ./dev player builds it (README.md here says how). The app and its tests
# do not need it: they take resources/player, which is made from it.
cmake_minimum_required(VERSION 3.25)
project(RaftariumPlayer LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(ROOT ${CMAKE_CURRENT_SOURCE_DIR}/../..)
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

# All of what is observed, but for what writes, and for files.
file(GLOB_RECURSE OBSERVED CONFIGURE_DEPENDS ${ROOT}/cluster/telemetry/*.cpp ${ROOT}/cluster/observe/*.cpp)
list(FILTER OBSERVED EXCLUDE REGEX "/trace/")
foreach(name trace_reader trace_records)
  list(APPEND OBSERVED ${ROOT}/cluster/observe/trace/${name}.cpp)
endforeach()
foreach(name api_error byte_text check coding crc32c text)
  list(APPEND OBSERVED ${ROOT}/cluster/base/${name}.cpp)
endforeach()
# The stage's drawing.
file(GLOB DRAWN CONFIGURE_DEPENDS ${ROOT}/gui/stage/draw_*.cpp player/*.cpp standin/*.cpp)
foreach(name theme/palette theme/shape_list glyphs/entry_cell glyphs/link_lane glyphs/log_marks glyphs/message_glyphs glyphs/message_marks
    glyphs/node_disc models/text/role_text models/text/say models/text/time_text stage/flight_path stage/glide stage/layout_plan
    stage/layout_search stage/link_state stage/log_window stage/node_status_text stage/partition_shape stage/shown_calls stage/shown_flight
    stage/stage_frame stage/stage_layout stage/value_cells)
  list(APPEND DRAWN ${ROOT}/gui/${name}.cpp)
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
