# SPDX-License-Identifier: Apache-2.0
"""Finds the checkout, its build directory, and the files that a source includes. Paths are relative to the checkout."""
import functools
import os
import re
import subprocess
from collections.abc import Callable, Iterable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PRESET = os.environ.get("RAFTARIUM_PRESET") or "release"
BUILD = ROOT / "build" / PRESET
JOBS = int(os.environ.get("RAFTARIUM_JOBS") or len(os.sched_getaffinity(0)))

INCLUDE = re.compile(r'^\s*(?:#\s*include|import)\s*["<]([^">]+)[">]', re.MULTILINE)


def output(*command: str | Path) -> str:
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE, encoding="utf-8", errors="surrogateescape").stdout


def git_files(command: str, *arguments: str) -> list[str]:
    """Runs a git command that lists files."""
    return output("git", command, "-z", *arguments).split("\0")[:-1]


def relative(path: str | Path) -> str:
    """Accepts a path that is absolute, or relative to the build directory, as CMake and Ninja write them."""
    return os.path.relpath(os.path.join(BUILD, path), ROOT)


@functools.cache
def text_of(file: str) -> str:
    """Returns an empty string for a file that was deleted or is not generated yet."""
    path = ROOT / file
    return path.read_text("utf-8", errors="replace") if path.is_file() else ""


@functools.cache
def includes(file: str) -> tuple[str, ...]:
    """Returns the project's files that a file includes, regardless of #if. A generated header leads to its .proto."""
    found = []
    for name in INCLUDE.findall(text_of(file)):
        name = re.sub(r"(\.grpc)?\.pb\.h$", ".proto", name)
        candidates = (os.path.normpath(os.path.join(folder, name)) for folder in (os.path.dirname(file), ""))
        found += [path for path in candidates if os.path.isfile(os.path.join(ROOT, path))][:1]
    return tuple(found)


def reachable(start: Iterable[str], neighbors: Callable[[str], Iterable[str]]) -> set[str]:
    """Returns the start and everything that can be reached from it."""
    found = set(start)
    pending = list(found)
    while pending:
        for neighbor in neighbors(pending.pop()):
            if neighbor not in found:
                found.add(neighbor)
                pending.append(neighbor)
    return found


def with_headers(source: str) -> set[str]:
    return reachable([source], includes)
