#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Opens a page in headless Chromium through its debugging pipe, and prints the values of JavaScript expressions.

Usage: browse.py URL [--size 1440x900] [--dark] [--no-scripts] [--print] [--picture FILE.png]
with expressions as a JSON list on stdin
Prints {"results": [...], "problems": [...], "requests": [...], "seconds": until the page was ready}.
An expression such as "size 640x360" resizes the window instead, and "reload" reloads the page. Their result is null.
RAFTARIUM_CHROMIUM selects a browser other than the one on the PATH.
"""
import argparse
import base64
import contextlib
import functools
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any

FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--hide-scrollbars", "--remote-debugging-pipe",
         "--disable-software-rasterizer", "--disable-extensions", "--disable-component-extensions-with-background-pages",
         # Chromium otherwise preloads parts of its own interface as web pages, which nearly doubles the cost of starting it.
         "--disable-features=PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,"
         "SpareRendererForSitePerProcess"]
# The headless shell is Chromium without its user interface, and starts in a third of the CPU time.
PROGRAMS = ("chromium-headless-shell", "chromium", "google-chrome")
PATIENCE_S = 60.0


class Browser:
    def __init__(self, folder: str) -> None:
        program = os.environ.get("RAFTARIUM_CHROMIUM") or next(filter(shutil.which, PROGRAMS), None)
        if not program:
            raise FileNotFoundError("Chromium is not on the PATH; run ./dev need test")
        command_out, self.commands = os.pipe()
        self.answers, answer_in = os.pipe()
        # The browser reads from descriptor 3 and writes to descriptor 4.
        pipes = f"exec 3<&{command_out} 4>&{answer_in}; exec \"$@\""
        root = ["--no-sandbox"] if os.geteuid() == 0 else []  # Chromium does not start as root with its sandbox
        self.process = subprocess.Popen(
            ["bash", "-c", pipes, "browser", program, *FLAGS, *root, f"--user-data-dir={folder}", "about:blank"],
            pass_fds=(command_out, answer_in), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        os.close(command_out)
        os.close(answer_in)
        self.rest = b""
        self.number = 0
        self.session = ""
        self.events: list[dict[str, Any]] = []
        targets = self.call("Target.getTargets")["targetInfos"]
        page = next(target["targetId"] for target in targets if target["type"] == "page")
        self.session = self.call("Target.attachToTarget", targetId=page, flatten=True)["sessionId"]
        for domain in ("Page", "Runtime", "Log", "Network"):
            self.call(f"{domain}.enable")

    def call(self, method: str, **parameters: Any) -> dict[str, Any]:
        self.number += 1
        message: dict[str, Any] = {"id": self.number, "method": method, "params": parameters}
        if self.session:
            message["sessionId"] = self.session
        os.write(self.commands, json.dumps(message).encode() + b"\0")
        while True:
            while b"\0" not in self.rest:
                more = os.read(self.answers, 1 << 20)
                if not more:
                    raise EOFError("the browser has ended")
                self.rest += more
            text, self.rest = self.rest.split(b"\0", 1)
            answer: dict[str, Any] = json.loads(text)
            if answer.get("id") != self.number:
                self.events.append(answer)
            elif "error" in answer:
                raise RuntimeError(f"{method}: {answer['error']}")
            else:
                return dict(answer["result"])

    def resize(self, size: str) -> None:
        width, height = (int(part) for part in size.split("x"))
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=min(width, height) < 500)

    def run(self, expression: str) -> Any:
        if expression.startswith("size "):
            return self.resize(expression.removeprefix("size "))
        if expression == "reload":
            url = self.run("delete document.documentElement.dataset.ready, location.href")
            self.open(url, True)
            return None
        result = self.call("Runtime.evaluate", expression=expression, awaitPromise=True, returnByValue=True)
        if "exceptionDetails" in result:
            raise RuntimeError(f"{expression}: {result['exceptionDetails'].get('exception', {}).get('description')}")
        return result["result"].get("value")

    def open(self, url: str, has_scripts: bool) -> float:
        """Returns the seconds until the page is ready or reports an error."""
        begin = time.monotonic()
        self.call("Emulation.setScriptExecutionDisabled", value=not has_scripts)
        self.call("Page.navigate", url=url)
        loaded = "location.href !== 'about:blank' && document.readyState === 'complete'"
        ready = "document.documentElement?.dataset.ready" if has_scripts else loaded
        while not self.run(ready):
            if time.monotonic() - begin > PATIENCE_S:
                raise TimeoutError(f"{url} is not ready")
            time.sleep(0.02)
        return time.monotonic() - begin

    def close(self) -> None:
        self.session = ""
        with contextlib.suppress(EOFError):  # it may exit before it responds
            self.call("Browser.close")
        self.process.wait(PATIENCE_S)


@functools.cache
def can_start() -> bool:
    """An installed browser can still fail, for example where its sandbox is not allowed."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        try:
            Browser(folder).close()
        except (EOFError, OSError):
            return False
    return True


def main() -> None:
    if sys.argv[1:] == ["--can-start"]:
        sys.exit(0 if can_start() else 1)
    parser = argparse.ArgumentParser()
    parser.add_argument("url")
    parser.add_argument("--size", default="1440x900")
    parser.add_argument("--dark", action="store_true")
    parser.add_argument("--no-scripts", action="store_true")
    parser.add_argument("--print", action="store_true")
    parser.add_argument("--picture", default="")
    arguments = parser.parse_args()
    expressions: list[str] = json.load(sys.stdin)
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        browser = Browser(folder)
        browser.call("Network.emulateNetworkConditions", offline=True, latency=0, downloadThroughput=0, uploadThroughput=0)
        browser.resize(arguments.size)
        browser.call("Emulation.setEmulatedMedia", media="print" if arguments.print else "screen",
                     features=[{"name": "prefers-color-scheme", "value": "dark" if arguments.dark else "light"}])
        seconds = browser.open(arguments.url, not arguments.no_scripts)
        results = [browser.run(expression) for expression in expressions]
        if arguments.picture:
            with open(arguments.picture, "wb") as file:
                file.write(base64.b64decode(browser.call("Page.captureScreenshot")["data"]))
        events = browser.events
        browser.close()
    problems = [event["params"] for event in events if event["method"] in ("Log.entryAdded", "Runtime.exceptionThrown")]
    asked = [event["params"]["request"]["url"] for event in events if event["method"] == "Network.requestWillBeSent"]
    requests = [url for url in asked if not url.startswith(("file:", "data:", "blob:"))]
    json.dump({"results": results, "problems": problems, "requests": requests, "seconds": seconds}, sys.stdout)


if __name__ == "__main__":
    main()
