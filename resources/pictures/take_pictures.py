#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Takes the manual's pictures from the real app, in both languages. Run it with `./dev pictures [NAME...]`."""

import argparse
import sys
from collections.abc import Callable
from pathlib import Path

sys.dont_write_bytecode = True
import stills
from stage import SUFFIXES, Stage, open_stage
from two_endings import two_endings

PICTURES: dict[str, Callable[[Stage], None]] = {
    "rewind": two_endings,
    "compare": two_endings,
    "first-write": stills.first_write,
    "why": stills.why,
    "partition": stills.partition,
    "lesson": stills.lesson,
    "puzzle": stills.puzzle,
    "key-history": stills.key_history,
    "restore": stills.restore,
    "wal": stills.wal,
    "postmortem": stills.postmortem,
    "etcd": stills.real_etcd,
    "connect": stills.connect,
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, required=True, help="the folder with raftarium and raftariumctl")
    parser.add_argument("--etcd", type=Path, required=True, help="the etcd program")
    parser.add_argument("--language", choices=SUFFIXES, help="take only this language's pictures")
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"any of {', '.join(PICTURES)} (default: all)")
    arguments = parser.parse_args()
    for name in arguments.names:
        if name not in PICTURES:
            parser.error(f"unknown picture {name}: choose from {', '.join(PICTURES)}")
    jobs = {PICTURES[name]: name for name in arguments.names or PICTURES}  # two names can share a job
    for take, name in jobs.items():
        for language in [arguments.language] if arguments.language else SUFFIXES:
            print(f"Taking {name} ({language})", flush=True)
            with open_stage(arguments.programs.resolve(), arguments.etcd.resolve(), language) as stage:
                take(stage)


if __name__ == "__main__":
    main()
