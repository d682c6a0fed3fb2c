raftarium_gui_area(export MODULE Raftarium.Export
  IMPORTS Raftarium.Files Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_document raftarium_gui_files raftarium_gui_models raftarium_gui_theme raftarium_gui_widgets raftarium_observe raftarium_page Qt6::Svg external::webpmux external::webp)
