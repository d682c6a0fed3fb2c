#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Keeps a headless Chromium open at phone size, and prints one line of JSON for each line on standard input.

Usage: phone.py LANGUAGE
A line is "open URL", "tap SELECTOR", "offline", "online", "dark", "screenshot FILE", "errors", or what browse.py accepts.
"""
import base64
import json
import sys
import tempfile
from pathlib import Path
from typing import Any

from browse import Browser


def perform(browser: Browser, line: str) -> Any:
    verb, _, rest = line.partition(" ")
    if verb == "open":
        return browser.open(rest, True)
    if verb == "tap":
        x, y = browser.run(f"{{ const target = document.querySelector({json.dumps(rest)}); target.scrollIntoView({{block: 'nearest'}});"
                           "const box = target.getBoundingClientRect(); [box.x + box.width / 2, box.y + box.height / 2] }")
        return [browser.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)
                for kind in ("mousePressed", "mouseReleased")]
    if verb in ("offline", "online"):
        return browser.call("Network.emulateNetworkConditions", offline=verb == "offline", latency=0, downloadThroughput=-1, uploadThroughput=-1)
    if verb == "dark":
        return browser.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": "dark"}])
    if verb == "screenshot":
        return Path(rest).write_bytes(base64.b64decode(browser.call("Page.captureScreenshot")["data"]))
    if verb == "errors":
        return "".join(json.dumps(event) for event in browser.events if event["method"] == "Runtime.exceptionThrown"
                       or event["params"].get("entry", {}).get("source") == "security")
    return browser.run(line)


def main() -> None:
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        browser = Browser(folder)
        browser.resize("390x760")
        browser.call("Emulation.setUserAgentOverride", userAgent="phone", acceptLanguage=sys.argv[1])
        for line in sys.stdin:
            try:
                print(json.dumps({"value": perform(browser, line.strip())}), flush=True)
            except (RuntimeError, TimeoutError) as error:
                print(json.dumps({"error": str(error)}), flush=True)
        browser.close()


if __name__ == "__main__":
    main()
