raftarium_gui_area(timeline MODULE Raftarium.Timeline
  IMPORTS Raftarium.Models Raftarium.Theme
  DEPS raftarium_gui_models raftarium_gui_theme raftarium_gui_canvas)
