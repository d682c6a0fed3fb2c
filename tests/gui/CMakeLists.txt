if(NOT RAFTARIUM_GUI)
  return()
endif()
# The app's headers emit.
remove_definitions(-DQT_NO_EMIT)

add_executable(show_synthetic show_synthetic.cpp)
set_target_properties(show_synthetic PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(show_synthetic PRIVATE raftarium_gui_app raftarium_synthetic raftarium_warnings)
raftarium_not_for_tests(show_synthetic)

add_library(raftarium_test_gui STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_test_gui PRIVATE Qt6::Quick Qt6::Test raftarium_test_flags raftarium_warnings)
target_precompile_headers(raftarium_test_gui PRIVATE ${TEST_HEADERS} <QGuiApplication> <QJsonDocument> <QJsonObject> <QQmlEngine> <QQuickItem>
  <QQuickWindow> <gui/session/models/session.h>)

# It uses the namespace observe, whose names would clash with those of the sources after it.
set_source_files_properties(test_log_rows.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
raftarium_tests(gui LABEL gui PRECOMPILED gui MAIN main.cpp SOURCES
  fake_cluster.h
  free_play.h
  mouse_user.h
  scene.h
  test_app_start.cpp
  test_browser.cpp
  test_chinese.cpp
  test_classroom.cpp
  test_cluster_link.cpp
  test_cluster_visit.cpp
  test_colour_vision.cpp
  test_compacted_links.cpp
  test_connect_window.cpp
  test_console.cpp
  test_copied_commands.cpp
  test_cross_links.cpp
  test_entry_fates.cpp
  test_exercises.cpp
  test_export.cpp
  test_free_play.cpp
  test_free_play_controls.cpp
  test_free_play_rewind.cpp
  test_rewind_positions.cpp
  test_guidance.cpp
  test_guide_window.cpp
  test_gui_frames.cpp
  test_gui_models.cpp
  test_gui_smoke.cpp
  test_gui_stage.cpp
  test_gui_translation.cpp
  test_gui_window.cpp
  test_key_versions.cpp
  test_keyboard.cpp
  test_keys.cpp
  test_quorum_state.cpp
  test_laboratory.cpp
  test_lesson_copy.cpp
  test_lesson_flow.cpp
  test_lesson_player.cpp
  test_lesson_wander.cpp
  test_lesson_review.cpp
  test_live_class.cpp
  test_lettering.cpp
  test_log_rows.cpp
  test_member_panels.cpp
  test_node_evidence.cpp
  test_logs_dialog.cpp
  test_opening.cpp
  test_panel_models.cpp
  test_paused_cluster.cpp
  test_post_mortem_workspace.cpp
  test_puzzle_window.cpp
  test_recordings.cpp
  test_restore_window.cpp
  test_row_model.cpp
  test_sentences.cpp
  test_session_parts.cpp
  test_quorum_meter.cpp
  test_settings.cpp
  test_shape_raster.cpp
  test_shown_numbers.cpp
  test_spacetime.cpp
  test_stage_scene.cpp
  test_state_caption.cpp
  test_wide_stage.cpp
  test_store_changes.cpp
  test_store_models.cpp
  test_time_scale.cpp
  test_user_watch.cpp
  test_users_view.cpp
  test_value_lines.cpp
  test_value_text.cpp
  test_version_details.cpp
  test_view_control.cpp
  test_view_window.cpp
  test_wal_panel.cpp
  test_window_faults.cpp
  test_workspaces.cpp
  text_walk.cpp
  text_walk.h
  wal_user.h
  window_test.h
  DEPS raftarium_test_layout raftarium_test_ports raftarium_gui_app raftarium_synthetic)
set_tests_properties(test_cluster_link test_cross_links test_entry_fates test_free_play test_free_play_controls test_free_play_rewind test_rewind_positions test_wide_stage test_lesson_flow test_paused_cluster PROPERTIES TIMEOUT 600)
set_tests_properties(test_lesson_copy test_lesson_review test_puzzle_window PROPERTIES TIMEOUT 600)
set_tests_properties(test_copied_commands test_gui_smoke test_laboratory test_lesson_player test_lesson_wander test_live_class PROPERTIES TIMEOUT 900)
set_property(TEST test_copied_commands APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
set_tests_properties(test_gui_translation PROPERTIES TIMEOUT 600)
list(JOIN RAFTARIUM_LUPDATE | RAFTARIUM_LUPDATE_COMMAND)
target_compile_definitions(test_gui PRIVATE RAFTARIUM_LUPDATE_COMMAND="${RAFTARIUM_LUPDATE_COMMAND}"
  RAFTARIUM_LRELEASE="$<TARGET_FILE:Qt6::lrelease>")
add_dependencies(test_gui raftarium raftarium-node raftarium-node-mutant raftariumctl)

add_subdirectory(layout)
add_subdirectory(desktop)
add_subdirectory(modes)
add_subdirectory(views)

raftarium_test(test_two_screens COMMAND test_gui TestGuidance theClassHasItsWindow
  -platform offscreen:configfile=${CMAKE_CURRENT_SOURCE_DIR}/two_screens.json USES test_guidance.cpp)
raftarium_test(test_export_scaled COMMAND test_gui TestExport pictureOfAnySize stretchOfTime USES test_export.cpp)
set_property(TEST test_export_scaled APPEND PROPERTY ENVIRONMENT_MODIFICATION QT_SCALE_FACTOR=set:1.5 QT_QPA_PLATFORM=set:offscreen)
set_tests_properties(test_two_screens test_export_scaled PROPERTIES LABELS gui)

# Qt Quick Test: the views, driven with clicks and keys; its main is Qt's.
add_executable(test_quick quick/main.cpp quick/bench.cpp quick/bench.h fake_cluster.h)
set_target_properties(test_quick PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
raftarium_moc(test_quick)
target_link_libraries(test_quick PRIVATE raftarium_gui_app raftarium_synthetic Qt6::QuickTest raftarium_test_runner raftarium_test_flags raftarium_warnings)
target_compile_options(test_quick PRIVATE -fPIC)
target_precompile_headers(test_quick REUSE_FROM raftarium_test_gui)
add_dependencies(test_quick raftarium-node raftariumctl)
raftarium_test(test_quick COMMAND test_quick USES quick/main.cpp)
set_tests_properties(test_quick PROPERTIES LABELS gui TIMEOUT 600
  ENVIRONMENT "RAFTARIUM_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};QT_QPA_PLATFORM=offscreen")

# The QML sources with no finding of qmllint: as the one of Debian 12 and Ubuntu 24.04 has it, others find other things. The last
# test shows that it can fail.
get_property(areas GLOBAL PROPERTY RAFTARIUM_QML_AREAS)
if(Qt6_VERSION VERSION_LESS 6.5)
  set(lint $<TARGET_FILE:Qt6::qmllint> --bare -I ${PROJECT_BINARY_DIR}/gui/qml -I ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_QML})
  foreach(area IN LISTS areas)
    set(of TARGET_PROPERTY:raftarium_gui_${area})
    raftarium_test(qml_${area} COMMAND ${lint} "--resource;$<JOIN:$<${of},_qt_generated_qrc_files>,;--resource;>"
      "$<${of},QT_QML_LINT_FILES>")
    # qmllint 6.4 can read uninitialized memory when a function calls a method of a typed parameter. Filling the heap makes it crash
    # on such a file every time, instead of now and then.
    set_tests_properties(qml_${area} PROPERTIES LABELS gui ENVIRONMENT "MALLOC_PERTURB_=165;GLIBC_TUNABLES=glibc.malloc.tcache_count=0")
  endforeach()
  raftarium_test(qml_check_fails COMMAND ${lint} ${CMAKE_CURRENT_SOURCE_DIR}/bad/Unqualified.qml)
  set_tests_properties(qml_check_fails PROPERTIES LABELS gui PASS_REGULAR_EXPRESSION "Unqualified access")
else()
  foreach(area IN LISTS areas)
    raftarium_test(qml_${area} COMMAND sh -c "echo 'SKIP   : qml_${area} needs the qmllint of Qt 6.4'"
      "$<TARGET_PROPERTY:raftarium_gui_${area},QT_QML_LINT_FILES>" PROPERTIES LABELS gui SKIP_REGULAR_EXPRESSION SKIP)
  endforeach()
endif()
