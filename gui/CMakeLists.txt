option(RAFTARIUM_QML_COMPILED "Compile the QML files; else they are read when the app starts, which builds much faster" ON)

if(QT_KNOWN_POLICY_QTP0004)
  qt_policy(SET QTP0004 NEW)  # a QML file in a subfolder belongs to its area's module
endif()

# Areas of the app, each a static library and a QML module; app/main.cpp puts them together.
set(QT_QML_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/qml)

# What nearly all sources of the areas include, those generated from QML too. The session alone takes each of them 2 s otherwise.
add_library(raftarium_gui_precompiled STATIC ${RAFTARIUM_EMPTY_SOURCE})
target_link_libraries(raftarium_gui_precompiled PRIVATE Qt6::Quick raftarium_warnings)
target_precompile_headers(raftarium_gui_precompiled PRIVATE <QAbstractListModel> <QGuiApplication> <QPainterPath> <QPointer> <QQmlEngine>
  <QQuickItem> <QQuickWindow> <QSGGeometryNode> <QStringList> <QTimer> <QVariant>
  <algorithm> <array> <chrono> <cstdint> <deque> <functional> <map> <memory> <mutex> <optional> <set> <string> <string_view> <thread>
  <utility> <variant> <vector> <gui/session/models/session.h>)
target_include_directories(raftarium_gui_precompiled PRIVATE ${PROJECT_SOURCE_DIR})

