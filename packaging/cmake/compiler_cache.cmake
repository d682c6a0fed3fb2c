# SPDX-License-Identifier: Apache-2.0
# This file sets up ccache so that all checkouts and presets on a machine share their results. That works only while no source and no
# macro contains the checkout's path, which tests/build checks.

# __FILE__ and debug information name sources relative to the checkout.
add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=)

# A unity build compiles several sources as one, which more than halves the build time.
option(CMAKE_UNITY_BUILD "Compile several sources as one" ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 48)
set(CMAKE_UNITY_BUILD_RELOCATABLE ON)

# The fuzzers are built with Clang, whose precompiled headers are valid only in the checkout that made them.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  return()
endif()

# ccache then sees which precompiled header a source was compiled with.
add_compile_options(-fpch-preprocess)

find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
    # Do not run the preprocessor before each compilation.
    CCACHE_DEPEND=1
    # Huge pages and a larger cache of free blocks save the compiler about a tenth of its time.
    GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=16777216:glibc.malloc.tcache_count=2000
    # Precompiled headers need these.
    CCACHE_SLOPPINESS=pch_defines,time_macros
    # CI reuses results that were compiled without -Werror. ccache repeats their warnings, and .ci/run fails on those.
    CCACHE_IGNOREOPTIONS=-Werror
    ${CCACHE})
endif()
