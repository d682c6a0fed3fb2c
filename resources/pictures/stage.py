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

from PIL import Image, ImageChops, ImageGrab

Point = tuple[int, int]
Box = tuple[int, int, int, int]

WIDTH, HEIGHT = 1280, 720
WINDOW: Box = (0, 0, WIDTH, HEIGHT)
CAPTION: Box = (20, 60, WIDTH - 20, 138)
FOLDER = Path(__file__).resolve().parent
SUFFIXES = {"en": "", "zh_CN": ".zh-CN"}  # of each language's files


def wait_for(condition: Callable[[], object], what: str, seconds: float = 120) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out waiting for {what}")
        time.sleep(0.2)


def difference(before: Image.Image, after: Image.Image, area: Box = WINDOW) -> Box | None:
    """Returns the box around the pixels that differ, relative to the area."""
    return ImageChops.difference(before.crop(area), after.crop(area)).getbbox()


class Stage:
    """Drives the app in one language, and saves that language's pictures."""

    def __init__(self, programs: Path, etcd: Path, language: str, folder: Path, display: str) -> None:
        self.programs, self.etcd, self.language, self.folder, self.display = programs, etcd, language, folder, display
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("ETCD", "QT_"))}
        self.environment.update(DISPLAY=display, QT_QPA_PLATFORM="xcb", HOME=str(folder))
        for name in ("DATA_HOME", "CONFIG_HOME", "CACHE_HOME", "RUNTIME_DIR"):
            self.environment[f"XDG_{name}"] = str(folder)

    def run(self, *command: str | Path) -> str:
        return subprocess.run(command, env=self.environment, check=True, stdout=subprocess.PIPE, text=True).stdout

    def screen(self) -> Image.Image:
        return ImageGrab.grab(xdisplay=self.display)

    def settle(self, seconds: float = 0.7) -> Image.Image:
        """Returns the screen once it has stayed the same for this long."""
        last, since = self.screen(), time.monotonic()

        def is_still() -> bool:
            nonlocal last, since
            previous, last = last, self.screen()
            box = difference(previous, last)
            if box and box[2] - box[0] > 2:  # wider than a blinking text cursor
                since = time.monotonic()
            return time.monotonic() - since >= seconds

        wait_for(is_still, "the window to stop changing")
        return last

    def send(self, *words: str | int) -> None:
        """Sends xdotool's mouse or keyboard input."""
        self.run("xdotool", *map(str, words))

    def act(self, *words: str | int) -> Image.Image:
        """Sends input to a window that is at rest, and returns the screen after the app has responded."""
        before = self.screen()
        self.send(*words)
        wait_for(lambda: difference(before, self.screen()), f"a response to {words}", 30)
        return self.settle()

    def click(self, point: Point) -> Image.Image:
        return self.act("mousemove", *point, "click", 1)

    def park_pointer(self) -> None:
        """Moves the pointer to where nothing is hovered."""
        self.send("mousemove", WIDTH - 1, HEIGHT - 1)

    def first_menu_item(self) -> Point:
        """Finds the first item of the open menu by highlighting it, because a menu opens wherever it has room."""
        box = difference(self.settle(), self.act("key", "Down"))
        assert box is not None
        return box[0] + 60, box[1] + 16

    def app_command(self, *options: str | Path) -> list[str | Path]:
        look = ("--size", f"{WIDTH}x{HEIGHT}", "--language", self.language, "--theme", "night")
        return [self.programs / "raftarium", *look, *options]

    @contextlib.contextmanager
    def window(self, *options: str | Path) -> Iterator[None]:
        self.park_pointer()
        with subprocess.Popen(self.app_command(*options), env=self.environment) as app:
            try:
                found = self.run("timeout", "60", "xdotool", "search", "--sync", "--onlyvisible", "--pid", str(app.pid))
                self.send("windowfocus", "--sync", found.split()[0])
                wait_for(lambda: self.screen().getcolors() is None, "the window's contents")  # more than 256 colors
                yield
            except Exception:
                evidence = Path(tempfile.mkdtemp(prefix="raftarium-pictures-")) / "failure.png"
                self.screen().save(evidence)
                print(f"The window at the time of the failure is saved in {evidence}")
                raise
            finally:
                app.terminate()

    def file(self, name: str, extension: str) -> Path:
        return FOLDER / f"{name}{SUFFIXES[self.language]}.{extension}"

    def save(self, name: str, image: Image.Image) -> None:
        """Saves a picture with 256 colors, because the program embeds it."""
        small = image.convert("RGB").quantize(method=Image.Quantize.LIBIMAGEQUANT, dither=Image.Dither.NONE)
        small.save(self.file(name, "png"), optimize=True)

    def grab(self, name: str) -> None:
        """Saves the window once it is at rest."""
        self.park_pointer()
        self.save(name, self.settle(seconds=2))

    def screenshot(self, name: str, *options: str | Path) -> None:
        """Saves the picture that the app takes of itself."""
        self.park_pointer()
        file = self.folder / "screenshot.png"
        self.run(*self.app_command(*options, "--screenshot", file))
        with Image.open(file) as image:
            self.save(name, image)


