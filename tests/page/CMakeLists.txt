# This is a native build of the player's code. It uses the same Qt stand-ins as the browser build, but the real protobuf.
set(PAGE ${PROJECT_SOURCE_DIR}/gui/page)
add_executable(answer_states answer_states.cpp ${PAGE}/player/answers.cpp ${PAGE}/player/json.cpp ${PAGE}/player/session.cpp
  ${PAGE}/standin/qt_text.cpp ${PROJECT_SOURCE_DIR}/gui/glyphs/node_disc.cpp ${PROJECT_SOURCE_DIR}/gui/models/text/role_text.cpp
  ${PROJECT_SOURCE_DIR}/gui/models/text/say.cpp ${PROJECT_SOURCE_DIR}/gui/models/text/time_text.cpp
  ${PROJECT_SOURCE_DIR}/gui/stage/node_status_text.cpp ${PROJECT_SOURCE_DIR}/gui/theme/palette.cpp ${PROJECT_SOURCE_DIR}/gui/theme/shape_list.cpp)
set_target_properties(answer_states PROPERTIES UNITY_BUILD_BATCH_SIZE 0 RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_include_directories(answer_states BEFORE PRIVATE ${PAGE}/standin)
target_link_libraries(answer_states PRIVATE raftarium_observe)

raftarium_tests(page LABEL e2e SOURCES test_page.cpp DEPS raftarium_page raftarium_synthetic)
target_compile_definitions(test_page PRIVATE RAFTARIUM_BROWSE="${CMAKE_CURRENT_SOURCE_DIR}/browse.py"
  RAFTARIUM_ANSWER_STATES="$<TARGET_FILE:answer_states>" RAFTARIUM_OPENER="${PROJECT_SOURCE_DIR}/resources/opener.html")
add_dependencies(test_page answer_states)
