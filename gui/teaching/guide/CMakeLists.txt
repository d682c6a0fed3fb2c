raftarium_gui_area(guide MODULE Raftarium.Guide
  IMPORTS Raftarium.Models Raftarium.Theme
  DEPS raftarium_gui_models raftarium_gui_theme raftarium_control raftarium_lesson)