class Cluster:
    """Controls the stage's local cluster through raftariumctl."""

    name = "demo"

    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.directory = stage.folder / "raftarium" / "clusters" / self.name

    def ctl(self, *words: str | Path) -> str:
        return self.stage.run(self.stage.programs / "raftariumctl", f"--cluster={self.name}", *words)

    def query(self, what: str) -> Any:
        return json.loads(self.ctl("cluster", what, "-w", "json"))

    def put(self, key: str, value: str) -> None:
        self.ctl("put", "--command-timeout=60s", key, value)

    def nodes(self) -> list[dict[str, Any]]:
        return self.query("status")["nodes"]

    def leader(self) -> str:
        """Returns the name of the leader with the highest term, or an empty string."""
        leaders = [node for node in self.nodes() if node.get("role") == "leader"]
        return max(leaders, key=lambda node: node["term"])["name"] if leaders else ""

    def seconds(self) -> float:
        """Returns the time on the cluster's clock."""
        return self.query("clock")["seconds"]

    def finish_heartbeats(self) -> None:
        """Waits for a pause, and steps until no message is in flight, so that a click cannot hit a heartbeat."""
        wait_for(lambda: not self.query("clock")["running"], "the pause")
        while self.query("held"):
            self.ctl("cluster", "clock", "step", "--messages")

    def run_for(self, seconds: float) -> None:
        end = self.seconds() + seconds
        wait_for(lambda: self.seconds() >= end, "the cluster's clock")


@contextlib.contextmanager
def background_cluster(stage: Stage, *options: str | Path) -> Iterator[Cluster]:
    """Runs a cluster of three nodes without the app."""
    cluster = Cluster(stage)
    cluster.ctl("cluster", "start", cluster.name, "--detach", "--nodes", "3", *options)
    try:
        yield cluster
    finally:
        cluster.ctl("cluster", "stop")


@contextlib.contextmanager
def free_play(stage: Stage) -> Iterator[Cluster]:
    """Opens the app on an empty, rewindable cluster of five nodes, with n1 as the leader."""
    cluster = Cluster(stage)
    cluster.ctl("cluster", "create", cluster.name)
    with stage.window("--open", cluster.name):
        wait_for(lambda: "5 of 5 up" in cluster.ctl("cluster", "list"), "the nodes to start")
        wait_for(cluster.leader, "a leader")
        cluster.run_for(3)
        if cluster.leader() != "n1":
            cluster.ctl("cluster", "transfer", "n1")
        cluster.run_for(5)  # the nodes write their startup entries, and the votes fade
        yield cluster


@contextlib.contextmanager
def open_stage(programs: Path, etcd: Path, language: str) -> Iterator[Stage]:
    command = ["Xvfb", "-displayfd", "1", "-noreset", "-nolisten", "tcp", "-screen", "0", f"{WIDTH}x{HEIGHT}x24"]
    with tempfile.TemporaryDirectory() as folder, subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout is not None
            yield Stage(programs, etcd, language, Path(folder), ":" + server.stdout.readline().strip())
        finally:
            server.terminate()
