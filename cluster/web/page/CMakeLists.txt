# The player is embedded in the programs, so exporting a page does not need Emscripten. Its bytes are compiled separately.
foreach(name player live)
  set(html ${PROJECT_SOURCE_DIR}/resources/player/${name}.html)
  set(source ${CMAKE_CURRENT_BINARY_DIR}/${name}_html.cpp)
  add_custom_command(OUTPUT ${source}
    COMMAND ${CMAKE_COMMAND} -DPLAYER=${html} -DLICENSE=${PROJECT_SOURCE_DIR}/LICENSE -DOUTPUT=${source}
      -P ${CMAKE_CURRENT_SOURCE_DIR}/embed_player.cmake
    DEPENDS ${html} ${PROJECT_SOURCE_DIR}/LICENSE license_notice.txt embed_player.cmake VERBATIM)
  set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
  list(APPEND embedded_pages ${source})
endforeach()
raftarium_layer(page PRECOMPILED messages SOURCES browser_encoding.cpp document_html.cpp page.cpp page_of_file.cpp sections.cpp ${embedded_pages}
  DEPS raftarium_observe nlohmann_json::nlohmann_json PRIVATE_DEPS ZLIB::ZLIB absl::strings)
