set_source_files_properties(HanLine.qml LineBreaks.qml PROPERTIES QT_QML_SINGLETON_TYPE TRUE)
raftarium_gui_area(theme MODULE Raftarium.Theme
  DEPS Qt6::QuickControls2)
