# The player is embedded in the programs, so exporting a page does not need Emscripten. Its bytes are compiled separately.
find_package(ZLIB REQUIRED)
set(RAFTARIUM_PLAYER ${PROJECT_SOURCE_DIR}/resources/player/player.html)
set(RAFTARIUM_PLAYER_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/player_html.cpp)
add_custom_command(OUTPUT ${RAFTARIUM_PLAYER_SOURCE}
  COMMAND ${CMAKE_COMMAND} -DPLAYER=${RAFTARIUM_PLAYER} -DLICENSE=${PROJECT_SOURCE_DIR}/LICENSE -DOUTPUT=${RAFTARIUM_PLAYER_SOURCE}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/embed_player.cmake
  DEPENDS ${RAFTARIUM_PLAYER} ${PROJECT_SOURCE_DIR}/LICENSE license_notice.txt embed_player.cmake VERBATIM)
set_source_files_properties(${RAFTARIUM_PLAYER_SOURCE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
raftarium_layer(page PRECOMPILED messages SOURCES document_html.cpp page.cpp page_of_file.cpp sections.cpp ${RAFTARIUM_PLAYER_SOURCE}
  DEPS raftarium_observe nlohmann_json::nlohmann_json PRIVATE_DEPS ZLIB::ZLIB absl::strings)
