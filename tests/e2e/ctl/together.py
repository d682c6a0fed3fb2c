# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Runs both etcdctls against one server at once, to check that they share the same locks and elections."""
from __future__ import annotations

import signal
import subprocess
import time
from collections.abc import Callable

from lane import WITHIN_S, end_with_parent


class Running:
    def __init__(self, tool: str, host: str, *words: str) -> None:
        self.process = subprocess.Popen([tool, "--endpoints", host, *words], stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, text=True, preexec_fn=end_with_parent)

    def line(self) -> str:
        assert self.process.stdout
        return self.process.stdout.readline().strip()

    def interrupt(self) -> int:
        self.process.send_signal(signal.SIGINT)
        return self.process.wait(WITHIN_S)


def until(condition: Callable[[], bool]) -> bool:
    deadline = time.monotonic() + WITHIN_S
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.01)
    return True


def faults(real: str, ours: str, host: str) -> list[str]:
    """Returns the failures, if any."""
    def keys(prefix: str) -> int:
        listed = subprocess.run([real, "--endpoints", host, "get", "--prefix", prefix, "--keys-only"],
                                capture_output=True, text=True, timeout=WITHIN_S)
        return listed.stdout.count(prefix)

    wrong = []
    line: list[Running] = []
    for place, tool in enumerate((real, ours, real, ours)):
        line.append(Running(tool, host, "lock", "queue"))
        if not until(lambda: keys("queue/") == place + 1):
            return [f"number {place + 1} does not stand in the line for the lock"]
    for place, holder in enumerate(line):
        if not holder.line().startswith("queue/"):
            wrong.append(f"number {place + 1} did not get the lock in its turn")
        if keys("queue/") != len(line) - place:
            wrong.append(f"number {place + 1} holds the lock, but {keys('queue/')} keys are there")
        if code := holder.interrupt():
            wrong.append(f"number {place + 1} ends with {code}")
    gives_up = [Running(real, host, "lock", "queue")]
    gives_up[0].line()
    gives_up.append(Running(ours, host, "lock", "queue"))
    until(lambda: keys("queue/") == 2)
    if (code := gives_up[1].interrupt()) != 1 or keys("queue/") != 1:
        wrong.append(f"who gives up waiting ends with {code} and leaves {keys('queue/') - 1} keys")
    gives_up[0].interrupt()

    listener = Running(ours, host, "elect", "--listen", "vote")
    for tool, name in ((real, "first"), (ours, "second")):
        winner = Running(tool, host, "elect", "vote", name)
        if (heard := [listener.line(), listener.line()])[1] != name:
            wrong.append(f"who listens to the election hears {heard}, not {name}")
        winner.interrupt()
    listener.interrupt()
    return wrong
