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
import xml.etree.ElementTree as ElementTree
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PLAYER = ROOT / "resources/player/player.html"
SCRIPTS = ("words", "painter", "recording", "timeline", "panels", "page", "begin")
BETWEEN, FORMS, LINE_END = "\x1f", "\x1d", "\x1e"  # standin/translations.h


def sources() -> list[Path]:
    """All that the player may be made from; what it does not take of these seldom changes."""
    folders = ("cluster/base", "cluster/telemetry", "cluster/observe", "gui/page", "gui/stage", "gui/glyphs", "gui/theme", "gui/models/text")
    found = [path for folder in folders for kind in ("cpp", "h", "js", "html", "css", "py") for path in (ROOT / folder).rglob(f"*.{kind}")]
    return sorted(path for path in (*found, *(ROOT / "proto/raftarium").glob("t*.proto")) if "Q_OBJECT" not in path.read_text("utf-8"))


def checksum() -> str:
    """Of the code: comments and blanks may change."""
    whole = hashlib.sha256()
    for path in sources():
        text = re.sub(r"(?m)(?<![:\"'])//.*$", "", path.read_text("utf-8"))
        whole.update(f"{path.relative_to(ROOT)}\n{''.join(text.split())}\n".encode())
    return whole.hexdigest()[:32]


def translations() -> str:
    """What the player's sources say, in Chinese."""
    code = "".join(path.read_text("utf-8") for path in sources() if path.suffix == ".cpp")
    contexts = set(re.findall(r'(?:RAFTARIUM_TEXT|translate|QT_TRANSLATE_NOOP)\(\s*"([\w:]+)"', code))
    lines: list[str] = []
    for context in ElementTree.parse(ROOT / "resources/translations/raftarium_zh_CN.ts").getroot().iter("context"):
        name = context.findtext("name", "")
        for message in context.iter("message") if name in contexts else ():
            source, translation = message.findtext("source", ""), message.find("translation")
            if translation is None or translation.get("type"):
                continue
            forms = [form.text or "" for form in translation.iter("numerusform")]
            said = FORMS.join(forms) if forms else translation.text or ""
            if said:
                lines.append(BETWEEN.join((name, source, said)) + LINE_END)
    return "".join(lines)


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
<meta name="sources" content="{checksum()}">
<title>Raftarium</title>
<style>{style}</style>
{(HERE / "page.html").read_text("utf-8")}<script>{code}</script>
<script type="text/plain" id="translations">{translations()}</script>
<script type="application/gzip" id="player">{packed((build / "player.wasm").read_bytes())}</script>
"""


def main() -> None:
    if sys.argv[1] != "--check":
        PLAYER.parent.mkdir(parents=True, exist_ok=True)
        PLAYER.write_text(page(Path(sys.argv[1])), "utf-8")
        print(f"{PLAYER.relative_to(ROOT)}: {PLAYER.stat().st_size >> 10} KiB")
    elif f'content="{checksum()}"' not in PLAYER.read_text("utf-8"):
        sys.exit("resources/player/player.html is out of date. Rebuild it with ./dev player")


if __name__ == "__main__":
    main()
