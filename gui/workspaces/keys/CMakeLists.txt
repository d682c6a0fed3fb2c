raftarium_gui_area(keys MODULE Raftarium.Keys
  IMPORTS Raftarium.Files Raftarium.Glyphs Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_files raftarium_gui_glyphs raftarium_gui_models raftarium_gui_theme raftarium_gui_widgets raftarium_keys)
