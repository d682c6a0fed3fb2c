# SPDX-License-Identifier: Apache-2.0
# Writes all YAML files of a folder into one C++ source. Usage: cmake -DFOLDER=dir -DLAYER=name -DFUNCTION=name -DOUTPUT=file.cpp -P embed_files.cmake
cmake_minimum_required(VERSION 4.4)
file(GLOB files ${FOLDER}/*.yaml)
list(SORT files)
set(out "#include \"cluster/common/yaml/embedded_file.h\"\n\n#include <vector>\n\nnamespace raftarium::${LAYER} {\n\n")
string(APPEND out "const std::vector<yaml::EmbeddedFile>& ${FUNCTION}() {\n    static const std::vector<yaml::EmbeddedFile> files{\n")
foreach(path IN LISTS files)
  get_filename_component(name ${path} NAME_WE)
  file(READ ${path} text)
  string(APPEND out "        {\"${name}\", R\"EMBEDDED(${text})EMBEDDED\"},\n")
endforeach()
string(APPEND out "    };\n    return files;\n}\n\n}\n")
file(WRITE ${OUTPUT} "${out}")
