raftarium_gui_area(widgets MODULE Raftarium.Widgets
  IMPORTS Raftarium.Glyphs Raftarium.Models Raftarium.Theme
  DEPS raftarium_gui_glyphs raftarium_gui_models raftarium_gui_theme)
