#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Very many clients at once: a server with etcd's flags must keep its memory flat and its term, and go on answering.

    load_trials.py SERVER [--tls FOLDER] [--only NAME] [--long]

Each trial starts a server of its own; while its clients do their worst another client puts keys, one after the other.
FOLDER holds ca.pem, server.pem and server.key, for the trials that need TLS. --long does each ten times over.
"""
import argparse
import contextlib
import os
import resource
import socket
import ssl
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "frames"))
from etcd_messages import PUT, RANGE, STATUS, WATCH, framed, get, parse, put, watch  # noqa: E402
from server import Server, call_headers  # noqa: E402
from wire import DATA, END_HEADERS, END_STREAM, HEADERS, PREFACE, SETTINGS, WITHIN_S, raw_frame, tls_context  # noqa: E402

MIB = 1 << 20


def call(connection, path, message):
    stream = connection.open(call_headers(path))
    connection.data(stream, framed(message), end=True)
    answer = connection.wait_answer(stream)
    assert str(answer) == "grpc 0", f"{path}: {answer}"
    return parse(answer.messages[0])


class OtherClient:
    """Puts keys on a connection of its own until it is stopped. Every put must be answered."""

    def __init__(self, server):
        self.server, self.count, self.error = server, 0, None
        self.stopping = threading.Event()
        self.term = self.ask_term()
        self.thread = threading.Thread(target=self.run)
        self.thread.start()

    def ask_term(self):
        with self.server.connect() as connection:
            return call(connection, STATUS, b"")[6][0]

    def run(self):
        try:
            with self.server.connect() as connection:
                while not self.stopping.is_set():
                    call(connection, PUT, put("other", str(self.count)))
                    self.count += 1
                    self.stopping.wait(0.005)  # leaves the interpreter to the thread that creates the load
        except Exception as error:  # told by stop(), on the thread that can fail
            self.error = error

    def stop(self):
        self.stopping.set()
        self.thread.join()
        assert self.error is None, f"the other client failed after {self.count} puts: {self.error}"
        assert self.count > 0, "the other client was not answered once"
        assert self.ask_term() == self.term, "there was an election"
        return self.count


def idle_connections(server, scale):
    """1,000 connections that say nothing: half of HTTP/2, a quarter that sent nothing, a quarter in the middle of a request."""
    sockets = []
    for i in range(1000 * scale):
        sock = server.address.open()
        if i % 2 == 0:
            sock.sendall(PREFACE + raw_frame(SETTINGS, 0, 0))
        elif i % 4 == 1:
            sock.sendall(b"GET /health HTTP/1.1\r\nHost:")
        sockets.append(sock)
    server.serves()
    yield f"{len(sockets)} connections"
    for sock in sockets:
        sock.close()


def many_watchers(server, scale):
    """10,000 watchers on 20 connections, each of which sees an event."""
    connections = [server.connect(auto_window=False) for _ in range(20)]
    per = 500 * scale
    request = framed(watch("watched"))
    for connection in connections:
        connection.give_window(0, 0x7FFF0000 - 65535)  # once, instead of after every response
        frames = []
        for _ in range(per):
            stream = connection.take_id()
            frames.append(raw_frame(HEADERS, END_HEADERS, stream, connection.block(call_headers(WATCH))))
            frames.append(raw_frame(DATA, 0, stream, request))
        connection.send(b"".join(frames))
    for connection in connections:
        for i in range(per):
            assert len(connection.wait_messages(1 + 2 * i, 1)) == 1, "a watcher was not created"
    yield f"{per * len(connections)} watchers"
    with server.connect() as writer:
        call(writer, PUT, put("watched"))
    for connection in connections:
        for i in range(per):
            assert len(connection.wait_messages(1 + 2 * i, 2)) == 2, "a watcher did not see the event"
        connection.pipe.close()


def stalled_readers(server, scale):
    """200 clients that ask for far more than they read, until their sockets are full: watchers and readers of large values."""
    with server.connect() as writer:
        call(writer, PUT, put("stalled-large", "x" * 1_000_000))
        connections = []
        for i in range(200 * scale):
            connection = server.connect(auto_window=False)
            # Windows that never close, so that only the socket holds the server back.
            connection.give_window(0, 0x7FFF0000 - 65535)
            watcher = i % 2 == 0
            for _ in range(2 if watcher else 20):
                stream = connection.take_id()
                connection.frame(HEADERS, END_HEADERS, stream, connection.block(call_headers(WATCH if watcher else RANGE)))
                connection.frame(DATA, 0 if watcher else END_STREAM, stream,
                                 framed(watch("stalled", "stallee") if watcher else get("stalled-large")))
                connection.give_window(stream, 0x7FFF0000 - 65535)
            connection.pipe.reading = False
            connections.append(connection)
        for i in range(50 * scale):
            call(writer, PUT, put("stalled", "y" * 100_000))
        yield f"{len(connections)} clients"
        for connection in connections:
            connection.pipe.close()


def handshakes_at_once(server, scale):
    """1,000 TLS handshakes at once, every other of which stops half-way."""
    context = tls_context(server.address.ca, None, None, ())
    # The clients that stop never read the reply, so they can all send the same ClientHello.
    outgoing = ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        context.wrap_bio(ssl.MemoryBIO(), outgoing, server_hostname="localhost").do_handshake()
    hello = outgoing.read()
    sockets = []
    for i in range(1000 * scale):
        raw = socket.create_connection((server.address.host, server.address.port), timeout=WITHIN_S)
        if i % 2 == 1:
            raw.sendall(hello)
            sockets.append(raw)
            continue
        raw.setblocking(False)
        sock = context.wrap_socket(raw, server_hostname="localhost", do_handshake_on_connect=False)
        try:
            sock.do_handshake()  # sends the first flight
        except (ssl.SSLWantReadError, ssl.SSLWantWriteError):
            pass
        sockets.append(sock)
    done = 0
    for sock in sockets[::2]:
        sock.settimeout(WITHIN_S)
        sock.do_handshake()
        done += 1
    yield f"{done} handshakes, {len(sockets) - done} half-way"
    for sock in sockets:
        sock.close()


# Name: trial, whether it needs TLS, and how much memory it may take: what its clients are owed by right, and no more.
TRIALS = {
    "idle": (idle_connections, False, 150 * MIB),
    "idle over TLS": (idle_connections, True, 250 * MIB),
    "watchers": (many_watchers, False, 300 * MIB),
    "stalled": (stalled_readers, False, 700 * MIB),
    "handshakes": (handshakes_at_once, True, 250 * MIB),
}


def run(program, name, tls, scale):
    trial, needs_tls, allowed = TRIALS[name]
    server = Server.start(program, (), tls if needs_tls else None)
    try:
        before = server.memory_bytes()
        other = OtherClient(server)
        parts = trial(server, scale)
        what = next(parts)
        grown = server.memory_bytes()
        assert server.serves(), "a new client is not served"
        for _ in parts:
            pass
        puts = other.stop()
        # A second time nothing may come on top: what left was given back.
        parts = trial(server, scale)
        next(parts)
        again = server.memory_bytes()
        for _ in parts:
            pass
        if before is None:
            print(f"{name:14} {what}: memory not measured; {puts} puts of another client", flush=True)
            return
        grown, again = grown - before, again - before
        print(f"{name:14} {what}: {grown // MIB} MiB, again {again // MIB} MiB; {puts} puts of another client", flush=True)
        assert grown < allowed * scale and again < allowed * scale, f"more than {allowed * scale // MIB} MiB"
        assert again < grown * 1.5 + 32 * MIB, "memory grows with each time"
    except Exception:
        print(server.log_text()[-2000:], file=sys.stderr)
        raise
    finally:
        server.stop()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("server")
    parser.add_argument("--tls")
    parser.add_argument("--only", default="")
    parser.add_argument("--long", action="store_true")
    arguments = parser.parse_args()
    tls = None
    if arguments.tls:
        tls = tuple(os.path.join(arguments.tls, name) for name in ("ca.pem", "server.pem", "server.key"))
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))  # the server's too
    for name, (_, needs_tls, _) in TRIALS.items():
        if arguments.only not in name:
            continue
        if needs_tls and tls is None:
            print(f"{name:14} skipped: needs --tls")
            continue
        run(arguments.server, name, tls, 10 if arguments.long else 1)
    return 0


if __name__ == "__main__":
    sys.exit(main())
