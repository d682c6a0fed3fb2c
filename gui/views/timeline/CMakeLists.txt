raftarium_gui_area(timeline MODULE Raftarium.Timeline
  IMPORTS Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_models raftarium_gui_theme raftarium_gui_canvas raftarium_gui_widgets)
