if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # Clang 19 reports `[name = name]` as shadowing if the name is a structured binding. GCC still checks this file.
  set_source_files_properties(tape_layout.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS -Wno-shadow)
endif()
raftarium_gui_library(disk DEPS raftarium_gui_view)
