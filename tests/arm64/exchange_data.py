#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Kills the leader of three nodes on x86-64 and on arm64, and opens the data that each has written on the other.

Usage: exchange_data.py X86_PROGRAMS ARM64_PROGRAMS

.ci/check-arm64 sets up qemu-user and runs this script.
"""
import json
import os
import shutil
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

TIMEOUT_SECONDS = 120
NODES = "n1", "n2", "n3"
ELF_MACHINES = {"x86-64": 62, "arm64": 183}
# These have bytes that are negative in a signed char, and a value that is larger than any page.
BEFORE_KILL = {b"before": b"1", "键".encode(): "值".encode(), b"\xff\x80": bytes(range(256)), b"large": bytes(range(251)) * 400}
AFTER_KILL = {b"after": b"2"}
WRITTEN = BEFORE_KILL | AFTER_KILL


def require(condition: object, problem: str) -> None:
    if not condition:
        sys.exit(f"exchange_data: {problem}")


def run(*command: str | bytes | Path, stdin: bytes = b"", **variables: str) -> bytes:
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ETCD", "RAFTARIUM_CLUSTER"))}
    done = subprocess.run(command, input=stdin, env=environment | variables, capture_output=True, timeout=TIMEOUT_SECONDS)
    require(done.returncode == 0, f"{command} exited with {done.returncode}: {done.stderr.decode(errors='replace')}")
    return done.stdout


def etcdctl(node: dict[str, Any], *arguments: str | bytes | Path, stdin: bytes = b"") -> bytes:
    return run("etcdctl", f"--endpoints={node['clientUrl']}", "--dial-timeout=30s", "--command-timeout=30s", *arguments, stdin=stdin)


@dataclass
class System:
    architecture: str
    programs: Path

    def __str__(self) -> str:
        return self.architecture

    def ctl(self, home: Path, *arguments: str | Path) -> bytes:
        return run(self.programs / "raftariumctl", *arguments, XDG_DATA_HOME=str(home))


@dataclass
class Cluster:
    system: System
    home: Path

    def command(self, *arguments: str | Path) -> bytes:
        return self.system.ctl(self.home, "cluster", *arguments)

    def running_nodes(self) -> list[dict[str, Any]]:
        return [node for node in json.loads(self.command("status", "-w", "json"))["nodes"] if node["state"] == "running"]

    def wait_for_leader(self, running: int = 3) -> dict[str, Any]:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while True:
            nodes = self.running_nodes()
            if sorted(node.get("role", "") for node in nodes) == ["follower"] * (running - 1) + ["leader"]:
                return next(node for node in nodes if node["role"] == "leader")
            require(time.monotonic() < deadline, f"{running} nodes on {self.system} have not elected a leader: {nodes}")
            time.sleep(0.2)

    def put(self, pairs: dict[bytes, bytes], running: int = 3) -> None:
        leader = self.wait_for_leader(running)
        for key, value in pairs.items():
            etcdctl(leader, "put", key, stdin=value)

    def verify(self, pairs: dict[bytes, bytes]) -> None:
        self.wait_for_leader()
        for node in self.running_nodes():
            found = etcdctl(node, "get", "", "--from-key")
            require(found == listing(pairs), f"{node['name']} on {self.system} has the wrong keys or values: {found[:200]!r}")


def listing(pairs: dict[bytes, bytes]) -> bytes:
    return b"".join(key + b"\n" + value + b"\n" for key, value in sorted(pairs.items()))


@contextmanager
def started(system: System, home: Path, *options: str | Path) -> Iterator[Cluster]:
    cluster = Cluster(system, home)
    cluster.command("start", "demo", "--detach", *options)
    try:
        yield cluster
    finally:
        cluster.command("stop")


def write_data(system: System, folder: Path) -> None:
    with started(system, folder / "home", "--nodes", "3", "--pace", "etcd", "--rewindable") as cluster:
        cluster.put(BEFORE_KILL)
        killed = cluster.wait_for_leader()
        cluster.command("kill", killed["name"])
        cluster.put(AFTER_KILL, running=2)
        leader = cluster.wait_for_leader(running=2)
        require(leader["term"] > killed["term"], f"the term has not increased on {system}")
        cluster.command("restart", killed["name"])
        cluster.verify(WRITTEN)
        cluster.command("save", folder / "saved.situation")
        system.ctl(cluster.home, "trace", "record", "--for", "2s", folder / "saved.raftrace")
        etcdctl(leader, "snapshot", "save", folder / "snapshot.db")
    print(f"{system}: {leader['name']} replaced the killed leader {killed['name']}, and all three nodes have every write", flush=True)


def read_data(writer: System, reader: System, folder: Path, work: Path) -> None:
    member, snapshot = folder / "home/raftarium/clusters/demo/n1", folder / "snapshot.db"
    for command, path in ("wal", member), ("db", member), ("db", snapshot), ("trace", folder / "saved.raftrace"):
        expected, found = (system.ctl(work, command, "dump", path, "-w", "json") for system in (writer, reader))
        require(expected and found == expected, f"'{command} dump {path.name}' differs between {writer} and {reader}")

    shutil.copytree(folder / "home", work / "copy")
    with started(reader, work / "copy") as cluster:
        cluster.put({b"moved": b"3"})
        cluster.command("defragment", "n1")
        cluster.verify(WRITTEN | {b"moved": b"3"})
        for name in NODES:
            cluster.command("stop", name)
        cluster.command("restore", snapshot)
        for name in NODES:
            cluster.command("restart", name)
        cluster.verify(WRITTEN)

    with started(reader, work / "situation", "--from", folder / "saved.situation") as cluster:
        # A rewind replays the writer's run, and fails unless every node repeats its digests.
        saved_seconds = json.loads(cluster.command("status", "-w", "json"))["clock"]["seconds"]
        cluster.command("rewind", f"{saved_seconds - 0.001:.6f}")
        cluster.command("clock", "run")
        cluster.verify(WRITTEN)
    print(f"{reader}: opened the data directories, snapshot, recording and situation of {writer}", flush=True)


def main() -> None:
    require(len(sys.argv) == 3, "usage: exchange_data.py X86_PROGRAMS ARM64_PROGRAMS")
    x86, arm64 = System("x86-64", Path(sys.argv[1])), System("arm64", Path(sys.argv[2]))
    for system in x86, arm64:
        with open(system.programs / "raftarium-node", "rb") as program:
            (machine,) = struct.unpack_from("<H", program.read(20), 18)
        require(machine == ELF_MACHINES[system.architecture], f"the programs in {system.programs} are not for {system.architecture}")

    for writer, reader in (arm64, x86), (x86, arm64):
        with tempfile.TemporaryDirectory(prefix="raftarium-arm64-") as name:
            write_data(writer, Path(name, "written"))
            read_data(writer, reader, Path(name, "written"), Path(name, "read"))


if __name__ == "__main__":
    main()
