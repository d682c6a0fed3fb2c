add_test(NAME test_build COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_build.py ${CMAKE_CXX_COMPILER} ${PROJECT_BINARY_DIR})
set_tests_properties(test_build PROPERTIES LABELS unit PROCESSORS 2)

add_test(NAME test_in_container COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_in_container.py)
set_tests_properties(test_in_container PROPERTIES LABELS unit)
