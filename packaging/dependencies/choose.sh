#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# ./dev sources these functions, which choose between the system's libraries and conda-forge's.
# resources/guide/reference/installing.md has the rules.

environment=''  # the folder of the conda environment, if one is in use
dependencies_chosen=''

# Prints a variable of a build directory's CMake cache: cached BUILD NAME
cached() { sed -n "s/^$2:[A-Z]*=//p" "$1/CMakeCache.txt" 2>/dev/null || true; }

# Prints what the system lacks, however its libraries were installed.
missing_from_system() {
  local program trial
  for program in ninja python3; do
    command -v "$program" >/dev/null || { echo "  $program is not installed"; return 0; }
  done
  trial=$(mktemp -d)
  CXX=$(find_gcc) cmake -S . -B "$trial" -G Ninja >"$trial/log" 2>&1 || { echo "  CMake reports:"; sed -n '/^CMake Error/,$s/^  /    /p' "$trial/log" | sed -n '/[^ ]/p'; }
  rm -rf "$trial"
}

# Succeeds if the system has the dependencies, after installing them if possible. Otherwise it prints the reasons.
use_system() {
  local missing
  apt_install all build run && return 0
  missing=$(toolchain_problem)
  if [[ -n $missing ]]; then
    [[ ${RAFTARIUM_DEPS:-} == system ]] || missing+=", so the tools and libraries must come from conda-forge"
    say "$missing."
    return 1
  fi
  [[ ! -f $1/build.ninja || -n $(cached "$1" RAFTARIUM_ENVIRONMENT) ]] || return 0
  missing=$(missing_from_system)
  [[ -n $missing ]] || return 0
  say "The system lacks some dependencies:"
  printf '%s\n  %s\n' "$missing" "${apt_error:?}" >&2
  return 1
}

offer_choices() {
  local with_conda="install micromamba, mamba or conda (https://conda-forge.org/download/), open a new terminal that has it on
    the PATH, and run this command again"
  if has_conda_environment || conda_program >/dev/null; then with_conda="run this command again"; fi
  die "$1. Nothing was built. Choose one of these:
  * Without root: $with_conda${RAFTARIUM_DEPS:+ with RAFTARIUM_DEPS=conda}.
    The dependencies then come from conda-forge: ${conda_size:?}.
  * With the system's packages (RAFTARIUM_DEPS=system): install GCC ${min_gcc:?} and CMake ${min_cmake:?}. On Debian or Ubuntu, root can then
    add the rest with \"./dev need build run\". Elsewhere, install the equivalents of those two groups in packaging/debian-packages.txt.
    On Debian 12, packaging/install_toolchain.sh installs that GCC and CMake; it needs root and micromamba.
  * In a container, with Docker or Podman: run \"packaging/in_container.sh run\". The app opens in a browser tab."
}

use_conda() {
  if ! has_conda_environment; then
    conda_program >/dev/null || offer_choices "cannot find micromamba, mamba or conda, which would create $(conda_folder)"
    create_conda_environment
  fi
  environment=$(conda_folder)
  export PATH=$environment/bin:$PATH CXX=$environment/bin/g++
  # These would mix the libraries of another Qt or environment into ours.
  unset CONDA_PREFIX LD_LIBRARY_PATH PKG_CONFIG_PATH PYTHONHOME PYTHONPATH QML_IMPORT_PATH QML2_IMPORT_PATH QT_PLUGIN_PATH
}

# A build directory keeps its choice. A new one reuses an existing environment instead of installing system packages.
prefers_conda() {
  if [[ -f $1/build.ninja ]]; then
    [[ -n $(cached "$1" RAFTARIUM_ENVIRONMENT) ]]
  else
    has_conda_environment && { ! has_apt || [[ -n $(missing_packages build run) ]]; }
  fi
}

# Sets CXX to a recent GCC, if there is one. A build directory keeps its compiler unless CXX names another: choose_compiler BUILD
choose_compiler() {
  local previous='' found
  [[ -n $(cached "$1" RAFTARIUM_ENVIRONMENT) ]] || previous=$(cached "$1" CMAKE_CXX_COMPILER)
  found=$(find_gcc "$previous") || return 0
  [[ -z ${CXX:-} ]] || is_at_least "$(gcc_version "$CXX")" "$min_gcc" || say "Ignoring CXX=$CXX, because it is not GCC $min_gcc or newer."
  export CXX=$found
}

toolchain_id() { echo "$CXX $(gcc_version "$CXX"), CMake $(cmake_version)"; }

# Provides the tools and libraries of a build directory, and empties it if it was configured with others: choose_dependencies BUILD
choose_dependencies() {
  [[ -z $dependencies_chosen ]] || return 0
  dependencies_chosen=1
  choose_compiler "$1"
  case ${RAFTARIUM_DEPS:-} in
    conda) use_conda ;;
    system) use_system "$1" || offer_choices "RAFTARIUM_DEPS=system allows only the system's packages" ;;
    '') if prefers_conda "$1" || ! use_system "$1"; then use_conda; fi ;;
    *) die "RAFTARIUM_DEPS=$RAFTARIUM_DEPS: expected conda or system" ;;
  esac
  [[ -n $environment ]] || choose_compiler "$1"  # apt may just have installed one
  if [[ -f $1/CMakeCache.txt && "$(cached "$1" RAFTARIUM_ENVIRONMENT) $(cached "$1" RAFTARIUM_TOOLCHAIN)" != "$environment $(toolchain_id)" ]]; then
    say "Rebuilding $1, because it was built with other tools or libraries."
    rm -rf "$1"
  fi
}
