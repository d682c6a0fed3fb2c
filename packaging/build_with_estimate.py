# SPDX-License-Identifier: Apache-2.0
"""Runs Ninja, and estimates the remaining time from the speed of the steps that have finished.

Usage: build_with_estimate.py BUILD_DIRECTORY JOBS TARGET...

Ninja's own percentage counts steps, although a few dozen of them take most of the time. Here, each step has a weight.
If NINJA_STATUS is set, Ninja prints that status instead.
"""
import json
import math
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
MARK = "ninja step: "
COMPILING = "Building CXX object "

# A weight is a step's time in seconds on one core of the Xeon in tests/MEASUREMENTS.md, fitted to its .ninja_log.
OTHER_STEP = 0.15
EACH_OBJECT = 0.5
PRECOMPILED_HEADER = 12.0
OPTIMIZED_KIB = 0.3
UNOPTIMIZED_KIB = 0.15
MAX_GENERATED_KIB = 10  # generated sources are mostly data
# The Xeon's speed counts as much as this many seconds of measurement, so that the first steps cannot mislead.
PRIOR_SECONDS = 20.0


def source_kib(file: Path, build: Path) -> float:
    if file.name.endswith(".pb.cc"):
        return MAX_GENERATED_KIB  # these are large, and do not exist before the first build
    if not file.is_file():
        return 0
    if file.parent.name == "Unity":
        names = re.findall(r'#include "(.*)"', file.read_text())
        return sum(source_kib(file.parent / name if name.startswith("../") else ROOT / name, build) for name in names)
    kib = file.stat().st_size / 1024
    return min(kib, MAX_GENERATED_KIB) if build in file.parents else kib


def weights_of(steps: list[str], build: Path) -> dict[str, float]:
    rows = json.loads((build / "compile_commands.json").read_text())
    by_object = {row["command"].partition(" -o ")[2].partition(" -c ")[0]: row for row in rows}
    weights = dict.fromkeys(steps, OTHER_STEP)
    for step in steps:
        if step.endswith((".pch", ".gch")):
            weights[step] = PRECOMPILED_HEADER
        elif row := by_object.get(step.removeprefix(COMPILING)):
            levels = re.findall(r" -O(\w)", row["command"])
            each_kib = OPTIMIZED_KIB if levels and levels[-1] != "0" else UNOPTIMIZED_KIB
            weights[step] = EACH_OBJECT + each_kib * source_kib(Path(row["file"]), build)
    return weights


def seconds_left(total: float, done: float, elapsed: float, jobs: int) -> float:
    weight_per_second = (done + PRIOR_SECONDS * jobs) / (elapsed + PRIOR_SECONDS)
    return max(total - done, 0) / weight_per_second


def pending_steps(ninja: list[str], build: Path) -> list[str]:
    # A dry run stops at the check whether build.ninja is up to date, unless the file has another name.
    alias = build / "dry_run.ninja"
    if not alias.is_symlink():
        alias.symlink_to("build.ninja")
    lines = subprocess.run([*ninja, "-n", "-f", alias.name], capture_output=True, text=True, errors="replace", check=False).stdout.splitlines()
    return [line.removeprefix(MARK) for line in lines if line.startswith(MARK)]


def run(ninja: list[str], weights: dict[str, float], jobs: int) -> int:
    started, total, done = time.monotonic(), sum(weights.values()), 0.0
    is_terminal = sys.stdout.isatty() and os.environ.get("TERM") != "dumb"
    erase = "\r\033[K" if is_terminal else ""
    with subprocess.Popen(ninja, stdout=subprocess.PIPE, text=True, errors="replace") as process:
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl+C also reaches Ninja, which cleans up and ends the loop
        signal.signal(signal.SIGTERM, lambda *_: process.terminate())
        for line in process.stdout or ():
            if not line.startswith(MARK):
                print(erase + line, end="", flush=True)
                continue
            step = line.removeprefix(MARK).rstrip()
            done += weights.pop(step, 0)
            elapsed = time.monotonic() - started
            minutes = math.ceil(seconds_left(total, done, elapsed, jobs) / 60)
            left = f"about {minutes} min left" if minutes > 1 else "under a minute left"
            status = f"[{int(100 * done / max(total, 1)):2}%, {elapsed:.0f} s, {left}] {step}"
            if is_terminal:
                print(erase + status[:shutil.get_terminal_size().columns - 1], end="", flush=True)
            else:
                print(status, flush=True)
    print(erase, end="", flush=True)
    return process.returncode


def main() -> int:
    build, jobs = Path(sys.argv[1]).resolve(), int(sys.argv[2])
    os.chdir(build)
    ninja = ["ninja", "-j", str(jobs), *sys.argv[3:]]
    if os.environ.get("NINJA_STATUS"):
        os.execvp(ninja[0], ninja)
    os.environ["NINJA_STATUS"] = MARK
    regenerated = subprocess.run(["ninja", "build.ninja"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if regenerated.returncode != 0:
        print(regenerated.stdout, file=sys.stderr)
        return regenerated.returncode
    return run(ninja, weights_of(pending_steps(ninja, build), build), jobs)


if __name__ == "__main__":
    sys.exit(main())
