# SPDX-License-Identifier: Apache-2.0
# These functions add entries to CTest. Use them instead of add_test, so that every test's time is recorded and ./dev check can find it.

add_executable(record_time ${CMAKE_CURRENT_LIST_DIR}/record_time.cpp)
target_link_libraries(record_time PRIVATE raftarium_warnings)
set_target_properties(record_time PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)

# Sets SECONDS_OF_<test> to the elapsed time that was last recorded, and SLOTS_OF_<test> to the share of a core that the test used, in
# sixths. ./dev test gives each core six slots, so it runs two busy tests on it, or up to six that mostly wait.
set(recorded_times ${PROJECT_SOURCE_DIR}/tests/times.tsv)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${recorded_times})
file(STRINGS ${recorded_times} rows)
foreach(row IN LISTS rows)
  if(NOT row MATCHES "^([^\t]+)\t([0-9]+)\\.([0-9])\t([0-9]+)\\.([0-9])$")
    continue()
  endif()
  set(SECONDS_OF_${CMAKE_MATCH_1} ${CMAKE_MATCH_4}.${CMAKE_MATCH_5})
  # The times are in tenths of a second. One is added to each, so that a test that was too short to measure counts as busy.
  math(EXPR twelfths "12 * (${CMAKE_MATCH_2}${CMAKE_MATCH_3} + 1) / (${CMAKE_MATCH_4}${CMAKE_MATCH_5} + 1)")
  if(twelfths LESS 3)
    set(SLOTS_OF_${CMAKE_MATCH_1} 1)
  elseif(twelfths LESS 5)
    set(SLOTS_OF_${CMAKE_MATCH_1} 2)
  endif()
endforeach()

# raftarium_test(NAME COMMAND program ... [USES target|file ...] [PROPERTIES ...]) adds one entry. The program can be a target.
# USES names the test's source, and the programs that the command starts without naming them or depending on them.
function(raftarium_test name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "COMMAND;USES;PROPERTIES")
  list(GET ARG_COMMAND 0 program)
  if(TARGET ${program})
    string(REGEX REPLACE "^${program}" "$<TARGET_FILE:${program}>" ARG_COMMAND "${ARG_COMMAND}")
  endif()
  add_test(NAME ${name} COMMAND record_time ${CMAKE_BINARY_DIR}/Testing/times.tsv ${name} ${ARG_COMMAND} COMMAND_EXPAND_LISTS)
  # Results must not depend on the user's desktop. The time zone is not UTC, so that confusing the two fails.
  set_property(TEST ${name} PROPERTY ENVIRONMENT_MODIFICATION LC_ALL=set:C.UTF-8 LANG=set:C.UTF-8 LANGUAGE=unset: TZ=set:Asia/Shanghai
    QV4_GC_TIMELIMIT=set:0  # as gui/app/main.cpp sets it
    QT_FONT_DPI=unset: QT_QPA_PLATFORMTHEME=unset: QT_SCALE_FACTOR=unset: QT_SCREEN_SCALE_FACTORS=unset:)
  if(ARG_PROPERTIES)
    set_tests_properties(${name} PROPERTIES ${ARG_PROPERTIES})
  endif()
  foreach(used IN LISTS ARG_USES)
    if(TARGET ${used})
      set(used $<TARGET_FILE:${used}>)
    else()
      cmake_path(ABSOLUTE_PATH used NORMALIZE)
    endif()
    set_property(TEST ${name} APPEND PROPERTY REQUIRED_FILES ${used})
  endforeach()
  # CTest starts the tests with the highest cost first. A test that was never recorded may be long.
  if(NOT DEFINED SECONDS_OF_${name})
    set(SECONDS_OF_${name} 1000)
  endif()
  if(NOT DEFINED SLOTS_OF_${name})
    set(SLOTS_OF_${name} 3)
  endif()
  set_tests_properties(${name} PROPERTIES COST ${SECONDS_OF_${name}} PROCESSORS ${SLOTS_OF_${name}})
endfunction()

# raftarium_test_on_new_etcd(TEST PROGRAM CLASS [FUNCTION...]) repeats a test on etcd 3.6 and 3.7, as TEST_etcd36 and TEST_etcd37.
function(raftarium_test_on_new_etcd test program)
  foreach(release 36 37)
    set(name ${test}_etcd${release})
    raftarium_test(${name} COMMAND ${PROJECT_SOURCE_DIR}/tests/runner/with_etcd.sh RAFTARIUM_ETCD${release} $<TARGET_FILE:${program}> ${ARGN}
      PROPERTIES SKIP_RETURN_CODE 77)
    foreach(property ENVIRONMENT LABELS PROCESSORS REQUIRED_FILES TIMEOUT)
      get_test_property(${test} ${property} value)
      set_property(TEST ${name} PROPERTY ${property} ${value})
    endforeach()
  endforeach()
endfunction()
