file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp *.h)
list(REMOVE_ITEM sources main.cpp)
raftarium_tests(views LABEL gui PRECOMPILED gui MAIN main.cpp SOURCES ${sources} DEPS raftarium_test_layout raftarium_gui_app raftarium_synthetic)
add_dependencies(test_views raftarium-node raftariumctl)
