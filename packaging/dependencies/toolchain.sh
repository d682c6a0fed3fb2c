#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# ./dev sources these functions, which find a compiler and a CMake that are recent enough, wherever they were installed.

min_gcc=16 min_cmake=4.4

# Succeeds if a version is at least the minimum: is_at_least VERSION MINIMUM
is_at_least() { [[ -n $1 ]] && printf '%s\n' "$2" "$1" | sort --check=quiet --version-sort; }

# Prints the version of a GCC, or nothing for another compiler or a missing one. The command can have several words, as CXX can.
gcc_version() {
  $1 -E -P -x c++ - 2>/dev/null <<<'__clang__ __GNUC__ __GNUC_MINOR__' | awk '$1 == "__clang__" { print $2 "." $3 }' || true
}

cmake_version() { cmake --version 2>/dev/null | awk 'NR == 1 { print $3 }' || true; }

has_recent_cmake() { is_at_least "$(cmake_version)" "$min_cmake"; }

# Prints the first recent GCC among CXX, the named compilers and those on the PATH: find_gcc [COMPILER...]
# shellcheck disable=SC2120  # choose.sh names one
find_gcc() {
  local compiler
  for compiler in "${CXX:-}" "$@" g++ "g++-$min_gcc"; do
    if [[ -n $compiler ]] && is_at_least "$(gcc_version "$compiler")" "$min_gcc"; then
      command -v "$compiler" || echo "$compiler"
      return 0
    fi
  done
  return 1
}

# Prints a sentence, without its period, if the compiler or CMake is missing or too old.
toolchain_problem() {
  local needed=() found=() version
  if ! find_gcc >/dev/null; then
    version=$(gcc_version g++)
    needed+=("GCC $min_gcc") found+=("${version:+GCC }${version:-no GCC}")
  fi
  if ! has_recent_cmake; then
    version=$(cmake_version)
    needed+=("CMake $min_cmake") found+=("${version:+CMake }${version:-no CMake}")
  fi
  ((${#needed[@]})) || return 0
  echo "Raftarium needs ${needed[0]}${needed[1]:+ and ${needed[1]}}, but this system has ${found[0]}${found[1]:+ and ${found[1]}}"
}
