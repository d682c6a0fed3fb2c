# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Starts members for the suites that need their own flags, and sends JSON requests to them.

Those suites are run as: SUITE PROGRAM PORT,PORT,... [unittest arguments], with six free loopback ports.
"""
import base64
import http.client
import json
import os
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

PROGRAM = sys.argv[1]
PORTS = [int(port) for port in sys.argv[2].split(",")]
IS_ETCD = Path(PROGRAM).name == "etcd"


def b64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def wait_until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "the condition did not become true"
        time.sleep(0.02)


class Member:
    def __init__(self, test: unittest.TestCase, *flags: str, index: int = 0, size: int = 1,
                 environment: dict[str, str] | None = None) -> None:
        folder = tempfile.TemporaryDirectory()
        test.addCleanup(folder.cleanup)
        self.port = PORTS[2 * index]
        self.url = f"http://127.0.0.1:{self.port}"
        self.log = Path(folder.name, "log")
        peers = [f"http://127.0.0.1:{port}" for port in PORTS[1:2 * size:2]]
        command = [PROGRAM, f"--name=n{index}", f"--data-dir={folder.name}/data", "--unsafe-no-fsync",
                   f"--listen-client-urls={self.url}", f"--advertise-client-urls={self.url}", "--bcrypt-cost=4",
                   f"--listen-peer-urls={peers[index]}", f"--initial-advertise-peer-urls={peers[index]}",
                   "--heartbeat-interval=20", f"--election-timeout={100 if size == 1 else 1000}",
                   "--initial-cluster=" + ",".join(f"n{i}={url}" for i, url in enumerate(peers)), *flags]
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log, env={**os.environ, **(environment or {})})
        test.addCleanup(self.process.wait)
        test.addCleanup(self.process.kill)

    def ready(self) -> "Member":
        def healthy() -> bool:
            assert self.process.poll() is None, self.log.read_text()
            try:
                return self.request("GET", "/health")[0] == 200
            except OSError:
                return False
        wait_until(healthy)
        return self

    def send(self, method: str, path: str, body: object = "", token: str = "") -> http.client.HTTPConnection:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method, path, body if isinstance(body, str) else json.dumps(body),
                               {"Authorization": token} if token else {})
        except OSError:
            connection.close()
            raise
        return connection

    def request(self, method: str, path: str, body: object = "", token: str = "") -> tuple[int, str]:
        return response_of(self.send(method, path, body, token))

    def call(self, path: str, body: object, token: str = "") -> Any:
        return json.loads(self.request("POST", "/v3/" + path, body, token)[1])

    def count(self, prefix: str) -> int:
        return int(self.call("kv/range", {"key": b64(prefix + "/"), "range_end": b64(prefix + "0")}).get("count", 0))

    def enable_auth(self) -> None:
        self.call("auth/role/add", {"name": "root"})
        self.call("auth/user/add", {"name": "root", "password": "p"})
        self.call("auth/user/grant", {"user": "root", "role": "root"})
        assert "header" in self.call("auth/enable", {})

    def log_in(self) -> str:
        return str(self.call("auth/authenticate", {"name": "root", "password": "p"})["token"])


def response_of(connection: http.client.HTTPConnection) -> tuple[int, str]:
    try:
        response = connection.getresponse()
        return response.status, response.read().decode()
    finally:
        connection.close()


def main() -> None:
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
