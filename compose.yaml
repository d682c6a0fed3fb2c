# SPDX-License-Identifier: Apache-2.0
# "docker compose up" starts Raftarium and prints the address to open. It builds the image only if that is missing, so add
# --build after updating the source. resources/guide/en/mac-windows-servers.md describes the variables, which go in .env.
# packaging/in_container.sh starts the same container without Compose.
name: raftarium

services:
  raftarium:
    extends:
      file: packaging/compose-image.yaml
      service: ${RAFTARIUM_IMAGE:+ready-}image
    container_name: raftarium
    init: true
    cap_drop: [ALL]
    command: ["--port", "${RAFTARIUM_PORT:-6080}"]
    environment:
      RAFTARIUM_CLASS_ADDRESS: ${RAFTARIUM_CLASS_ADDRESS:-}
      TZ: ${TZ:-UTC}
    ports:
      - "127.0.0.1:${RAFTARIUM_PORT:-6080}:${RAFTARIUM_PORT:-6080}"
      - "${RAFTARIUM_CLASS_ADDRESS:-127.0.0.1}:8379:8379" # the live class, which listens only while you share
    volumes:
      - data:/home/student
      - type: bind
        source: ${RAFTARIUM_SHARED_FOLDER:-~/Raftarium}
        target: /home/student/Raftarium
        bind:
          create_host_path: true

volumes:
  data:
    name: raftarium-data
