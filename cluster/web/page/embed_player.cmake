# SPDX-License-Identifier: Apache-2.0
# Writes the player into a C++ source, in pieces small enough for the compiler.
# Usage: cmake -DPLAYER=file.html -DLICENSE=LICENSE -DOUTPUT=file.cpp -P embed_player.cmake
cmake_minimum_required(VERSION 4.4)
file(READ ${PLAYER} hex HEX)
# A saved page is passed on by itself, so it carries the license notices of the code in it.
file(READ ${CMAKE_CURRENT_LIST_DIR}/license_notice.txt notice)
file(READ ${LICENSE} license)
string(HEX "<!--\n${notice}\n${license}-->\n" comment)
string(APPEND hex "${comment}")
string(LENGTH "${hex}" digits)
math(EXPR bytes "${digits} / 2")
string(REGEX REPLACE "(................................................................)" "\\1\n" hex "${hex}")
string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," hex "${hex}")
cmake_path(GET PLAYER STEM name)
file(WRITE ${OUTPUT} "// Made from resources/player.
#include \"cluster/web/page/page.h\"

namespace raftarium::page {

namespace {
const unsigned char kPlayer[${bytes}] = {
${hex}};
}

std::string_view ${name}Html() { return {reinterpret_cast<const char*>(kPlayer), sizeof kPlayer}; }

}  // namespace raftarium::page
")
