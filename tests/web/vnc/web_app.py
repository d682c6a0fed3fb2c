# SPDX-License-Identifier: Apache-2.0
"""Starts `raftarium --browser`, and uses its page in headless Chromium with real input events."""
import base64
import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar
from urllib.parse import urlsplit

sys.path.append(str(Path(__file__).parent.parent / "page"))
from browse import PATIENCE_S, Browser  # noqa: E402

T = TypeVar("T")
ALT, CTRL, META, SHIFT = 1, 2, 4, 8
# These are places in the app at 1366×768.
CLUSTER_TAB, KEYS_TAB, KILL_LEADER, PARTITION = (230, 28), (310, 28), (391, 643), (492, 643)
FRAME = "document.querySelector('iframe').contentDocument"
CANVAS = FRAME + ".querySelector('canvas')"


def wait_for(what: str, condition: Callable[[], T | None]) -> T:
    deadline = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"gave up waiting for {what}")
        time.sleep(0.05)
    return result


class Home:
    """A new user's home folder. RAFTARIUM_BIN has the programs, which may be wrappers that run them in an image."""

    def __init__(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="web-"))
        self.shared = self.folder / "Raftarium"
        self.shared.mkdir()
        self.environment = {"HOME": str(self.folder), "PATH": os.environ["PATH"], "LANG": "C.UTF-8"}

    def command(self, program: str, *arguments: str) -> list[str]:
        return [str(Path(os.environ["RAFTARIUM_BIN"]) / program), *arguments]

    def ctl(self, *arguments: str) -> str:
        return subprocess.run(self.command("raftariumctl", *arguments), env=self.environment, cwd=self.shared, text=True,
                              stdout=subprocess.PIPE, timeout=PATIENCE_S, check=True).stdout

    def leader(self) -> str | None:
        found = re.search(r"^(n\d) +running +\d+ +leader", self.ctl("cluster", "status"), re.MULTILINE)
        return found[1] if found else None

    def remove(self) -> None:
        shutil.rmtree(self.folder)


class App:
    def __init__(self, home: Home, *arguments: str) -> None:
        self.log = home.folder / "app.log"
        with self.log.open("w") as log:
            self.process = subprocess.Popen(home.command("raftarium", "--browser", "--port", "0", *arguments), text=True,
                                            env=home.environment, stdout=subprocess.PIPE, stderr=log, start_new_session=True)
        assert self.process.stdout is not None
        self.output = self.process.stdout
        self.url = self.output.readline().strip()
        if not self.url:
            raise RuntimeError(f"raftarium exited with status {self.stop()}: {self.log.read_text()}")
        self.port = urlsplit(self.url).port or 0
        self.query = urlsplit(self.url).query

    def processes(self) -> dict[int, list[str]]:
        """Returns the arguments of the app's process and of all its descendants, by process ID."""
        found = {}
        pids = [self.process.pid]
        for pid in pids:
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                found[pid] = Path(f"/proc/{pid}/cmdline").read_text().split("\0")
                for children in Path(f"/proc/{pid}/task").glob("*/children"):
                    with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                        pids += map(int, children.read_text().split())
        return found

    def stop(self) -> int:
        """Acts as Ctrl+C does. A terminal signals the whole process group, and a container engine only the app."""
        running = self.processes() if self.process.poll() is None else {}
        for pid, words in running.items():
            if Path(words[0]).name == "raftarium":
                (os.killpg if pid == self.process.pid else os.kill)(pid, signal.SIGINT)
        self.output.close()
        return self.process.wait(PATIENCE_S)


