# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""The servers that the rows speak to: one that runs already, or one started for the suite; any with etcd's flags."""
import os
import random
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time

from etcd_messages import PUT, framed, put
from wire import Address, Connection, WITHIN_S

_port = random.Random(os.getpid()).randrange(12000, 20000)
_claims: list[socket.socket] = []
_drawing = threading.Lock()  # some start several servers at once


def free_port():
    """Below the range from which the kernel draws the ports of outgoing connections; claimed as in tests/ports/free_ports.cpp."""
    global _port
    with _drawing:
        while True:
            _port = _port + 1 if _port < 19999 else 12000
            with socket.socket(socket.AF_UNIX) as claim, socket.socket() as probe:
                try:
                    claim.bind(f"\0raftarium-test-port-{_port}")
                    probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                    probe.bind(("127.0.0.1", _port))
                    _claims.append(claim.dup())
                    if len(_claims) > 200:
                        _claims.pop(0).close()
                    return _port
                except OSError:
                    continue


def call_headers(path, extra=(), authority="localhost"):
    return [(":method", "POST"), (":scheme", "http"), (":path", path), (":authority", authority),
            ("content-type", "application/grpc"), ("te", "trailers"), *extra]


class Server:
    """Where it is, and, if we started it, its process."""

    def __init__(self, address, name):
        self.address, self.name = address, name
        self.process = self.directory = self.program = None
        self.flags = []

    @classmethod
    def start(cls, program, flags=(), tls=None, client=None):
        """`tls`: CA, certificate and key of the server, or None; `client`: certificate and key of its clients, if it
        asks for them. Returns None if the program does not know one of the flags."""
        port, peer = free_port(), free_port()
        certificate = client or (None, None)
        server = cls(Address(f"127.0.0.1:{port}", tls[0] if tls else None, *certificate), os.path.basename(program))
        server.program, server.flags = program, list(flags)
        server.directory = tempfile.mkdtemp(prefix="rft-")
        scheme = "https" if tls else "http"
        arguments = [program, "--name", "n1", "--data-dir", f"{server.directory}/data",
                     "--listen-client-urls", f"{scheme}://127.0.0.1:{port}",
                     "--advertise-client-urls", f"{scheme}://127.0.0.1:{port}",
                     "--listen-peer-urls", f"http://127.0.0.1:{peer}",
                     "--initial-advertise-peer-urls", f"http://127.0.0.1:{peer}",
                     "--initial-cluster", f"n1=http://127.0.0.1:{peer}", *flags]
        if "raftarium" in os.path.basename(program):
            arguments += ["--wal-segment-bytes", "1000000"]
        if tls:
            arguments += ["--cert-file", tls[1], "--key-file", tls[2]]
        environment = {key: value for key, value in os.environ.items() if not key.startswith("ETCD")}
        server.log = open(f"{server.directory}/log", "wb")
        server.process = subprocess.Popen(arguments, env=environment, stdout=server.log, stderr=server.log,
                                          stdin=subprocess.DEVNULL)
        deadline = time.monotonic() + WITHIN_S
        while time.monotonic() < deadline:
            if server.process.poll() is not None:
                log = server.log_text()
                server.stop()
                if any(each in log for each in ("not defined", "unknown flag", "flag provided", "not supported")):
                    return None
                raise RuntimeError(f"{program} ended at its start:\n{log[-2000:]}")
            try:
                if server.serves(within=2):
                    return server
            except OSError:
                time.sleep(0.02)
        log = server.log_text()
        server.stop()
        raise RuntimeError(f"{program} does not answer:\n{log[-2000:]}")

    def log_text(self):
        with open(f"{self.directory}/log", "rb") as log:
            return log.read().decode("utf-8", "replace")

    def connect(self, **options):
        return Connection(self.address, **options)

    def serves(self, within=None):
        return self.put(within) == "grpc 0"

    def put(self, within=None):
        """Returns the result of a put on a connection of its own."""
        with self.connect() as connection:
            stream = connection.open(call_headers(PUT))
            connection.data(stream, framed(put("alive")), end=True)
            return str(connection.wait_answer(stream, within))

    def memory_bytes(self):
        """Resident memory, or None if the process is not ours or runs under a sanitizer, which keeps freed memory."""
        if self.process is None:
            return None
        with open(f"/proc/{self.process.pid}/maps") as maps:
            if any("/libasan." in line or "/libtsan." in line for line in maps):
                return None
        with open(f"/proc/{self.process.pid}/statm") as statm:
            return int(statm.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")

    def terminate(self):
        self.process.send_signal(signal.SIGTERM)

    def stop(self):
        if self.process is not None:
            if self.process.poll() is None:
                self.process.kill()
            self.process.wait()
            self.log.close()
            shutil.rmtree(self.directory, ignore_errors=True)
