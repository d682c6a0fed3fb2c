add_library(raftarium_test_layout STATIC cheap_frames.cpp text_boxes.cpp window_contents.cpp window_faults.cpp)
target_link_libraries(raftarium_test_layout PRIVATE raftarium_gui_app Qt6::Test raftarium_test_flags raftarium_warnings)
target_compile_options(raftarium_test_layout PRIVATE -fPIC)
target_precompile_headers(raftarium_test_layout REUSE_FROM raftarium_test_gui)

# It is built next to the app, where it finds raftarium-node.
add_executable(show_lesson ../show_lesson.cpp lesson_driver.cpp)
target_link_libraries(show_lesson PRIVATE raftarium_test_layout raftarium_test_runner raftarium_gui_app raftarium_test_flags
  raftarium_warnings)
target_compile_options(show_lesson PRIVATE -fPIC)
target_precompile_headers(show_lesson REUSE_FROM raftarium_test_gui)
add_dependencies(show_lesson raftarium-node raftarium-node-mutant raftariumctl)

# Each test plays one lesson and checks the layout at every stop.
file(GLOB lessons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/lessons/*.yaml)
foreach(file IN LISTS lessons)
  get_filename_component(lesson ${file} NAME_WE)
  raftarium_test(test_lesson_layout.${lesson} COMMAND show_lesson --lesson ${lesson} USES ../show_lesson.cpp
    PROPERTIES LABELS gui TIMEOUT 900 ENVIRONMENT RAFTARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endforeach()
