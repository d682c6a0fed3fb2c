# The pictures of a handout, drawn by a native build of the page's player.
raftarium_gui_library(document DEPS raftarium_gui_models raftarium_gui_views raftarium_observe raftarium_page
  SOURCES ../page/player/answers.cpp ../page/player/json.cpp ../page/player/scene.cpp ../page/player/session.cpp)
