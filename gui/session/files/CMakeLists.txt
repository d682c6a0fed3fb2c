raftarium_gui_area(files MODULE Raftarium.Files
  IMPORTS Raftarium.Models Raftarium.Theme
  DEPS raftarium_archive raftarium_gui_models raftarium_gui_theme)
