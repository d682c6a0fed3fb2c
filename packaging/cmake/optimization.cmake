# SPDX-License-Identifier: Apache-2.0
# A quick build optimizes only the performance-critical code: the node, the clients, the observer, the file readers and the drawing.

option(RAFTARIUM_QUICK_BUILD "Optimize only the performance-critical code" OFF)

# raftarium_unoptimized(TARGET...) marks code that is not performance-critical. Call it after the targets have their precompiled headers.
# Everything else has the same options as in a fully optimized build, so ccache compiles it once for both.
function(raftarium_unoptimized)
  if(NOT RAFTARIUM_QUICK_BUILD)
    return()
  endif()
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE -O0)
    set_target_properties(${target} PROPERTIES RAFTARIUM_UNOPTIMIZED ON)
    get_target_property(owner ${target} PRECOMPILE_HEADERS_REUSE_FROM)
    if(owner)
      raftarium_reuse_unoptimized_headers(${target} ${owner})
    endif()
  endforeach()
endfunction()

# raftarium_reuse_unoptimized_headers(TARGET OWNER) gives a target that is compiled with -O0 the precompiled headers of OWNER. GCC
# rejects headers that were precompiled at another optimization level, so a twin of an optimized OWNER precompiles them again.
function(raftarium_reuse_unoptimized_headers target owner)
  get_target_property(is_unoptimized ${owner} RAFTARIUM_UNOPTIMIZED)
  set(twin ${owner}_unoptimized)
  if(is_unoptimized)
    set(twin ${owner})
  elseif(NOT TARGET ${twin})
    add_library(${twin} STATIC EXCLUDE_FROM_ALL ${RAFTARIUM_EMPTY_SOURCE})
    foreach(name INCLUDE_DIRECTORIES LINK_LIBRARIES PRECOMPILE_HEADERS)
      get_property(value TARGET ${owner} PROPERTY ${name})
      set_property(TARGET ${twin} PROPERTY ${name} ${value})
    endforeach()
    target_compile_options(${twin} PRIVATE -O0)
  endif()
  set_target_properties(${target} PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM ${twin})
endfunction()

# raftarium_link_first(LIBRARY) puts a static library before a program's own objects, unless it is unoptimized. The linker keeps the
# first copy of each template and inline function, so optimized code would otherwise call unoptimized copies.
function(raftarium_link_first library)
  target_link_options(${library} INTERFACE
    $<$<NOT:$<BOOL:$<TARGET_PROPERTY:${library},RAFTARIUM_UNOPTIMIZED>>>:$<TARGET_FILE:${library}>>)
endfunction()

# A quick build links gRPC, Protobuf and Abseil statically if the system has all of their archives. Loading them as some fifty shared
# libraries takes almost half the time of a short command, and the tests start thousands. Installations and packages use the shared ones.
function(raftarium_link_grpc_statically)
  get_directory_property(libraries IMPORTED_TARGETS)
  list(FILTER libraries INCLUDE REGEX "^(absl|gRPC|protobuf|re2)::")
  set(found)
  foreach(library IN LISTS libraries)
    get_target_property(type ${library} TYPE)
    if(type MATCHES "^(SHARED|UNKNOWN)_LIBRARY$")
      get_target_property(file ${library} LOCATION)
      string(REGEX REPLACE "\\.so[.0-9]*$" ".a" archive_of_${library} "${file}")
      if(NOT EXISTS "${archive_of_${library}}")
        return()
      endif()
      list(APPEND found ${library})
    endif()
  endforeach()
  foreach(library IN LISTS found)
    set_target_properties(${library} PROPERTIES IMPORTED_CONFIGURATIONS RELEASE IMPORTED_LOCATION_RELEASE ${archive_of_${library}})
  endforeach()
endfunction()
