#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Puts the page, its script and the compiled player into one file, resources/player/player.html.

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
SCRIPTS = ("words", "painter", "recording", "timeline", "pacing", "panels", "views", "page", "begin")


def allowed(text: str) -> str:
    return "'sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() + "'"


def packed(data: bytes) -> str:
    return base64.b64encode(gzip.compress(data, 9, mtime=0)).decode()


def page(build: Path) -> str:
    code = (build / "player.js").read_text("utf-8") + "\n" + "".join((HERE / f"script/{name}.js").read_text("utf-8") for name in SCRIPTS)
    code = re.sub(r"(?m)^\s*(// SPDX.*|\"use strict\")\n", "", code)
    style = (HERE / "page.css").read_text("utf-8")
    assert "</script" not in code and "</style" not in style
    policy = f"default-src 'none'; script-src {allowed(code)} 'wasm-unsafe-eval'; style-src {allowed(style)}; img-src data: blob:; base-uri 'none'; form-action 'none'"
    return f"""<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="Raftarium">
<meta name="sources" content="{checksum(ROOT)}">
<title>Raftarium</title>
<style>{style}</style>
{(HERE / "page.html").read_text("utf-8")}<script>{code}</script>
<script type="text/plain" id="translations-en">{translations(ROOT, "en")}</script>
<script type="text/plain" id="translations-zh">{translations(ROOT, "zh_CN")}</script>
<script type="application/gzip" id="player">{packed((build / "player.wasm").read_bytes())}</script>
"""


def main() -> None:
    if sys.argv[1] != "--check":
        PLAYER.parent.mkdir(parents=True, exist_ok=True)
        PLAYER.write_text(page(Path(sys.argv[1])), "utf-8")
        print(f"{PLAYER.relative_to(ROOT)}: {PLAYER.stat().st_size >> 10} KiB")
    elif f'content="{checksum(ROOT)}"' not in PLAYER.read_text("utf-8"):
        sys.exit("resources/player/player.html is out of date. Rebuild it with ./dev player")


if __name__ == "__main__":
    main()
