#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Runs a ./dev command in a container, on a system that is not Linux or lacks the dependencies. It must work with macOS's bash 3.2 and BSD tools.
set -eo pipefail # bash 3.2 takes an empty array for an unset variable, so there is no -u
cd "$(dirname "$0")/.."
export MSYS_NO_PATHCONV=1 # Git for Windows would rewrite the container's paths
say() { printf '%s\n' "$*" >&2; }
die() { printf './dev: %s\n' "$*" >&2; exit 1; }

choose_engine() {
  local installed=''
  for engine in docker podman; do
    command -v "$engine" >/dev/null || continue
    "$engine" info >/dev/null 2>&1 && return 0
    installed=${installed:-$engine}
  done
  [[ -n $installed ]] || die "cannot find a container engine to run Raftarium in. Install Docker Desktop or Podman, and try again."
  die "$installed is not running. Start Docker Desktop, or run 'podman machine start', and try again."
}

# Prints a variable from the environment, or else from .env, as Compose does.
setting() {
  local from_file=dotenv_$1
  printf '%s' "${!1-${!from_file}}"
}

# Prints the text with $NAME, ${NAME}, ${NAME:-DEFAULT} and $$ replaced. Nothing in it is executed.
expand() {
  local text=$1 value name='[A-Za-z_][A-Za-z0-9_]*'
  local reference="^($name)|^[{]($name)(:-([^}]*))?[}]"
  while [[ $text == *\$* ]]; do
    printf '%s' "${text%%\$*}"
    text=${text#*\$}
    if [[ $text =~ $reference ]]; then
      value=$(setting "${BASH_REMATCH[1]}${BASH_REMATCH[2]}")
      printf '%s' "${value:-${BASH_REMATCH[4]}}"
      text=${text:${#BASH_REMATCH[0]}}
    else
      printf '$'
      text=${text#\$}
    fi
  done
  printf '%s' "$text"
}

# Sets dotenv_NAME for each NAME=VALUE in .env, which has Compose's syntax and may come from Notepad.
read_dotenv() {
  [[ -f .env ]] || return 0
  local LC_ALL=C number=0 line name value bom=$'\xef\xbb\xbf' space=$'([[:space:]]|\xc2\xa0|\xe3\x80\x80)'
  local ignored='^[[:space:]]*(#|$)' assignment='^[[:space:]]*(export[[:space:]]+)?([A-Za-z_][A-Za-z0-9_]*)[[:space:]]*[=:][[:space:]]*(.*)'
  local single_quoted="^'([^']*)'" double_quoted='^"(([^"\\]|\\.)*)"' trailing_space="$space\$"
  while IFS= read -r line || [[ -n $line ]]; do
    number=$((number + 1)) line=${line#"$bom"}
    [[ $line != $'\xff\xfe'* && $line != $'\xfe\xff'* ]] || die "cannot read .env, because it is UTF-16; save it as UTF-8"
    [[ ! $line =~ $ignored ]] || continue
    [[ $line =~ $assignment ]] || { say "Ignoring .env:$number, which is not of the form NAME=VALUE."; continue; }
    name=${BASH_REMATCH[2]} value=${BASH_REMATCH[3]}
    if [[ $value =~ $single_quoted ]]; then
      value=${BASH_REMATCH[1]}
    elif [[ $value =~ $double_quoted ]]; then
      value=$(expand "$(printf '%s\n' "${BASH_REMATCH[1]}" | LC_ALL=C sed -e 's/\\\$/$$/g' -e 's/\\\(["\\]\)/\1/g')")
    else
      [[ $value != [\"\']* ]] || die ".env:$number: the value of $name has no closing quote"
      value=${value%% \#*}
      while [[ $value =~ $trailing_space ]]; do value=${value%"${BASH_REMATCH[1]}"}; done
      value=$(expand "$value")
    fi
    eval "dotenv_$name=\$value" # only the name, which is an identifier, is evaluated
  done < .env
}

# checksum FILE_OR_FOLDER... prints one checksum of the files' names and contents, without those that .dockerignore names.
checksum() {
  local line ignored=()
  while read -r line; do
    [[ $line != \*\*/* ]] || ignored+=(-name "${line#*/}" -prune -o)
  done < .dockerignore
  find "$@" "${ignored[@]}" -type f -exec cksum {} + | LC_ALL=C sort | cksum | tr ' ' -
}

# build_image STAGE TAG CHECKSUM
build_image() {
  local base micromamba
  base=$(setting RAFTARIUM_BASE_IMAGE) micromamba=$(setting RAFTARIUM_MICROMAMBA_IMAGE)
  if [[ $engine == docker ]] && ! docker buildx version >/dev/null 2>&1; then
    say "Building the image needs Docker's buildx plugin. With Homebrew, run 'brew install docker-buildx' and follow its notes."
    return 1
  fi
  say "Building the image with $engine. The first time can take over half an hour."
  DOCKER_BUILDKIT=1 "$engine" build --file Containerfile --target "$1" --tag "$2" --label "raftarium.source=$3" \
    --build-arg "BASE=${base:-debian:12}" --build-arg "APT_MIRROR=$(setting RAFTARIUM_APT_MIRROR)" \
    --build-arg "MICROMAMBA=${micromamba:-mambaorg/micromamba:2}" --build-arg "CONDA_MIRROR=$(setting RAFTARIUM_CONDA_MIRROR)" \
    --build-arg "RAFTARIUM_JOBS=$(setting RAFTARIUM_JOBS)" . >&2
}

has_image() { "$engine" image inspect "$1" >/dev/null 2>&1; }

# update_image STAGE TAG INPUT... builds the image unless it was built from the same inputs. A build needs the internet
# even if all of its steps are cached, because it looks up the base image.
update_image() {
  local current answer
  current=$(checksum "${@:3}")
  if ! has_image "$2"; then
    build_image "$1" "$2" "$current" || die "cannot build the image. If a download failed, name mirrors in \
.env; see resources/guide/en/mac-windows-servers.md, or zh-CN for Chinese."
  elif [[ $("$engine" image inspect --format '{{index .Config.Labels "raftarium.source"}}' "$2" 2>/dev/null) != "$current" ]]; then
    say "The source has changed since the image was built."
    [[ $1 != app ]] || say "To start the old image instead, press Ctrl+C and run: RAFTARIUM_IMAGE=$2 ./dev run"
    build_image "$1" "$2" "$current" && return 0
    printf 'The build failed. Use the old image? [Y/n] ' >&2
    read -r answer || answer=n
    [[ $answer != [nN]* ]] || die "the old image was not started"
  fi
}

# Sets image to the name of the app's image, and provides that image.
choose_app_image() {
  image=$(setting RAFTARIUM_IMAGE)
  if [[ -z $image ]]; then
    image=raftarium
    # shellcheck disable=SC2046 # the lines are file patterns
    update_image app "$image" $(sed -n 's/^!//p' .dockerignore)
  elif ! has_image "$image"; then
    "$engine" pull "$image" >&2 ||
      die "RAFTARIUM_IMAGE names $image, which is not on this computer. Load it with '$engine load -i FILE'; '$engine images' lists the names."
  fi
}

# macOS and Windows ignore letter case, so ~/Raftarium may be the checkout ~/raftarium. Once the other folder exists, it
# stays in use, even after that checkout is deleted.
default_shared_folder() {
  local usual=$HOME/Raftarium other=$HOME/Raftarium-shared
  if [[ -d $other ]]; then
    echo "$other"
  elif [[ -f $usual/packaging/in_container.sh ]]; then
    say "$usual holds Raftarium's source, so it is not used as the shared folder. Move any files that you saved there to $other."
    echo "$other"
  else
    echo "$usual"
  fi
}

time_zone() {
  local zone link
  zone=$(setting TZ) link=$(readlink /etc/localtime) || true
  [[ -n $zone || $link != */zoneinfo/* ]] || zone=${link##*/zoneinfo/}
  echo "${zone:-UTC}"
}

# Starts the container of compose.yaml.
run_app() {
  local port folder class image running argument options=() arguments=() inside=/home/student/Raftarium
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
  port=${port:-6080} folder=${folder:-$(default_shared_folder)}
  if [[ $port == *[!0-9]* ]] || ((10#$port < 1024 || 10#$port > 65535)); then
    die "--port $port: expected a port from 1024 to 65535"
  fi
  [[ $folder/ != \~/* ]] || folder=$HOME${folder#\~}
  mkdir -p "$folder" || die "cannot create the shared folder $folder; choose another with --shared-folder"
  folder=$(cd "$folder" && pwd)
  set --
  for argument in "${arguments[@]}"; do
    [[ $argument != "$folder"/* ]] || argument=$inside${argument#"$folder"}
    set -- "$@" "$argument"
  done

  choose_engine
  running=$("$engine" container inspect --format '{{.State.Running}}' raftarium 2>/dev/null) || true
  [[ $running != true ]] ||
    die "Raftarium is already running. '$engine logs raftarium' shows its address, and '$engine stop raftarium' stops it."
  choose_app_image
  [[ $running != false ]] || "$engine" rm raftarium >/dev/null # Compose left it; the data is in the volume
  # This makes the user the owner of the files in the shared folder. Docker Desktop does so by itself.
  [[ $engine != podman ]] || options=("--userns=keep-id:uid=1000,gid=1000")
  say "The shared folder is $folder."
  exec "$engine" run --rm --init --cap-drop ALL --name raftarium "${options[@]}" \
    --env "RAFTARIUM_CLASS_ADDRESS=$class" --env "LANGUAGE=${LANG%%.*}" --env "TZ=$(time_zone)" \
    --publish "127.0.0.1:$port:$port" --publish "${class:-127.0.0.1}:8379:8379" \
    --volume raftarium-data:/home/student --volume "$folder:$inside" "$image" --port "$port" "$@"
}

# The build folder and the compiler cache are volumes, because a folder of the host is slow and may lack Unix sockets.
run_dev() {
  local options=()
  [[ ! -t 0 || ! -t 1 ]] || options=(--interactive --tty)
  choose_engine
  update_image development raftarium-development Containerfile dev packaging/debian-packages.txt packaging/dependencies \
    packaging/install_toolchain.sh packaging/use_apt_mirror.sh
  exec "$engine" run --rm --init "${options[@]}" --env RAFTARIUM_PRESET --env RAFTARIUM_LONG \
    --env "RAFTARIUM_JOBS=$(setting RAFTARIUM_JOBS)" \
    --volume "$PWD:/src" --volume raftarium-build:/src/build --volume raftarium-cache:/root/.cache \
    raftarium-development ./dev "$@"
}

read_dotenv
case $1 in
  run) shift; run_app "$@" ;;
  test | check | build | sim | fuzz | bench | format | lint | pictures | opener) run_dev "$@" ;;
  '' | help | --help)
    echo "On $(uname -s), ./dev runs these commands in a container, with Docker or Podman:"
    echo "  run     build the app if its source has changed, start it, and print the address to open in a browser; arguments go to the app"
    echo "  test    build and run every test; arguments go to ctest"
    echo "  check, build, sim, fuzz, bench, format, lint, pictures and opener work as CONTRIBUTING.md describes"
    ;;
  *) die "$1 is not a command on $(uname -s); see ./dev help" ;;
esac
