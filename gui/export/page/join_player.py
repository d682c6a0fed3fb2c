#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Puts the page, its script and the compiled player into one file, resources/player/player.html. The students' page of a
live class goes into live.html next to it, and loads the same player.

Usage: join_player.py BUILD_FOLDER    writes it from BUILD_FOLDER/player.js and player.wasm
       join_player.py --check         fails if it was made from other sources than those of today
"""
import base64
import gzip
import hashlib
import re
import sys
from pathlib import Path

from player_inputs import checksum, translations

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
PLAYER = ROOT / "resources/player/player.html"
LIVE = PLAYER.with_name("live.html")
SCRIPTS = ("words", "storage", "results", "painter", "recording", "timeline", "pacing", "panels", "views", "page", "begin")


def allowed(text: str) -> str:
    return "'sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() + "'"


def packed(data: bytes) -> str:
    return base64.b64encode(gzip.compress(data, 9, mtime=0)).decode()


def script(*paths: Path) -> str:
    return re.sub(r"(?m)^\s*(// SPDX.*|\"use strict\")\n", "", "\n".join(path.read_text("utf-8") for path in paths))


def document(name: str, scripts: list[str], extra_policy: str = "") -> str:
    style = "".join((HERE / f"{part}.css").read_text("utf-8") for part in ("theme", "results", name))
    assert not any("</script" in code for code in scripts) and "</style" not in style
    policy = (f"default-src 'none'; script-src {' '.join(map(allowed, scripts))} 'wasm-unsafe-eval'; style-src {allowed(style)}; "
              f"img-src data: blob:; base-uri 'none'; form-action 'none'{extra_policy}")
    return f"""<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Raftarium">
<meta name="sources" content="{checksum(ROOT)}">
<link rel="icon" href="data:,">
<title>Raftarium</title>
<style>{style}</style>
{(HERE / f"{name}.html").read_text("utf-8")}{"".join(f"<script>{code}</script>" for code in scripts)}
"""


def live_page(build: Path) -> str:
    """The stage has its own script, so that voting works in a browser that cannot run it."""
    stage = script(build / "player.js", HERE / "script/painter.js", HERE / "script/recording.js", HERE / "live/stage.js")
    voting = script(*(HERE / f"script/{name}.js" for name in ("words", "storage", "results")),
                    *(HERE / f"live/{name}.js" for name in ("strings", "answers", "connection", "ballot", "main")))
    return document("live/live", [stage, voting], "; connect-src 'self'")


def page(build: Path) -> str:
    code = script(build / "player.js", *(HERE / f"script/{name}.js" for name in SCRIPTS))
    return document("page", [code]) + f"""<script type="text/plain" id="translations-en">{translations(ROOT, "en")}</script>
<script type="text/plain" id="translations-zh">{translations(ROOT, "zh_CN")}</script>
<script type="application/gzip" id="player">{packed((build / "player.wasm").read_bytes())}</script>
"""


def main() -> None:
    if sys.argv[1] != "--check":
        PLAYER.parent.mkdir(parents=True, exist_ok=True)
        PLAYER.write_text(page(Path(sys.argv[1])), "utf-8")
        LIVE.write_text(live_page(Path(sys.argv[1])), "utf-8")
        print(f"{PLAYER.relative_to(ROOT)}: {PLAYER.stat().st_size >> 10} KiB")
    elif any(f'content="{checksum(ROOT)}"' not in path.read_text("utf-8") for path in (PLAYER, LIVE)):
        sys.exit("resources/player is out of date. Rebuild it with ./dev player")


if __name__ == "__main__":
    main()