class Tab(Browser):
    def __init__(self, folder: Path) -> None:
        super().__init__(str(folder))
        self.call("Network.disable")  # it would copy every update of the display to the debugging pipe
        self.call("Emulation.setFocusEmulationEnabled", enabled=True)

    def set_screen(self, width: int, height: int, ratio: float = 1) -> None:
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=ratio, mobile=False)

    def load(self, url: str) -> None:
        self.run("window.old = true")
        self.call("Page.navigate", url=url)
        self.wait_for("!window.old && document.readyState === 'complete'")

    def show(self, url: str) -> None:
        self.load(url)
        self.wait_for("document.getElementById('notice').hidden")
        self.wait_until_filled()

    def reload(self) -> None:
        self.run("window.old = true")
        self.call("Page.reload")
        self.wait_for("!window.old && document.readyState === 'complete'")

    def wait_for(self, expression: str) -> Any:
        return wait_for(expression, lambda: self.run(expression))

    def wait_until_filled(self) -> None:
        """Waits until the display has one pixel for each device pixel, and the stage's layout reaches its far corner."""
        self.wait_for(f"{CANVAS}?.width === innerWidth * devicePixelRatio && {CANVAS}.height === innerHeight * devicePixelRatio")
        width, height = self.run("[innerWidth, innerHeight]")

        def timeline_is_in_corner() -> bool:
            margin, card = self.pixels(width - 60, height - 13)[0], self.pixels(width - 60, height - 20)[0]
            return 0 < margin[2] < card[2] - 10

        wait_for("the timeline at the bottom right", timeline_is_in_corner)

    def wait_until_typing(self, typing: bool = True) -> None:
        self.wait_for(f"{FRAME}.querySelector('textarea').readOnly === {json.dumps(not typing)}")

    def notice(self) -> str:
        return str(self.wait_for("(notice => !notice.hidden && notice.innerText)(document.getElementById('notice'))"))

    def mouse(self, kind: str, x: float, y: float) -> None:
        self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def click(self, x: float, y: float) -> None:
        self.mouse("mousePressed", x, y)
        self.mouse("mouseReleased", x, y)

    def drag(self, *points: tuple[float, float]) -> None:
        self.mouse("mousePressed", *points[0])
        for point in points[1:]:
            self.mouse("mouseMoved", *point)
        self.mouse("mouseReleased", *points[-1])

    def press(self, key: str, modifiers: int = 0) -> None:
        code = f"Key{key.upper()}" if len(key) == 1 and key.isalpha() else f"Digit{key}" if key.isdigit() else key
        event: dict[str, Any] = {"key": key, "code": code, "modifiers": modifiers}
        if len(key) == 1:
            event["windowsVirtualKeyCode"] = ord(key.upper()) if key.isalnum() else 0
        text = {"text": key} if len(key) == 1 and not modifiers & (CTRL | META) else {}
        held = [name for bit, name in ((ALT, "Alt"), (CTRL, "Control"), (META, "Meta"), (SHIFT, "Shift")) if modifiers & bit]
        for name in held:
            self.call("Input.dispatchKeyEvent", type="keyDown", key=name, code=name + "Left", location=1, modifiers=modifiers)
        self.call("Input.dispatchKeyEvent", type="keyDown", **event, **text)
        self.call("Input.dispatchKeyEvent", type="keyUp", **event)
        for name in held:
            self.call("Input.dispatchKeyEvent", type="keyUp", key=name, code=name + "Left", location=1)

    def type(self, text: str) -> None:
        for character in text:
            self.press(character)

    def compose(self, spelling: str, text: str) -> None:
        """Acts as an input method does."""
        self.call("Input.imeSetComposition", text=spelling, selectionStart=len(spelling), selectionEnd=len(spelling))
        self.call("Input.insertText", text=text)

    def clipboard(self, text: str | None = None) -> str:
        """Returns the browser's clipboard, after replacing it with `text` if given."""
        self.call("Browser.grantPermissions", permissions=["clipboardReadWrite", "clipboardSanitizedWrite"])
        if text is not None:
            self.run(f"navigator.clipboard.writeText({json.dumps(text)})")
        return str(self.run("navigator.clipboard.readText()"))

    def save_screenshot(self, path: Path) -> None:
        path.write_bytes(base64.b64decode(self.call("Page.captureScreenshot")["data"]))

    def script_errors(self) -> list[Any]:
        return [event["params"] for event in self.events if event["method"] == "Runtime.exceptionThrown"]

    def pixels(self, x: int, y: int, width: int = 1, height: int = 1) -> list[tuple[int, int, int]]:
        """Returns the display's colors in a rectangle that is given in CSS pixels."""
        area = f"...[{x}, {y}, {width}, {height}].map(length => Math.round(length * devicePixelRatio))"
        data = self.run(f"Array.from({CANVAS}.getContext('2d').getImageData({area}).data)")
        return list(zip(data[0::4], data[1::4], data[2::4]))

    def click_when_enabled(self, x: int, y: int) -> None:
        """In the night theme, the label of an enabled button is almost white."""
        wait_for(f"an enabled button at {x}, {y}", lambda: any(min(color) > 200 for color in self.pixels(x - 20, y - 6, 40, 12)))
        self.click(x, y)
