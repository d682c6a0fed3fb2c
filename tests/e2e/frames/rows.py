# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""What a row is: a rule of the client port, something done to a server, and what should be seen."""
import dataclasses
import re
import typing


@dataclasses.dataclass
class Row:
    name: str
    want: str  # a regular expression for all that is seen
    run: typing.Callable
    differs: str  # why a real etcd answers otherwise; empty if it must not
    differs_tls: str  # the same over TLS, where etcd puts Go's HTTP server in front of gRPC
    flags: tuple  # of a server of its own; empty: the common one
    own: bool  # needs a server of its own, which it may end
    tls: typing.Optional[bool]  # only with TLS, only without, or None: both
    reference_also: str  # a second result that is accepted from a real etcd, and never from our node

    def accepts(self, seen, reference):
        if reference:  # etcd's memory depends on when Go's garbage collector last ran
            seen = re.sub(r"memory grew by \d+ MiB", "memory kept", seen)
        if reference and self.reference_also and seen == self.reference_also:
            return True
        return re.fullmatch(self.want, seen, re.DOTALL) is not None

    @property
    def rule(self):
        return " ".join((self.run.__doc__ or "").split())


ALL = []


class Skipped(Exception):
    """The row cannot be tried on this server; says why."""


def row(name, want, differs="", differs_tls="", flags=(), own=False, tls=None, reference_also=""):
    """A row's function takes the server and returns what it saw, in words; its docstring is the rule."""

    def register(function):
        ALL.append(Row(name, want, function, differs, differs_tls or differs, tuple(flags), own or bool(flags), tls,
                       reference_also))
        return function

    return register


def connection_error(*codes):
    """The connection is over: with GOAWAY and one of these codes, or without a word."""
    return rf"closed|GOAWAY ({'|'.join(codes)})"


def stream_error(*codes):
    """The stream or the connection is over, as RFC 9113 leaves to the server."""
    names = "|".join(codes)
    return rf"RST ({names}), goes on|{connection_error(*codes)}|RST ({names}), (closed|GOAWAY ({names}))"
