# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Both etcdutls restore the same snapshot with a revision bump. Each kind of server must start on each directory and
serve the same data."""
from __future__ import annotations

import re
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from lane import WITHIN_S, Lane, end_with_parent, free_port

BUMP = 1000


def started(server: str, folder: str, client: int, peer: int) -> subprocess.Popen[bytes]:
    urls = f"http://127.0.0.1:{client}", f"http://127.0.0.1:{peer}"
    log = Path(f"{folder}.log")
    with log.open("wb") as out:
        process = subprocess.Popen(
            [server, "--data-dir", folder, "--listen-client-urls", urls[0], "--advertise-client-urls", urls[0],
             "--listen-peer-urls", urls[1], "--initial-advertise-peer-urls", urls[1],
             "--initial-cluster", f"default={urls[1]}"], stdout=out, stderr=out, preexec_fn=end_with_parent)
    until = time.monotonic() + WITHIN_S
    while "ready to serve client requests" not in log.read_text(errors="replace"):
        if process.poll() is not None or time.monotonic() > until:
            break
        time.sleep(0.01)
    return process


def faults(real: str, ours: str, servers: list[str]) -> list[str]:
    """Returns the failures, if any."""
    lane = Lane(f"{real}/etcdctl", f"{real}/etcdutl", servers[0])
    try:
        for line in ("put a 1", "put a 2", "put b 3", "del b"):
            lane.run_plain(line)
        snapshot = Path(tempfile.mkdtemp(prefix="rft-")) / "all.db"
        lane.run_plain(f"snapshot save {snapshot}")
        revision = int(re.findall(r'"revision":(\d+)', lane.run_plain("get a -w json").stdout.decode())[0])
    finally:
        lane.stop()
    wrong: list[str] = []
    served: dict[str, str] = {}
    client, peer = free_port(), free_port()
    for tools in (real, ours):
        for server in servers:
            folder = str(snapshot.parent / f"{len(served)}")
            peers = f"http://127.0.0.1:{peer}"
            subprocess.run([f"{tools}/etcdutl", "snapshot", "restore", str(snapshot), "--data-dir", folder,
                            "--initial-cluster", f"default={peers}", "--initial-advertise-peer-urls", peers,
                            "--bump-revision", str(BUMP), "--mark-compacted"], capture_output=True, timeout=WITHIN_S)
            process = started(server, folder, client, peer)

            def says(*words: str) -> str:
                done = subprocess.run([f"{real}/etcdctl", "--endpoints", f"127.0.0.1:{client}", *words],
                                      capture_output=True, text=True, timeout=WITHIN_S)
                return done.stdout + "".join(line for line in done.stderr.splitlines() if line.startswith("Error"))

            served[f"{tools}, {server}"] = re.sub(r'"raft_term":\d+', "", says("get", "a", "-w", "json")) + \
                says("get", "a", "--rev=3") + says("endpoint", "hashkv")
            process.terminate()
            process.wait()
    shutil.rmtree(snapshot.parent, ignore_errors=True)
    expected = next(iter(served.values()))
    if f'"revision":{revision + BUMP}' not in expected or "has been compacted" not in expected:
        wrong.append(f"the revision after a restore is not {revision + BUMP}, or old ones are there:\n{expected}")
    return wrong + [f"restored by {who}:\n{what}\ninstead of\n{expected}" for who, what in served.items()
                    if what != expected]
