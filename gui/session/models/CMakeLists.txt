raftarium_gui_area(models MODULE Raftarium.Models
  IMPORTS Raftarium.Theme
  DEPS raftarium_client raftarium_control raftarium_gui_canvas raftarium_inspect raftarium_load raftarium_observe)
