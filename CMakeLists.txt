# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 4.4)
project(Raftarium VERSION 0.1.0 LANGUAGES CXX)

if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set_property(CACHE CMAKE_BUILD_TYPE PROPERTY VALUE Release)
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)
set_property(GLOBAL PROPERTY USE_FOLDERS ON)

option(RAFTARIUM_GUI "Build the desktop app" ON)
option(RAFTARIUM_TESTS "Build the tests" ON)
option(RAFTARIUM_FUZZERS "Build the libFuzzer targets (clang)" OFF)
option(RAFTARIUM_WERROR "Treat compiler warnings as errors" OFF)
set(RAFTARIUM_SANITIZE "" CACHE STRING "Sanitizers for -fsanitize=, such as address,undefined or thread")
set(RAFTARIUM_ENVIRONMENT "" CACHE PATH "The conda environment that ./dev chose for this build, if any")
set(RAFTARIUM_TOOLCHAIN "" CACHE STRING "The compiler and CMake that ./dev chose for this build")

include(GNUInstallDirs)
# Our own CMake modules are in packaging/cmake: the libraries that we need, ccache and unity builds, and what is optimized.
include(packaging/cmake/dependencies.cmake)
include(packaging/cmake/compiler_cache.cmake)
include(packaging/cmake/optimization.cmake)

# Each of these wrappers corrects one header of another project: it turns off a warning there, or saves compile time.
include_directories(BEFORE SYSTEM packaging/cmake/header_wrappers)

# Every unused library would slow down the start of a program.
add_link_options(LINKER:--as-needed)
find_program(MOLD mold)
if(MOLD)
  execute_process(COMMAND ${MOLD} --version OUTPUT_VARIABLE MOLD_VERSION)
endif()
# With mold 2.30, which Ubuntu 24.04 has, programs that use Protobuf can crash at startup (rui314/mold#1247).
if(MOLD AND NOT MOLD_VERSION MATCHES "^mold 2\\.30\\.")
  # mold 2.40 cannot read the linker script through which GCC 16 adds libatomic, which none of our code needs.
  add_link_options(-fuse-ld=mold $<$<CXX_COMPILER_ID:GNU>:-fno-link-libatomic>)
  # Other linkers depend on the order of archives, which the packages' CMake files do not state completely.
  if(RAFTARIUM_QUICK_BUILD)
    raftarium_link_grpc_statically()
    add_link_options(LINKER:--gc-sections)
  endif()
endif()

# The warnings for our code. The code that protoc generates does not link this.
add_library(raftarium_warnings INTERFACE)
target_compile_options(raftarium_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wno-sign-conversion
  -Wnon-virtual-dtor -Woverloaded-virtual)
if(RAFTARIUM_WERROR)
  target_compile_options(raftarium_warnings INTERFACE -Werror)
endif()
if(RAFTARIUM_FUZZERS)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES "Clang")
    message(FATAL_ERROR "RAFTARIUM_FUZZERS needs clang: use the preset \"fuzz\" (./dev fuzz)")
  endif()
  # Coverage of all code, the sanitizers of the fuzz preset; the targets alone link libFuzzer's main.
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()
if(RAFTARIUM_SANITIZE)
  add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
  # GCC's UBSan data needs so many relocations that they would be a third of each position-independent executable.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND RAFTARIUM_SANITIZE MATCHES undefined)
    string(APPEND CMAKE_EXE_LINKER_FLAGS " -no-pie")
  endif()
endif()
# Inlining within a library stays possible. -pthread everywhere, since it defines a macro (see the precompiled headers below).
add_compile_options(-pthread -fno-semantic-interposition)
# A fused multiply-add rounds once instead of twice, so a seed would give different results than on x86-64, whose baseline has none.
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  add_compile_options(-ffp-contract=off)
endif()

