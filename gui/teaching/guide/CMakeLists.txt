raftarium_gui_area(guide MODULE Raftarium.Guide
  IMPORTS Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_models raftarium_gui_theme raftarium_gui_widgets raftarium_control raftarium_lesson)

# The app embeds the whole manual, whose pages link only to each other. The pictures are a resource of their own, so
# that editing a page does not compile them again.
file(GLOB_RECURSE pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/*.md)
list(APPEND pages ${PROJECT_SOURCE_DIR}/SECURITY.md)
file(GLOB pictures CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/pictures/*.png)
qt_add_resources(raftarium_gui_guide raftarium_manual PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${pages})
qt_add_resources(raftarium_gui_guide raftarium_pictures PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${pictures})
