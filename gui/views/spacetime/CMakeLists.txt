raftarium_gui_area(spacetime MODULE Raftarium.SpaceTime
  IMPORTS Raftarium.Glyphs Raftarium.Models Raftarium.Theme
  DEPS raftarium_gui_glyphs raftarium_gui_models raftarium_gui_theme raftarium_gui_canvas)
