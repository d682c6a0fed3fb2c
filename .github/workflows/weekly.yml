# SPDX-License-Identifier: Apache-2.0
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  weekly:
    strategy:
      fail-fast: false
      matrix:
        check:
          - asan
          - asan-window
          - tsan
          - long
          - lint
          - arm64
          - debian forky
          - conda
          # The presets that no other job builds in full.
          - build optimized
          - build dev
          - build fuzz
    uses: ./.github/workflows/on-debian.yml
    with:
      command: .ci/weekly ${{ matrix.check }}
      minutes: 360

  # This job runs the README's commands as a new user with sudo. It gets no Chromium and only one etcd, so it skips some tests.
  ubuntu:
    strategy:
      fail-fast: false
      matrix:
        release: ["24.04", "26.04"]
    runs-on: ubuntu-24.04
    container:
      image: ubuntu:${{ matrix.release }}
      options: --init
    timeout-minutes: 120
    steps:
      - name: Create the user
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git sudo
          useradd --create-home --shell /bin/bash student
          echo 'student ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/student
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Install micromamba, because Ubuntu's GCC and CMake are too old
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - name: Run the app
        run: |
          cp -r . /home/student/raftarium
          chown -R student: /home/student/raftarium
          su - student -c 'raftarium/dev run --nodes 5 --at 8 --screenshot ~/five.png' > run.log || { cat run.log; exit 1; }
          packaging/check_first_run.py run.log /home/student/five.png
      - name: Run the tests
        run: su - student -c 'raftarium/dev test'

  # This job uses the runner's own Docker, as a user would.
  compose:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check both launchers against mock engines
        run: |
          compose=$(docker info --format '{{range .ClientInfo.Plugins}}{{if eq .Name "compose"}}{{.Path}}{{end}}{{end}}')
          RAFTARIUM_COMPOSE=${compose:?} python3 -B tests/build/test_in_container.py
      - name: Build and start
        run: .ci/weekly compose
      # The engine runs as root, and so does Compose below. The runner is another user, and keeps its connection to GitHub.
      - name: Start again without a network
        run: |
          uplink=$(ip route show default | awk '{ print $5; exit }')
          trap 'sudo iptables -D OUTPUT -o "$uplink" -m owner --uid-owner 0 -j REJECT' EXIT
          sudo iptables -I OUTPUT -o "$uplink" -m owner --uid-owner 0 -j REJECT
          sudo iptables -I DOCKER-USER -o "$uplink" -j REJECT
          if sudo docker pull debian:12; then echo "Docker Hub is still reachable."; exit 1; fi
          sudo .ci/weekly compose
