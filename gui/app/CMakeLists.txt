raftarium_gui_area(app MODULE Raftarium.App
  IMPORTS Raftarium.Browser Raftarium.Exercises Raftarium.Export Raftarium.Files Raftarium.Guide Raftarium.Keys Raftarium.Lessons Raftarium.Models Raftarium.Panels Raftarium.PostMortem Raftarium.SpaceTime Raftarium.Stage Raftarium.Theme Raftarium.Timeline Raftarium.Views Raftarium.Wal Raftarium.Widgets
  DEPS Qt6::DBus raftarium_client raftarium_gui_browser raftarium_gui_compare raftarium_gui_exercises raftarium_gui_export raftarium_gui_files raftarium_gui_guide raftarium_gui_keys raftarium_gui_lessons raftarium_gui_logs raftarium_gui_models raftarium_gui_panels raftarium_gui_postmortem raftarium_gui_spacetime raftarium_gui_stage raftarium_gui_table raftarium_gui_theme raftarium_gui_timeline raftarium_gui_views raftarium_gui_wal raftarium_gui_widgets raftarium_vnc)

qt_add_resources(raftarium_gui_app raftarium_icons PREFIX /icons BASE ${PROJECT_SOURCE_DIR}/resources/icons
  FILES ${PROJECT_SOURCE_DIR}/resources/icons/raftarium.svg ${PROJECT_SOURCE_DIR}/resources/icons/raftarium-16.svg)

set(web ${PROJECT_SOURCE_DIR}/resources/web)
qt_add_resources(raftarium_gui_app raftarium_web PREFIX /web BASE ${web} FILES ${web}/index.html ${web}/screen.js ${web}/keyboard.js)

add_executable(raftarium main.cpp)
target_link_libraries(raftarium PRIVATE raftarium_commit raftarium_gui_app raftarium_gui_document raftarium_warnings)
target_compile_options(raftarium PRIVATE -fPIC)  # like the precompiled headers
target_precompile_headers(raftarium REUSE_FROM raftarium_gui_precompiled)
install(TARGETS raftarium RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
