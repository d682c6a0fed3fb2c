#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs a ./dev command in a container, on a system that is not Linux. It must work with macOS's bash 3.2 and BSD tools.
set -eo pipefail # bash 3.2 takes an empty array for an unset variable, so there is no -u
cd "$(dirname "$0")/.."
export MSYS_NO_PATHCONV=1 # Git for Windows would rewrite the container's paths
die() { printf './dev: %s\n' "$*" >&2; exit 1; }

choose_engine() {
  local installed=''
  for engine in docker podman; do
    command -v "$engine" >/dev/null || continue
    "$engine" info >/dev/null 2>&1 && return 0
    installed=${installed:-$engine}
  done
  [[ -n $installed ]] || die "on $(uname -s), Raftarium runs in a container. Install Docker Desktop or Podman, and try again."
  die "$installed is not running. Start Docker Desktop, or run 'podman machine start', and try again."
}

# build_image STAGE TAG
build_image() {
  choose_engine
  echo "Building the image with $engine. The first time takes up to half an hour." >&2
  "$engine" build --file Containerfile --target "$1" --tag "$2" . >&2
}

# Prints a variable from the environment, or else from the .env file, as Compose does.
setting() {
  local value=${!1}
  [[ -n $value || ! -f .env ]] || value=$(sed -n "s/^ *$1 *= *//p" .env | tail -n 1 | tr -d "\r\"'" | sed 's/ *$//')
  printf '%s' "$value"
}

# Starts the container of compose.yaml.
run_app() {
  local port folder class argument options=() arguments=() inside=/home/student/Raftarium
  port=$(setting RAFTARIUM_PORT) folder=$(setting RAFTARIUM_SHARED_FOLDER) class=$(setting RAFTARIUM_CLASS_ADDRESS)
  while (($#)); do
    case $1 in
      --port | --shared-folder) (($# > 1)) || die "$1 needs a value"; set -- "$1=$2" "${@:3}"; continue ;;
      --port=*) port=${1#*=} ;;
      --shared-folder=*) folder=${1#*=} ;;
      --listen | --listen=*) die "--listen works only on Linux. The container is reachable from this computer only." ;;
      *) arguments+=("$1") ;;
    esac
    shift
  done
  port=${port:-6080} folder=${folder:-$HOME/Raftarium}
  if [[ $port == *[!0-9]* ]] || ((10#$port < 1024 || 10#$port > 65535)); then
    die "--port $port: expected a port from 1024 to 65535"
  fi
  [[ $folder != \~/* ]] || folder=$HOME${folder#\~}
  mkdir -p "$folder" || die "cannot create the shared folder $folder; choose another with --shared-folder"
  folder=$(cd "$folder" && pwd)
  set --
  for argument in "${arguments[@]}"; do
    [[ $argument != "$folder"/* ]] || argument=$inside${argument#"$folder"}
    set -- "$@" "$argument"
  done

  build_image app raftarium
  case $("$engine" container inspect --format '{{.State.Running}}' raftarium 2>/dev/null) in
    true) die "Raftarium is already running. '$engine logs raftarium' shows its address, and '$engine stop raftarium' stops it." ;;
    false) "$engine" rm raftarium >/dev/null ;; # Compose left it; the data is in the volume
  esac
  # This makes the user the owner of the files in the shared folder. Docker Desktop does so by itself.
  [[ $engine != podman ]] || options=("--userns=keep-id:uid=1000,gid=1000")
  echo "The shared folder is $folder." >&2
  exec "$engine" run --rm --init --cap-drop ALL --name raftarium "${options[@]}" \
    --env "RAFTARIUM_CLASS_ADDRESS=$class" --env "LANGUAGE=${LANG%%.*}" \
    --publish "127.0.0.1:$port:$port" --publish "${class:-127.0.0.1}:8379:8379" \
    --volume raftarium-data:/home/student --volume "$folder:$inside" raftarium --port "$port" "$@"
}

# The build folder and the compiler cache are volumes, because a folder of the host is slow and may lack Unix sockets.
run_dev() {
  local options=()
  [[ ! -t 0 || ! -t 1 ]] || options=(--interactive --tty)
  build_image development raftarium-development
  exec "$engine" run --rm --init "${options[@]}" --env RAFTARIUM_PRESET --env RAFTARIUM_JOBS --env RAFTARIUM_LONG \
    --volume "$PWD:/src" --volume raftarium-build:/src/build --volume raftarium-cache:/root/.cache \
    raftarium-development ./dev "$@"
}

case $1 in
  run) shift; run_app "$@" ;;
  test | check | build | sim | fuzz | bench | format | lint | pictures | opener) run_dev "$@" ;;
  '' | help | --help)
    echo "On $(uname -s), ./dev runs these commands in a container, with Docker or Podman:"
    echo "  run     build the app, start it, and print the address to open in a browser; arguments go to the app"
    echo "  test    build and run every test; arguments go to ctest"
    echo "  check, build, sim, fuzz, bench, format, lint, pictures and opener work as CONTRIBUTING.md describes"
    ;;
  *) die "$1 is not a command on $(uname -s); see ./dev help" ;;
esac
