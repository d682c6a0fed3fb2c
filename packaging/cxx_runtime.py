#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Copies the C++ runtime that a program loads into a folder. Packages bundle it, because GCC 16's is newer than Debian 12's.

  cxx_runtime.py PROGRAM FOLDER
"""
import re
import subprocess
import sys
from pathlib import Path

RUNTIME = ("libstdc++.so.6", "libgcc_s.so.1")


def resolved(file: Path) -> dict[str, Path]:
    """Returns the path of each library that `file` loads, directly or not."""
    listing = subprocess.check_output(["ldd", file], text=True)
    if missing := re.findall(r"^\s*(\S+) => not found", listing, re.MULTILINE):
        sys.exit(f"{file} needs {', '.join(missing)}, which is not installed; run ./dev need build run package")
    return {name: Path(path) for name, path in re.findall(r"^\s*(\S+) => (/.+) \(", listing, re.MULTILINE)}


def copy_runtime(program: Path, folder: Path) -> None:
    loaded = resolved(program)
    folder.mkdir(parents=True, exist_ok=True)
    for name in RUNTIME:
        subprocess.run(["strip", "--strip-unneeded", "-o", folder / name, loaded[name]], check=True)


def gcc_version_of(build: Path) -> str:
    (compiler,) = re.findall(r"^CMAKE_CXX_COMPILER:\w+=(.*)", (build / "CMakeCache.txt").read_text(), re.MULTILINE)
    return subprocess.check_output([compiler, "-dumpfullversion"], text=True).strip()


if __name__ == "__main__":
    copy_runtime(Path(sys.argv[1]), Path(sys.argv[2]))