# Precompiled headers are shared: RAFTARIUM_EMPTY_SOURCE is the one source of a library that only owns some. An owner is compiled with
# our warnings, since GCC takes a precompiled header only where they define the same macros.
set(RAFTARIUM_EMPTY_SOURCE ${CMAKE_BINARY_DIR}/empty.cpp)
file(CONFIGURE OUTPUT ${RAFTARIUM_EMPTY_SOURCE} CONTENT "// Owns precompiled headers.\n")
set(RAFTARIUM_COMMON_HEADERS <absl/container/btree_map.h> <absl/container/btree_set.h> <absl/container/flat_hash_map.h>
  <absl/container/flat_hash_set.h> <algorithm> <array> <atomic> <chrono> <cmath> <condition_variable> <cstdint> <cstdio> <cstring>
  <deque> <filesystem> <fstream> <functional> <future> <limits> <map> <memory> <mutex> <optional> <set> <span> <sstream> <string>
  <string_view> <thread> <utility> <variant> <vector>)

# raftarium_layer(NAME DEPS ... [PRECOMPILED base|messages|services] [SOURCES a.cpp ...] [COLD pattern ...]) makes the static library
# raftarium_NAME from all sources in and below a folder of cluster/, or from SOURCES. PRECOMPILED names the library (raftarium_base, or
# one of cluster/CMakeLists.txt) whose precompiled headers they start from. The sources whose paths start with a COLD pattern are not
# performance-critical, and become a second library that a quick build does not optimize.
function(raftarium_layer name)
  cmake_parse_arguments(ARG "" "PRECOMPILED" "SOURCES;DEPS;PRIVATE_DEPS;COLD" ${ARGN})
  if(NOT ARG_SOURCES)
    file(GLOB_RECURSE ARG_SOURCES CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
  endif()
  if(ARG_COLD)
    list(JOIN ARG_COLD | pattern)
    set(cold ${ARG_SOURCES})
    list(FILTER cold INCLUDE REGEX "^(${pattern})")
    list(FILTER ARG_SOURCES EXCLUDE REGEX "^(${pattern})")
    raftarium_layer(${name}_cold PRECOMPILED ${ARG_PRECOMPILED} SOURCES ${cold} PRIVATE_DEPS raftarium_${name} ${ARG_PRIVATE_DEPS})
    raftarium_unoptimized(raftarium_${name}_cold)
    list(APPEND ARG_PRIVATE_DEPS raftarium_${name}_cold)
  endif()
  if(ARG_SOURCES)
    add_library(raftarium_${name} STATIC ${ARG_SOURCES})
    target_include_directories(raftarium_${name} PUBLIC ${PROJECT_SOURCE_DIR})
    target_link_libraries(raftarium_${name} PUBLIC ${ARG_DEPS} PRIVATE raftarium_warnings ${ARG_PRIVATE_DEPS})
    raftarium_link_first(raftarium_${name})
    if(ARG_PRECOMPILED)
      target_precompile_headers(raftarium_${name} REUSE_FROM raftarium_${ARG_PRECOMPILED})
    endif()
  else()
    add_library(raftarium_${name} INTERFACE)
    target_include_directories(raftarium_${name} INTERFACE ${PROJECT_SOURCE_DIR})
    target_link_libraries(raftarium_${name} INTERFACE ${ARG_DEPS})
  endif()
endfunction()

# raftarium_moc(TARGET): its classes are read by moc.
if(TARGET Qt6::moc)
  get_target_property(RAFTARIUM_QT_MOC Qt6::moc LOCATION)
  configure_file(gui/moc.sh.in moc.sh @ONLY FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
endif()
function(raftarium_moc target)
  set_target_properties(${target} PROPERTIES AUTOMOC ON AUTOMOC_EXECUTABLE ${PROJECT_BINARY_DIR}/moc.sh)
endfunction()

# What ./dev build adds to "all": see raftarium_not_for_tests.
add_custom_target(extras)

add_subdirectory(proto)
add_subdirectory(cluster)
if(RAFTARIUM_GUI)
  add_subdirectory(gui)
endif()
if(RAFTARIUM_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(RAFTARIUM_FUZZERS AND NOT RAFTARIUM_TESTS)
  add_subdirectory(tests/support)
  add_subdirectory(tests/fuzz)
endif()
add_subdirectory(packaging)
