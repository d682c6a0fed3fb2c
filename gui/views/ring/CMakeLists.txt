raftarium_gui_area(stage MODULE Raftarium.Stage
  IMPORTS Raftarium.Glyphs Raftarium.Models Raftarium.Theme
  DEPS raftarium_gui_glyphs raftarium_gui_models raftarium_gui_theme raftarium_gui_canvas raftarium_gui_logs)
