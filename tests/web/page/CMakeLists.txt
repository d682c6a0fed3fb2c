# This is a native build of the player's code. It uses the app's views, the real Qt and the real protobuf.
add_executable(answer_states answer_states.cpp)
set_target_properties(answer_states PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(answer_states PRIVATE raftarium_gui_document raftarium_test_flags)

raftarium_tests(page LABEL e2e SOURCES test_page.cpp test_page_reading.cpp test_page_views.cpp page_tools.cpp DEPS raftarium_page raftarium_synthetic)
add_dependencies(test_page answer_states raftarium raftarium-node raftariumctl)

raftarium_test(test_player_inputs COMMAND ${RAFTARIUM_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_player_inputs.py)
set_tests_properties(test_player_inputs PROPERTIES LABELS e2e)
