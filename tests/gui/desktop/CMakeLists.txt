raftarium_tests(opengl LABEL gui PRECOMPILED gui MAIN opengl_main.cpp
  SOURCES test_renderers.cpp
  DEPS raftarium_test_layout raftarium_gui_app)
add_dependencies(test_opengl raftarium-node)

raftarium_tests(desktop LABEL gui PRECOMPILED gui MAIN ../main.cpp
  SOURCES test_input_devices.cpp test_window_placement.cpp
  DEPS raftarium_test_layout raftarium_gui_app)
add_dependencies(test_desktop raftarium-node raftariumctl)
