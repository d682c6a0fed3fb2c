# What is installed besides the programs. packaging/README.md tells what packagers need to know.

# Manual pages and completions, written by a program that is linked with the tables of --help.
set(MANUAL ${CMAKE_CURRENT_BINARY_DIR}/manual)
set(RAFTARIUM_PROGRAMS raftariumctl raftarium-node)
add_executable(write_manual manual/write_manual.cpp)
target_link_libraries(write_manual PRIVATE raftarium_manual raftarium_node raftarium_warnings)
if(RAFTARIUM_GUI)
  list(APPEND RAFTARIUM_PROGRAMS raftarium)
  target_sources(write_manual PRIVATE ${PROJECT_SOURCE_DIR}/gui/app/startup/option_table.cpp)
  target_compile_definitions(write_manual PRIVATE RAFTARIUM_HAS_GUI)
  target_link_libraries(write_manual PRIVATE Qt6::Core)
endif()
raftarium_unoptimized(write_manual)
file(GLOB MANUAL_TEMPLATES CONFIGURE_DEPENDS manual/*.1.in)
add_custom_command(OUTPUT ${MANUAL}/written
  COMMAND ${CMAKE_COMMAND} -E make_directory ${MANUAL}
  COMMAND raftariumctl commands > ${MANUAL}/commands.json
  COMMAND write_manual ${MANUAL}/commands.json ${CMAKE_CURRENT_SOURCE_DIR}/manual ${MANUAL}
  COMMAND ${CMAKE_COMMAND} -E touch ${MANUAL}/written
  DEPENDS raftariumctl write_manual ${MANUAL_TEMPLATES} COMMENT "Writing the manual pages and completions" VERBATIM)

# All that `cmake --install` takes, and no test.
add_custom_target(programs ALL DEPENDS ${RAFTARIUM_PROGRAMS} raftarium-node-mutant ${MANUAL}/written)

foreach(program IN LISTS RAFTARIUM_PROGRAMS)
  install(FILES ${MANUAL}/man/${program}.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
  install(FILES ${MANUAL}/bash/${program} DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  install(FILES ${MANUAL}/zsh/_${program} DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions)
  install(FILES ${MANUAL}/fish/${program}.fish DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
endforeach()

set(DOCUMENTS ${CMAKE_INSTALL_DATADIR}/doc/raftarium)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${DOCUMENTS})
# Of libraries that are headers, and so are in the programs themselves. Where the system has their texts elsewhere, its own package of
# Raftarium names them.
foreach(library libcli11-dev nlohmann-json3-dev libboost-dev libutfcpp-dev)
  install(FILES /usr/share/doc/${library}/copyright DESTINATION ${DOCUMENTS}/licences RENAME ${library}.txt OPTIONAL)
endforeach()

if(RAFTARIUM_GUI)
  install(FILES ${PROJECT_SOURCE_DIR}/resources/icons/raftarium.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
  install(FILES ${PROJECT_SOURCE_DIR}/resources/icons/raftarium-16.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/16x16/apps
    RENAME raftarium.svg)
  install(FILES raftarium.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo RENAME local.raftarium.Raftarium.metainfo.xml)
  install(FILES raftarium-recording.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages)
  install(CODE "set(RAFTARIUM_BINDIR ${CMAKE_INSTALL_BINDIR})\nset(RAFTARIUM_DATADIR ${CMAKE_INSTALL_DATADIR})")
  install(SCRIPT install_desktop_file.cmake)
endif()
