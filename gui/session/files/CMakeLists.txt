raftarium_gui_area(files MODULE Raftarium.Files
  IMPORTS Raftarium.Models Raftarium.Theme
  DEPS raftarium_gui_models raftarium_gui_theme raftarium_inspect raftarium_observe)
