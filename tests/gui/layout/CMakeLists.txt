add_library(raftarium_test_layout STATIC text_boxes.cpp window_contents.cpp window_faults.cpp)
target_link_libraries(raftarium_test_layout PRIVATE raftarium_gui Qt6::Test raftarium_test_flags raftarium_warnings)
target_compile_options(raftarium_test_layout PRIVATE -fPIC)
target_precompile_headers(raftarium_test_layout REUSE_FROM raftarium_test_gui)

# It is built next to the app, where it finds raftarium-node.
qt_add_executable(show_lesson ../show_lesson.cpp lesson_driver.cpp)
target_link_libraries(show_lesson PRIVATE raftarium_test_layout raftarium_test_runner raftarium_test_runner raftarium_gui raftarium_test_flags
  raftarium_warnings)
add_dependencies(show_lesson raftarium-node raftarium-node-mutant)

# The layout at every step of every lesson. These tests mostly wait for the nodes, so each takes one place.
# Playing a lesson once per language costs less than switching the language at every step.
foreach(language en zh_CN)
  foreach(shard RANGE 1 3)
    set(test test_lesson_layout_${language}_${shard})
    add_test(NAME ${test} COMMAND show_lesson --language ${language} --shard ${shard}/3)
    set_tests_properties(${test} PROPERTIES LABELS gui TIMEOUT 1200 COST 1200 PROCESSORS 1
      ENVIRONMENT "RAFTARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
  endforeach()
endforeach()
