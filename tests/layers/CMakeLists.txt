include(check_links.cmake)

# With every build, and as tests; the second test of each shows that the check can fail.
add_custom_target(check_layers ALL
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/check_layers.cmake
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/check_circles.cmake
  COMMENT "Checking the layers")
raftarium_test(layers COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR}
  -P ${CMAKE_CURRENT_SOURCE_DIR}/check_layers.cmake)
raftarium_test(layers_check_fails COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_CURRENT_SOURCE_DIR}/bad
  -P ${CMAKE_CURRENT_SOURCE_DIR}/check_layers.cmake)
set_tests_properties(layers layers_check_fails PROPERTIES LABELS unit)
set_tests_properties(layers_check_fails PROPERTIES
  PASS_REGULAR_EXPRESSION "gateway.h includes[^:]*: a[ \n]+service's[ \n]+header.*include[^:]*wal.h:[ \n]+layer raft must[ \n]+not[^:]*storage.*includes thread: layer raft is pure.*tests/server/raft/test_call.cpp includes gRPC")
raftarium_test(groups_check_fails COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_CURRENT_SOURCE_DIR}/bad
  -P ${CMAKE_CURRENT_SOURCE_DIR}/check_layers.cmake)
set_tests_properties(groups_check_fails PROPERTIES LABELS unit PASS_REGULAR_EXPRESSION
  "sideways.h includes[^:]*:[ \n]+group[ \n]+observe.*cluster/stray/file.h is in none.*kit/upward.h has #include.*gui/stray/file.h is in none.*views/Upward.qml has import")
# As above, for files that include each other in a circle.
raftarium_test(circles COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR}
  -P ${CMAKE_CURRENT_SOURCE_DIR}/check_circles.cmake)
raftarium_test(circles_check_fails COMMAND ${CMAKE_COMMAND} -DROOT=${CMAKE_CURRENT_SOURCE_DIR}/bad_circle
  -P ${CMAKE_CURRENT_SOURCE_DIR}/check_circles.cmake)
set_tests_properties(circles circles_check_fails PROPERTIES LABELS unit)
set_tests_properties(circles_check_fails PROPERTIES
  PASS_REGULAR_EXPRESSION "in a circle[^:]*:[ \n]*cluster/common/base/left includes[ \n]*cluster/common/base/right[ \n]*cluster/common/base/right includes[ \n]*cluster/common/base/left")
