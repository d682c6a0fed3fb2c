# SPDX-License-Identifier: Apache-2.0
# A quick build optimizes only the performance-critical code: the node, the clients, the observer, the file readers and the drawing.

option(RAFTARIUM_QUICK_BUILD "Optimize only the performance-critical code" OFF)

# raftarium_unoptimized(TARGET...) marks code that is not performance-critical. -O0 halves Clang's compile time, but saves GCC little
# over -O1.
function(raftarium_unoptimized)
  if(NOT RAFTARIUM_QUICK_BUILD)
    return()
  endif()
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE $<IF:$<CXX_COMPILER_ID:Clang>,-O0,-O1>)
    set_target_properties(${target} PROPERTIES RAFTARIUM_UNOPTIMIZED ON)
  endforeach()
endfunction()

# raftarium_link_first(LIBRARY) puts a static library before a program's own objects, unless it is unoptimized. The linker keeps the
# first copy of each template and inline function, so optimized code would otherwise call unoptimized copies.
function(raftarium_link_first library)
  target_link_options(${library} INTERFACE
    $<$<NOT:$<BOOL:$<TARGET_PROPERTY:${library},RAFTARIUM_UNOPTIMIZED>>>:$<TARGET_FILE:${library}>>)
endfunction()
