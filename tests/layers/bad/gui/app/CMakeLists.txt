raftarium_gui_area(app MODULE Raftarium.App)
