# Mirrors the folders of the program. Labels: unit, conformance, sim, e2e, gui.

# What most tests include; two libraries precompile it, without and with gRPC. Test code is compiled without optimization in
# every preset, because compiling it is most of a build. The simulator, benchmarks and libFuzzer targets are optimized.
# Qt's macro emit would stand in the way of functions of that name.
add_compile_definitions(QT_NO_EMIT)
# Qt tells each test its folders by macros, which nobody asks for, and which would keep a precompiled header from serving two folders.
get_target_property(QT_TEST_MACROS Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
list(FILTER QT_TEST_MACROS EXCLUDE REGEX "QT_TESTCASE_")
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${QT_TEST_MACROS}")

set(TEST_HEADERS <QtTest> ${RAFTARIUM_COMMON_HEADERS} <cluster/observe/history.h>)
add_library(raftarium_test_flags INTERFACE)
target_compile_options(raftarium_test_flags INTERFACE -O0)
target_include_directories(raftarium_test_flags INTERFACE ${PROJECT_SOURCE_DIR})

add_library(raftarium_test_runner STATIC runner/claims.cpp runner/paths.cpp runner/test_class.cpp)
set_source_files_properties(runner/paths.cpp PROPERTIES
  COMPILE_DEFINITIONS "RAFTARIUM_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\";RAFTARIUM_BUILD_DIR=\"${PROJECT_BINARY_DIR}\"")
target_link_libraries(raftarium_test_runner PUBLIC Qt6::Test PRIVATE raftarium_test_flags raftarium_warnings)
target_precompile_headers(raftarium_test_runner PRIVATE ${TEST_HEADERS})

add_library(raftarium_test_services STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_test_services PUBLIC Qt6::Test raftarium_proto_services PRIVATE raftarium_test_flags raftarium_warnings)
target_precompile_headers(raftarium_test_services PRIVATE ${TEST_HEADERS} <grpcpp/grpcpp.h> <grpcpp/generic/generic_stub.h>
  <proto/etcd/rpc.grpc.pb.h> <proto/raftarium/control.grpc.pb.h> <proto/raftarium/telemetry.grpc.pb.h>)

include(runner/entries.cmake)
# Test programs start Python through this link, so that its path is not compiled into them.
file(CREATE_LINK ${RAFTARIUM_PYTHON} ${CMAKE_CURRENT_BINARY_DIR}/python3 SYMBOLIC)

# This target builds the programs that the tests with the label "unit" run.
add_custom_target(unit_tests)
add_dependencies(unit_tests raftarium-node raftarium-node-mutant raftariumctl record_time)

# raftarium_not_for_tests(TARGET...) marks benchmarks and tools that no test runs. ./dev build builds them, and ./dev test does not.
function(raftarium_not_for_tests)
  set_target_properties(${ARGN} PROPERTIES EXCLUDE_FROM_ALL ON)
  add_dependencies(extras ${ARGN})
endfunction()

# raftarium_test_library(NAME SOURCES ... DEPS ...): what several test programs share.
function(raftarium_test_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  add_library(${name} STATIC ${ARG_SOURCES})
  target_link_libraries(${name} PUBLIC ${ARG_DEPS} Qt6::Test PRIVATE raftarium_test_flags raftarium_warnings)
  target_include_directories(${name} PUBLIC ${PROJECT_SOURCE_DIR})
  target_precompile_headers(${name} REUSE_FROM raftarium_test_runner)
endfunction()

# raftarium_tests(FOLDER LABEL unit|conformance|sim|e2e|gui SOURCES ... DEPS ... [PRECOMPILED runner|services|gui] [OPTIMISED]
#   [MAIN main.cpp] [TIMEOUT s] [ENVIRONMENT ...] [EACH_FILE TEST VARIABLE PATTERN]): the test program of a folder. Each source with
# a RAFTARIUM_TEST_CLASS becomes one CTest entry, named like the source, with the prefix test_. PRECOMPILED names the raftarium_test_
# library whose precompiled headers the sources start from. EACH_FILE splits TEST into an entry TEST.STEM for each file that matches
# PATTERN, with the file's path in the environment VARIABLE.
function(raftarium_tests folder)
  cmake_parse_arguments(ARG "OPTIMISED" "LABEL;TIMEOUT;MAIN;PRECOMPILED" "SOURCES;DEPS;ENVIRONMENT;EACH_FILE" ${ARGN})
  list(POP_FRONT ARG_EACH_FILE each_test each_variable each_pattern)
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 300)
  endif()
  if(NOT ARG_PRECOMPILED)
    set(ARG_PRECOMPILED runner)
  endif()
  if(NOT ARG_MAIN)
    set(ARG_MAIN ${PROJECT_SOURCE_DIR}/tests/runner/main.cpp)
  endif()
  set(program test_${folder})
  add_executable(${program} ${ARG_MAIN} ${ARG_SOURCES})
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  if(ARG_LABEL STREQUAL "unit")
    add_dependencies(unit_tests ${program})
  endif()
  raftarium_moc(${program})
  if(CMAKE_UNITY_BUILD)
    # GCC takes each source of a unity batch for a header, and would warn about every lambda that captures a file-local fixture.
    target_compile_options(${program} PRIVATE -Wno-subobject-linkage)
  endif()
  target_link_libraries(${program} PRIVATE ${ARG_DEPS} raftarium_test_runner raftarium_test_support raftarium_warnings)
  if(ARG_OPTIMISED)
    target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR})
  else()
    # A precompiled header fits only code that is equally position independent: the libraries' kind.
    target_compile_options(${program} PRIVATE -fPIC)
    target_link_libraries(${program} PRIVATE raftarium_test_flags)
    target_precompile_headers(${program} REUSE_FROM raftarium_test_${ARG_PRECOMPILED})
  endif()
  foreach(source IN LISTS ARG_SOURCES)
    file(STRINGS ${source} line REGEX "^RAFTARIUM_TEST_CLASS\\(")
    if(NOT line MATCHES "\\(([A-Za-z0-9]+)\\)")
      continue()
    endif()
    set(class ${CMAKE_MATCH_1})
    get_filename_component(test ${source} NAME_WE)
    if(NOT test MATCHES "^(test|paper)_")
      set(test test_${test})
    endif()
    set(environment RAFTARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY} QT_QPA_PLATFORM=offscreen QTEST_FUNCTION_TIMEOUT=${ARG_TIMEOUT}000 ${ARG_ENVIRONMENT})
    set(entry COMMAND ${program} ${class} USES ${source} PROPERTIES LABELS ${ARG_LABEL} TIMEOUT ${ARG_TIMEOUT})
    if(NOT test STREQUAL "${each_test}")
      raftarium_test(${test} ${entry})
      set_property(TEST ${test} PROPERTY ENVIRONMENT ${environment})
      continue()
    endif()
    file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${each_pattern})
    foreach(file IN LISTS files)
      cmake_path(GET file STEM stem)
      raftarium_test(${test}.${stem} ${entry})
      set_property(TEST ${test}.${stem} PROPERTY ENVIRONMENT ${environment} ${each_variable}=${file})
    endforeach()
  endforeach()
endfunction()

foreach(area support ports common/base common/clock common/tls server/raft server/mvcc server/auth common/telemetry server/wire
    server/storage server/node server/rpc observe web/page web/classroom inspect control/client control/evidence control control/plan
    teaching/schedule teaching/laboratory teaching/lesson teaching/exercise teaching/course input tools fuzz conformance sim e2e gui
    web/vnc bench layers build control/proxy)
  add_subdirectory(${area})
endforeach()
