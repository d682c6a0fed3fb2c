pkg_check_modules(QRCODEGEN REQUIRED IMPORTED_TARGET qrcodegencpp)
raftarium_gui_area(lessons MODULE Raftarium.Lessons
  IMPORTS Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS PkgConfig::QRCODEGEN raftarium_classroom raftarium_course raftarium_gui_models raftarium_gui_theme raftarium_gui_widgets raftarium_lesson)
