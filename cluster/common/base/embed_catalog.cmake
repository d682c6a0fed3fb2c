# SPDX-License-Identifier: Apache-2.0
# Writes embeddedCatalog() (see catalog.h). Usage: cmake -DFOLDER=translations -DOUTPUT=file.cpp -P embed_catalog.cmake
cmake_minimum_required(VERSION 4.4)
file(GLOB files ${FOLDER}/raftarium_*.ts)
set(rows "")
foreach(file IN LISTS files)
  string(REGEX REPLACE ".*/raftarium_(.*)\\.ts" "\\1" language ${file})
  file(READ ${file} catalog)
  foreach(context IN ITEMS Course FileKind Message MissingRule Rules Schedule)
    string(FIND "${catalog}" "<name>${context}</name>" start)
    if(start EQUAL -1)
      continue()
    endif()
    string(SUBSTRING "${catalog}" ${start} -1 text)
    string(FIND "${text}" "</context>" length)
    string(SUBSTRING "${text}" 0 ${length} text)
    while(text MATCHES "<source>([^<]*)</source>[ \r\n]*<translation>([^<]*)</translation>(.*)")
      string(APPEND rows "    {\"${language}\", \"${context}\", R\"ts(${CMAKE_MATCH_1})ts\", R\"ts(${CMAKE_MATCH_2})ts\"},\n")
      set(text "${CMAKE_MATCH_3}")
    endwhile()
  endforeach()
endforeach()
string(ASCII 194 160 no_break_space)
set(entities quot apos lt gt "#xa0" amp)
set(characters "\"" "'" "<" ">" "${no_break_space}" "&")
foreach(entity character IN ZIP_LISTS entities characters)
  string(REPLACE "&${entity};" "${character}" rows "${rows}")
endforeach()
file(CONFIGURE OUTPUT ${OUTPUT} @ONLY CONTENT [[
#include "cluster/common/base/catalog.h"

constexpr raftarium::base::CatalogEntry kEntries[] = {
@rows@};
std::span<const raftarium::base::CatalogEntry> raftarium::base::embeddedCatalog() { return kEntries; }
]])
