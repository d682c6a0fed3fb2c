# SPDX-License-Identifier: Apache-2.0
# "docker compose up" builds Raftarium, starts it, and prints the address to open. gui/app/web/README.md describes the variables.
# packaging/in_container.sh starts the same container without Compose.
services:
  raftarium:
    build:
      context: .
      dockerfile: Containerfile
    image: raftarium
    pull_policy: build
    container_name: raftarium
    init: true
    cap_drop: [ALL]
    command: ["--port", "${RAFTARIUM_PORT:-6080}"]
    environment:
      RAFTARIUM_CLASS_ADDRESS: ${RAFTARIUM_CLASS_ADDRESS:-}
    ports:
      - "127.0.0.1:${RAFTARIUM_PORT:-6080}:${RAFTARIUM_PORT:-6080}"
      - "${RAFTARIUM_CLASS_ADDRESS:-127.0.0.1}:8379:8379" # the live class, which listens only while you share
    volumes:
      - data:/home/student
      - ${RAFTARIUM_SHARED_FOLDER:-~/Raftarium}:/home/student/Raftarium

volumes:
  data:
    name: raftarium-data
