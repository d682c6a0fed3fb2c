raftarium_gui_area(guide MODULE Raftarium.Guide
  IMPORTS Raftarium.Models Raftarium.Theme Raftarium.Widgets
  DEPS raftarium_gui_models raftarium_gui_theme raftarium_gui_widgets raftarium_control raftarium_lesson)

# The app has the user's guide, and the users' reference pages that it links to. The pictures are a resource of their
# own, so that editing a page does not compile them again.
file(GLOB_RECURSE pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/*.md)
foreach(page SECURITY.md cluster/control/proxy/README.md gui/app/web/README.md packaging/README.md)
  list(APPEND pages ${PROJECT_SOURCE_DIR}/${page})
endforeach()
file(GLOB pictures CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/pictures/*.png)
qt_add_resources(raftarium_gui_guide raftarium_manual PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${pages})
qt_add_resources(raftarium_gui_guide raftarium_pictures PREFIX /manual BASE ${PROJECT_SOURCE_DIR} FILES ${pictures})
