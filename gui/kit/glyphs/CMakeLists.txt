raftarium_gui_area(glyphs MODULE Raftarium.Glyphs
  IMPORTS Raftarium.Theme
  DEPS raftarium_gui_theme raftarium_observe)
