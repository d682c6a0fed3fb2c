#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Compares raftariumctl, invoked as etcdctl and etcdutl, with the real tools. Each runs the commands in table.py against
its own server, and the standard output, exit code and error must match.

    ctl_suite.py --real FOLDER --ours FOLDER --server PROGRAM [--server PROGRAM] [--only PATTERN] [--show]

FOLDER contains etcdctl and etcdutl. A server is etcd or raftarium-node; a second one only gets the commands whose results
depend on the server. --show prints the output of each command."""
from __future__ import annotations

import argparse
import re
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import coverage
import restored
import table
import together
from lane import Lane, Output


def alike(row: table.Row, real: Output, ours: Output) -> bool:
    if row.differs:
        return True
    # For an invalid flag, the real tools print their whole help, and ours print a hint.
    out = "" if real.code != 0 and real.out == "HELP\n" else real.out
    said = real.code == 0 or bool(row.says and ours.error) or any(line.startswith(real.error) for line in ours.errors)
    return out == ours.out and real.code == ours.code and said


def run_together(real: str, ours: str, server: str) -> list[str]:
    lane = Lane(f"{real}/etcdctl", f"{real}/etcdutl", server)
    try:
        return together.faults(f"{real}/etcdctl", f"{ours}/etcdctl", lane.host)
    finally:
        lane.stop()


def run(tools: str, server: str, rows: list[tuple[str, table.Row]]) -> list[Output]:
    lane = Lane(f"{tools}/etcdctl", f"{tools}/etcdutl", server)
    try:
        return [lane.run(program, row) for program, row in rows]
    finally:
        lane.stop()


def tells_servers_apart(row: table.Row, said: Output) -> bool:
    """Commands that fail before reaching a server, and most output formats, are the same on any server."""
    return said.code not in (4, 128) and said.out != "HELP\n" and not re.search("-w (table|fields|protobuf)", row.line)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--real", required=True)
    parser.add_argument("--ours", required=True)
    parser.add_argument("--server", required=True, action="append")
    parser.add_argument("--only", default="")
    parser.add_argument("--show", action="store_true")
    arguments = parser.parse_args()
    real, ours = arguments.real, arguments.ours
    rows = [("etcdctl", row) for row in table.ETCDCTL] + [("etcdutl", row) for row in table.ETCDUTL]
    rows = [(program, row) for program, row in rows if re.search(arguments.only, f"{program} {row.line}")]
    began = time.monotonic()
    wrong = [] if arguments.only else [
        gap for program, of_program in (("etcdctl", table.ETCDCTL), ("etcdutl", table.ETCDUTL))
        for gap in coverage.gaps(program, f"{real}/{program}", f"{ours}/{program}", of_program)]
    if not arguments.only:
        wrong += restored.faults(real, ours, arguments.server)
    count = 0
    for server in arguments.server:
        with ThreadPoolExecutor() as pool:
            runs = [pool.submit(run, tools, server, rows) for tools in (real, ours)]
            if not arguments.only:
                wrong += pool.submit(run_together, real, ours, server).result()
            pairs = list(zip(rows, *(each.result() for each in runs)))
        for (program, row), etcd, own in pairs:
            shown = f"$ {program} {row.line}" + "".join(f"\n  < {line}" for line in row.stdin.splitlines())
            if arguments.show:
                print(f"{shown}\n{etcd.out}[{etcd.code}] {etcd.error}")
            if not alike(row, etcd, own):
                wrong.append(f"on {server}: {shown}\n--- real [{etcd.code}] {etcd.error}\n{etcd.out}"
                             f"--- ours [{own.code}] {own.error}\n{own.out}")
        count += len(rows)
        rows = [row for row, etcd, _ in pairs if tells_servers_apart(row[1], etcd)]
    print("\n".join(wrong))
    print(f"{count} commands, {len(wrong)} wrong, {time.monotonic() - began:.1f} s")
    return 1 if wrong or not count else 0


if __name__ == "__main__":
    sys.exit(main())
