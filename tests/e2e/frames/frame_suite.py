#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Frames, good and bad, against the client port of a server with etcd's API: one row for each rule.

    frame_suite.py HOST:PORT                     a server that runs already (rows that need a server of their own are skipped)
    frame_suite.py --start raftarium-node        starts the program, for some rows with flags of their own
    frame_suite.py --start raftarium-node --beside etcd      the same rows on both; prints where they differ
    --ca FILE [--cert FILE --key FILE]           speaks TLS (with --start: CA, then the server's certificate and key)
    --reference                                  the server is a real etcd: rows that say why it differs are left out
    --only PATTERN  --list  --quiet              rows whose names match; their rules; failures only

Exits with 1 if a row of the first server fails. Needs python3-h2, which brings hpack and hyperframe.
"""
import argparse
import re
import sys
import time
import traceback

import rows
import rows_connection  # noqa: F401  the rows register themselves
import rows_grpc  # noqa: F401
import rows_headers  # noqa: F401
import rows_http  # noqa: F401
import rows_limits  # noqa: F401
from server import Server
from wire import Address


class Runner:
    """Runs rows on one kind of server, which it starts where it may."""

    def __init__(self, arguments, program, address):
        self.arguments, self.program, self.address = arguments, program, address
        self.tls = (arguments.ca, arguments.cert, arguments.key) if arguments.ca else None
        self.common = None

    def start(self, flags=()):
        if self.program:
            return Server.start(self.program, flags, self.tls)
        return Server(Address(self.address, self.arguments.ca, self.arguments.cert, self.arguments.key), self.address)

    def run(self, row):
        """(what was seen, or why not; True, False or None if it was skipped)"""
        if row.tls is not None and row.tls != bool(self.tls):
            return ("only with TLS" if row.tls else "only without TLS"), None
        server = None
        try:
            if row.own and not self.program:
                return "needs a server of its own", None
            if self.common is None or self.common.process is not None and self.common.process.poll() is not None:
                if self.common is not None:
                    return self.ended()
                self.common = self.start()
            server = self.start(row.flags) if row.own else self.common
            if server is None:  # real etcd's versions have not all flags; we have
                return f"has no {' '.join(row.flags)}", False if "raftarium" in self.program else None
            try:
                seen = row.run(server)
            except rows.Skipped as reason:
                return str(reason), None
            except Exception as error:  # a row that cannot go on has failed, and the next one runs
                if self.arguments.traceback:
                    traceback.print_exc()
                seen = f"{type(error).__name__}: {error}"
            if not row.own and not self.serves(server):
                return f"{seen}; then it serves nobody", False
            return seen, row.accepts(seen, self.arguments.reference)
        finally:
            if server is not None and server is not self.common:
                server.stop()

    def serves(self, server):
        try:
            return server.serves()
        except OSError:
            return False

    def ended(self):
        log = self.common.log_text()
        self.common.stop()
        self.common = None
        return f"the server had ended:\n{log[-3000:]}", False

    def stop(self):
        if self.common is not None:
            self.common.stop()


def printable(text):
    return text.encode("unicode_escape").decode() if not text.isprintable() else text


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("address", nargs="?", help="HOST:PORT of a running server")
    parser.add_argument("--start", metavar="PROGRAM", help="raftarium-node or etcd, started by the suite")
    parser.add_argument("--beside", metavar="PROGRAM|HOST:PORT", help="another server to compare with")
    parser.add_argument("--ca", "--tls", help="speak TLS and trust this authority")
    parser.add_argument("--cert", help="the client's certificate; with --start the server's")
    parser.add_argument("--key")
    parser.add_argument("--reference", action="store_true")
    parser.add_argument("--only", default="", help="rows whose names match this regular expression")
    parser.add_argument("--quiet", action="store_true")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--traceback", action="store_true")
    arguments = parser.parse_args()
    if bool(arguments.address) == bool(arguments.start) and not arguments.list:
        parser.error("give HOST:PORT or --start PROGRAM")
    def why_differs(each):
        return each.differs_tls if arguments.ca else each.differs

    chosen = [each for each in rows.ALL
              if re.search(arguments.only, each.name) and not (arguments.reference and why_differs(each))]
    if arguments.list:
        for each in chosen:
            print(f"{each.name:44} {each.rule}")
        return 0
    ours = Runner(arguments, arguments.start, arguments.address)
    other = None
    if arguments.beside:
        is_address = re.fullmatch(r"[^/]*:\d+", arguments.beside)
        other = Runner(arguments, None if is_address else arguments.beside, arguments.beside if is_address else None)
    counts = {True: 0, False: 0, None: 0}
    differing = 0
    began = time.monotonic()
    for each in chosen:
        row_began = time.monotonic()
        seen, passed = ours.run(each)
        took = time.monotonic() - row_began
        counts[passed] += 1
        if other is not None:
            beside, beside_passed = other.run(each)
            if beside != seen and beside_passed is not None and passed is not None:
                differing += 1
                print(f"{'differs' if why_differs(each) else 'DIFFERS'} {each.name}\n    {printable(seen)}\n    {printable(beside)}"
                      + (f"\n    because: {why_differs(each)}" if why_differs(each) else ""))
        if passed is False or not arguments.quiet:
            word = {True: "pass", False: "FAIL", None: "skip"}[passed]
            print(f"{word}  {each.name:44} {took:5.1f} s  {printable(seen) if passed is not False else seen}", flush=True)
        if passed is False:
            print(f"      rule: {each.rule}\n      want: {each.want}", flush=True)
    ours.stop()
    if other is not None:
        other.stop()
        print(f"{differing} rows differ")
    print(f"{counts[True]} passed, {counts[False]} failed, {counts[None]} skipped, {time.monotonic() - began:.0f} s")
    return 1 if counts[False] else 0


if __name__ == "__main__":
    sys.exit(main())