# raftarium_gui_area(NAME MODULE Raftarium.Name IMPORTS ... DEPS ...): all sources and QML files of the folder as library
# raftarium_gui_NAME; main.cpp is a program's own.
function(raftarium_gui_area name)
  cmake_parse_arguments(ARG "" "MODULE" "DEPS;IMPORTS" ${ARGN})
  file(GLOB_RECURSE ARG_SOURCES CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp *.h)
  list(REMOVE_ITEM ARG_SOURCES main.cpp)
  file(GLOB_RECURSE ARG_QML CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.qml)
  qt_add_library(raftarium_gui_${name} STATIC ${ARG_SOURCES})
  raftarium_moc(raftarium_gui_${name})
  # Bindings become byte code and no C++, which would be a tenth of a whole build.
  set_target_properties(raftarium_gui_${name} PROPERTIES QT_QMLCACHEGEN_ARGUMENTS --only-bytecode)
  set(cache)
  if(NOT RAFTARIUM_QML_COMPILED)
    set(cache NO_CACHEGEN)
  endif()
  qt_add_qml_module(raftarium_gui_${name} URI ${ARG_MODULE} VERSION 1.0 RESOURCE_PREFIX /qt/qml QML_FILES ${ARG_QML}
    DEPENDENCIES QtQuick ${ARG_IMPORTS} ${cache} NO_PLUGIN)
  # A plugin would take several more sources to compile. Without one, the linker must be told to keep the code that registers the types.
  string(REPLACE . _ uri ${ARG_MODULE})
  string(LENGTH qml_register_types_${uri} length)
  target_link_options(raftarium_gui_${name} INTERFACE LINKER:--undefined=_Z${length}qml_register_types_${uri}v)
  get_target_property(generated raftarium_gui_${name} SOURCES)
  list(FILTER generated INCLUDE REGEX "_(qml|qmltyperegistrations)\\.cpp$")
  # The byte code is compiled apart from our sources and their moc code, so that editing a QML file recompiles none of them.
  set_target_properties(raftarium_gui_${name} PROPERTIES UNITY_BUILD_MODE GROUP)
  set(registrations ${generated})
  list(FILTER registrations INCLUDE REGEX "registrations")
  set_source_files_properties(${generated} PROPERTIES UNITY_GROUP generated SKIP_UNITY_BUILD_INCLUSION OFF)
  set_source_files_properties(${ARG_SOURCES} ${CMAKE_CURRENT_BINARY_DIR}/raftarium_gui_${name}_autogen/mocs_compilation.cpp ${registrations}
    PROPERTIES UNITY_GROUP sources SKIP_UNITY_BUILD_INCLUSION OFF)
  raftarium_link_first(raftarium_gui_${name})
  target_include_directories(raftarium_gui_${name} PUBLIC ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  # The code that Qt generates for QML types includes their headers by the file's name alone.
  set(rooms)
  foreach(source IN LISTS ARG_SOURCES)
    cmake_path(GET source PARENT_PATH room)
    list(APPEND rooms ${CMAKE_CURRENT_SOURCE_DIR}/${room})
  endforeach()
  list(REMOVE_DUPLICATES rooms)
  target_include_directories(raftarium_gui_${name} PRIVATE ${rooms})
  target_link_libraries(raftarium_gui_${name} PUBLIC Qt6::Quick ${ARG_DEPS} PRIVATE raftarium_warnings)
  # Qt makes further targets of a few lines each; which of them depends on its version.
  foreach(part "" _qmlcache)
    if(TARGET raftarium_gui_${name}${part})
      target_precompile_headers(raftarium_gui_${name}${part} REUSE_FROM raftarium_gui_precompiled)
    endif()
  endforeach()
  if(TARGET raftarium_gui_${name}_qmlcache)
    raftarium_unoptimized(raftarium_gui_${name}_qmlcache)  # it may inherit -O0 from the area
  endif()
  if(ARG_QML)
    set_property(GLOBAL APPEND PROPERTY RAFTARIUM_QML_AREAS ${name})  # that tests/gui checks
  endif()
endfunction()

# raftarium_gui_library(NAME DEPS ... [SOURCES ...]): all sources of the folder, and SOURCES, as library raftarium_gui_NAME,
# which has no QML types.
function(raftarium_gui_library name)
  cmake_parse_arguments(ARG "" "" "DEPS;SOURCES" ${ARGN})
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
  add_library(raftarium_gui_${name} STATIC ${sources} ${ARG_SOURCES})
  raftarium_link_first(raftarium_gui_${name})
  target_include_directories(raftarium_gui_${name} PUBLIC ${PROJECT_SOURCE_DIR})
  target_link_libraries(raftarium_gui_${name} PUBLIC Qt6::Quick ${ARG_DEPS} PRIVATE raftarium_warnings)
  target_precompile_headers(raftarium_gui_${name} REUSE_FROM raftarium_gui_precompiled)
endfunction()

add_subdirectory(kit/theme)
add_subdirectory(kit/glyphs)
add_subdirectory(kit/canvas)
add_subdirectory(session/models)
add_subdirectory(session/files)
add_subdirectory(session/widgets)
add_subdirectory(views/table)
add_subdirectory(views/clients)
add_subdirectory(views/logs)
add_subdirectory(views/ring)
add_subdirectory(views/compare)
add_subdirectory(views/spacetime)
add_subdirectory(views/store)
add_subdirectory(views/watch)
add_subdirectory(views/disk)
add_subdirectory(views/host)
add_subdirectory(views/timeline)
add_subdirectory(workspaces/keys)
add_subdirectory(workspaces/wal)
add_subdirectory(workspaces/postmortem)
add_subdirectory(panels)
add_subdirectory(teaching/browser)
add_subdirectory(teaching/exercises)
add_subdirectory(teaching/lessons)
add_subdirectory(teaching/guide)
add_subdirectory(export/document)
add_subdirectory(export/capture)
add_subdirectory(app)
raftarium_unoptimized(raftarium raftarium_gui_app raftarium_gui_browser raftarium_gui_document raftarium_gui_exercises
  raftarium_gui_export raftarium_gui_files raftarium_gui_guide raftarium_gui_keys raftarium_gui_lessons
  raftarium_gui_panels raftarium_gui_postmortem raftarium_gui_wal raftarium_gui_widgets)

# Translations (gui/session/models/text/language.h). The target update_translations takes the texts of all sources into the .ts files: those of
# gui/ and, where RAFTARIUM_TEXT marks them, of cluster/. English has entries only for plural forms.
set(RAFTARIUM_TRANSLATIONS ${PROJECT_SOURCE_DIR}/resources/translations)
set(RAFTARIUM_LUPDATE $<TARGET_FILE:Qt6::lupdate> -silent -locations none -no-obsolete -extensions cpp,h,qml
  -tr-function-alias QT_TRANSLATE_NOOP+=RAFTARIUM_TEXT -I . gui cluster)
set(RAFTARIUM_LUPDATE ${RAFTARIUM_LUPDATE} PARENT_SCOPE)
add_custom_target(update_translations
  COMMAND ${RAFTARIUM_LUPDATE} -ts ${RAFTARIUM_TRANSLATIONS}/raftarium_zh_CN.ts
  COMMAND ${RAFTARIUM_LUPDATE} -pluralonly -ts ${RAFTARIUM_TRANSLATIONS}/raftarium_en.ts
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} VERBATIM)
qt_add_lrelease(raftarium_gui_models QM_FILES_OUTPUT_VARIABLE RAFTARIUM_QM_FILES NO_GLOBAL_TARGET
  TS_FILES ${RAFTARIUM_TRANSLATIONS}/raftarium_en.ts ${RAFTARIUM_TRANSLATIONS}/raftarium_zh_CN.ts)
qt_add_resources(raftarium_gui_models raftarium_translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${RAFTARIUM_QM_FILES})
