# SPDX-License-Identifier: Apache-2.0
"""Runs the real app on a virtual display, with clusters and settings in a temporary folder."""

import contextlib
import json
import os
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from PIL import Image, ImageGrab

WIDTH, HEIGHT = 1440, 860


def wait_for(condition: Callable[[], object], what: str, seconds: float = 90) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out waiting for {what}")
        time.sleep(0.2)


class Stage:
    def __init__(self, programs: Path, folder: Path, display: str) -> None:
        self.programs = programs
        self.folder = folder
        self.display = display
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("ETCD", "QT_"))}
        self.environment.update(DISPLAY=display, QT_QPA_PLATFORM="xcb", HOME=str(folder))
        for name in ("DATA_HOME", "CONFIG_HOME", "CACHE_HOME", "RUNTIME_DIR"):
            self.environment[f"XDG_{name}"] = str(folder)

    def run(self, *command: str | Path) -> str:
        return subprocess.run(command, env=self.environment, check=True, stdout=subprocess.PIPE, text=True).stdout

    def input(self, *words: str | int) -> None:
        """Sends xdotool's mouse or keyboard input, and leaves time for the animation that follows."""
        self.run("xdotool", *map(str, words))
        time.sleep(0.8)

    def click(self, x: int, y: int) -> None:
        self.input("mousemove", x, y, "click", 1)

    def app_command(self, *options: str | Path) -> list[str | Path]:
        return [self.programs / "raftarium", "--size", f"{WIDTH}x{HEIGHT}", *options]

    @contextlib.contextmanager
    def window(self, *options: str | Path) -> Iterator[None]:
        with subprocess.Popen(self.app_command(*options), env=self.environment) as app:
            try:
                found = self.run("timeout", "60", "xdotool", "search", "--sync", "--onlyvisible", "--pid", str(app.pid))
                self.input("windowfocus", "--sync", found.split()[0])
                time.sleep(3)
                yield
            finally:
                app.terminate()

    def grab(self, file: Path) -> None:
        self.input("mousemove", WIDTH - 1, HEIGHT - 1)  # so that nothing is hovered
        time.sleep(1)
        save_png(ImageGrab.grab(xdisplay=self.display), file)

    def screenshot(self, file: Path, *options: str | Path) -> None:
        self.run(*self.app_command(*options, "--screenshot", file))
        with Image.open(file) as image:
            save_png(image, file)


def save_png(image: Image.Image, file: Path) -> None:
    image.convert("RGB").save(file, optimize=True)


class Cluster:
    """A local cluster that is started on entry and destroyed on exit."""

    def __init__(self, stage: Stage, name: str, *options: str | Path) -> None:
        self.stage, self.name, self.options = stage, name, options
        self.directory = stage.folder / "raftarium" / "clusters" / name

    def __enter__(self) -> "Cluster":
        self.stage.run(self.stage.programs / "raftariumctl", "cluster", "start", self.name, "--detach", *self.options)
        return self

    def __exit__(self, *_: object) -> None:
        self.ctl("cluster", "stop")
        self.stage.run(self.stage.programs / "raftariumctl", "cluster", "destroy", self.name, "--yes")

    def command(self, *words: str | Path) -> list[str | Path]:
        return [self.stage.programs / "raftariumctl", f"--cluster={self.name}", *words]

    def ctl(self, *words: str | Path) -> str:
        return self.stage.run(*self.command(*words))

    def put(self, key: str, value: str) -> None:
        self.ctl("put", "--command-timeout=60s", key, value)

    def nodes(self) -> list[dict[str, Any]]:
        return json.loads(self.ctl("cluster", "status", "-w", "json"))["nodes"]

    def leader(self) -> str:
        """Returns the name of the leader with the highest term, or an empty string."""
        leaders = [node for node in self.nodes() if node.get("role") == "leader"]
        return max(leaders, key=lambda node: node["term"])["name"] if leaders else ""


@contextlib.contextmanager
def open_stage(programs: Path) -> Iterator[Stage]:
    command = ["Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", f"{WIDTH}x{HEIGHT}x24"]
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout is not None
            yield Stage(programs, Path(folder), ":" + server.stdout.readline().strip())
        finally:
            server.terminate()
