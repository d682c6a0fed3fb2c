file(GLOB RAFTARIUM_LESSON_SOURCES CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
# The app's button and menu labels, against which `lesson check` checks the labels that a lesson quotes.
set(RAFTARIUM_SCREEN_LABELS ${CMAKE_CURRENT_BINARY_DIR}/screen_labels.cpp)
set(RAFTARIUM_CHINESE ${PROJECT_SOURCE_DIR}/resources/translations/raftarium_zh_CN.ts)
add_custom_command(OUTPUT ${RAFTARIUM_SCREEN_LABELS}
  COMMAND ${CMAKE_COMMAND} -DTRANSLATIONS=${RAFTARIUM_CHINESE} -DOUTPUT=${RAFTARIUM_SCREEN_LABELS} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed_labels.cmake
  DEPENDS ${RAFTARIUM_CHINESE} embed_labels.cmake VERBATIM)
set_source_files_properties(${RAFTARIUM_SCREEN_LABELS} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
raftarium_layer(lesson PRECOMPILED messages SOURCES ${RAFTARIUM_LESSON_SOURCES} ${RAFTARIUM_SCREEN_LABELS}
  DEPS raftarium_laboratory raftarium_control nlohmann_json::nlohmann_json PRIVATE_DEPS raftarium_inspect raftarium_yaml)
raftarium_embed_files(lesson lessons lessonFiles)
raftarium_embed_files(lesson glossary glossaryFiles)
