# SPDX-License-Identifier: Apache-2.0
"""Runs real etcd members in a temporary folder, as an operator would start them."""
import base64
import http.client
import json
import os
import random
import socket
import subprocess
import sys
import tempfile
import time
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).parents[2] / "runner"))
from skips import skip_without  # noqa: E402

PATIENCE_S = 120
ETCD = Path(os.environ.get("RAFTARIUM_ETCD35") or "etcd-3.5")


def wait_for(what: str, condition: Callable[[], Any], pause_s: float = 0.03) -> Any:
    deadline = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting for {what}")
        time.sleep(pause_s)
    return result


def b64(text: str | bytes) -> str:
    return base64.b64encode(text.encode() if isinstance(text, str) else text).decode()


class Cluster:
    def __init__(self, test: unittest.TestCase, size: int, election_ms: int = 500) -> None:
        skip_without(test, (ETCD / "etcdutl").exists(), "needs etcd 3.5")
        self.home = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="operator-")))
        test.addCleanup(self.kill)
        self.members = list(range(size))
        # No other test uses this loopback address, so the ports stay free between restarts.
        self.host = "127." + ".".join(str(random.SystemRandom().randrange(2, 250)) for _ in range(3))
        sockets = [socket.create_server((self.host, 0)) for _ in range(2 * size)]
        urls = [f"http://{self.host}:{each.getsockname()[1]}" for each in sockets]
        for each in sockets:
            each.close()
        self.client, self.peer = urls[:size], urls[size:]
        self.processes: dict[object, subprocess.Popen[bytes]] = {}
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("ETCD", "XDG_")) and "proxy" not in name.lower()} | {
            "PATH": f"{ETCD}:{os.environ['RAFTARIUM_BIN']}:{os.environ['PATH']}", "HOME": str(self.home), "XDG_RUNTIME_DIR": str(self.home),
            "QT_QPA_PLATFORM": "offscreen", "ETCD_HEARTBEAT_INTERVAL": "50", "ETCD_ELECTION_TIMEOUT": str(election_ms), "ETCD_BCRYPT_COST": "4"}

    def run(self, *command: str, check: bool = True) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(command, cwd=self.home, env=self.environment, text=True, capture_output=True, timeout=PATIENCE_S, check=False)
        assert not check or done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
        return done

    def json(self, *arguments: str) -> Any:
        return json.loads(self.run("raftariumctl", *arguments, "-w", "json").stdout)

    def etcdctl(self, line: str, check: bool = True, member: int = 0) -> subprocess.CompletedProcess[str]:
        return self.run("etcdctl", "--endpoints", self.client[member], *line.split(), check=check)

    def spawn(self, name: object, *command: str) -> None:
        with open(self.home / "log", "ab") as log:
            self.processes[name] = subprocess.Popen(command, cwd=self.home, env=self.environment, stdout=log, stderr=log)

    def identity(self, member: int) -> list[str]:
        return ["--name", f"m{member}", "--data-dir", f"d/m{member}", "--initial-advertise-peer-urls", self.peer[member],
                "--initial-cluster", ",".join(f"m{each}={self.peer[each]}" for each in self.members)]

    def launch(self, member: int, *flags: str, program: str = "etcd") -> None:
        self.spawn(member, program, *self.identity(member), "--listen-peer-urls", self.peer[member], "--listen-client-urls", self.client[member],
                   "--advertise-client-urls", self.client[member], *flags)

    def start(self, *members: int) -> None:
        for member in members or self.members:
            self.launch(member)
        for member in members or self.members:
            self.values(member)

    def kill(self, *names: object) -> None:
        for process in [self.processes.pop(name) for name in names or list(self.processes)]:
            process.kill()
            process.wait()

    def http(self, member: int, path: str, body: str | None = None) -> str:
        """Returns the response, or nothing if the request failed."""
        connection = http.client.HTTPConnection(self.client[member].removeprefix("http://"), timeout=PATIENCE_S)
        try:
            connection.request("GET" if body is None else "POST", path, body)
            response = connection.getresponse()
            return response.read().decode() if response.status == 200 else ""
        except OSError:
            return ""
        finally:
            connection.close()

    def call(self, member: int, method: str, **request: Any) -> Any:
        return json.loads(wait_for(method, lambda: self.http(member, f"/v3/{method}", json.dumps(request))))

    def put(self, key: str, value: str | bytes, member: int = 0) -> int:
        return int(self.call(member, "kv/put", key=b64(key), value=b64(value))["header"]["revision"])

    def values(self, member: int) -> dict[str, str]:
        rows = self.call(member, "kv/range", key="AA==", range_end="AA==").get("kvs", [])
        return {base64.b64decode(row["key"]).decode(): base64.b64decode(row["value"]).decode() for row in rows}
