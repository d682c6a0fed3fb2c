set_source_files_properties(version.cpp PROPERTIES COMPILE_DEFINITIONS RAFTARIUM_VERSION="${PROJECT_VERSION}" SKIP_UNITY_BUILD_INCLUSION ON)
if(RAFTARIUM_SANITIZE)
  set_source_files_properties(audit.cpp PROPERTIES COMPILE_DEFINITIONS RAFTARIUM_SANITIZED SKIP_UNITY_BUILD_INCLUSION ON)
endif()
raftarium_layer(base PRIVATE_DEPS OpenSSL::Crypto)
target_include_directories(raftarium_base SYSTEM PRIVATE ${utfcpp_INCLUDE_DIR})
target_precompile_headers(raftarium_base PRIVATE ${RAFTARIUM_COMMON_HEADERS})

set(CATALOG_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/embedded_catalog.cpp)
file(GLOB CATALOGS CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/translations/*.ts)
add_custom_command(OUTPUT ${CATALOG_SOURCE}
  COMMAND ${CMAKE_COMMAND} -DFOLDER=${PROJECT_SOURCE_DIR}/resources/translations -DOUTPUT=${CATALOG_SOURCE} -P ${CMAKE_CURRENT_SOURCE_DIR}/embed_catalog.cmake
  DEPENDS ${CATALOGS} embed_catalog.cmake VERBATIM)
target_sources(raftarium_base PRIVATE ${CATALOG_SOURCE})

# Of the commit (commit.h). Git adds a line to its log of HEAD with each one: so a build that has nothing to do still does nothing.
set(RAFTARIUM_COMMIT "" CACHE STRING "The commit that --version names, where the source is no git checkout")
execute_process(COMMAND git rev-parse --path-format=absolute --git-path logs/HEAD WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  OUTPUT_VARIABLE RAFTARIUM_HEAD_LOG OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT EXISTS "${RAFTARIUM_HEAD_LOG}")
  set(RAFTARIUM_HEAD_LOG)
endif()
set(COMMIT_SOURCE ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
add_custom_command(OUTPUT ${COMMIT_SOURCE}
  COMMAND ${CMAKE_COMMAND} -DROOT=${PROJECT_SOURCE_DIR} "-DCOMMIT=${RAFTARIUM_COMMIT}"
    -DTEMPLATE=${CMAKE_CURRENT_SOURCE_DIR}/commit.cpp.in -DOUTPUT=${COMMIT_SOURCE} -P ${CMAKE_CURRENT_SOURCE_DIR}/write_commit.cmake
  DEPENDS ${RAFTARIUM_HEAD_LOG} commit.cpp.in write_commit.cmake COMMENT "Noting the commit" VERBATIM)
add_library(raftarium_commit STATIC ${COMMIT_SOURCE})
target_include_directories(raftarium_commit PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(raftarium_commit PRIVATE raftarium_warnings)
