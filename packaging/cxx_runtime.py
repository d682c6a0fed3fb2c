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


def copy_runtime(program: Path, folder: Path) -> None:
    loaded = dict(re.findall(r"^\s*(\S+) => (/.+) \(", subprocess.check_output(["ldd", program], text=True), re.MULTILINE))
    folder.mkdir(parents=True, exist_ok=True)
    for name in RUNTIME:
        subprocess.run(["strip", "--strip-unneeded", "-o", folder / name, loaded[name]], check=True)


def gcc_version_of(build: Path) -> str:
    (compiler,) = re.findall(r"^CMAKE_CXX_COMPILER:\w+=(.*)", (build / "CMakeCache.txt").read_text(), re.MULTILINE)
    return subprocess.check_output([compiler, "-dumpfullversion"], text=True).strip()


if __name__ == "__main__":
    copy_runtime(Path(sys.argv[1]), Path(sys.argv[2]))
