raftarium_gui_area(laboratory MODULE Raftarium.Laboratory
  IMPORTS Raftarium.Lessons Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_lessons raftarium_gui_models raftarium_gui_theme raftarium_gui_widgets raftarium_lesson)
