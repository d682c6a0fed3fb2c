raftarium_gui_area(stage MODULE Raftarium.Stage
  IMPORTS Raftarium.Glyphs Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_glyphs raftarium_gui_models raftarium_gui_theme raftarium_gui_canvas raftarium_gui_logs raftarium_gui_widgets)
