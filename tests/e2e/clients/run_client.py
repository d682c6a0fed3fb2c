#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Starts a server with etcd's flags and runs a client against it that others wrote.

    run_client.py SERVER grpcio STUBS | etcd3 MODULES | etcdctl PROGRAM   [--tls FOLDER]

FOLDER holds ca.pem, server.pem, server.key, client.pem, client.key: then the server asks for the client's certificate.
"""
import argparse
import os
import subprocess
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "frames"))
from server import Server  # noqa: E402


def run_etcdctl(program, endpoint, tls):
    """etcdctl's commands in a short session: each must end well and print what is expected."""
    environment = {key: value for key, value in os.environ.items() if not key.startswith("ETCD")}
    environment["ETCDCTL_API"] = "3"
    flags = ["--endpoints", endpoint, "--dial-timeout", "30s", "--command-timeout", "30s"]
    if tls:
        flags += ["--cacert", tls["ca"], "--cert", tls["cert"], "--key", tls["key"]]

    def ctl(*arguments, until=None, fails=False):
        command = [program, *flags, *arguments]
        if until is None:
            done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120)
            assert (done.returncode != 0) == fails, f"{arguments}: {done.stdout}{done.stderr}"
            return done.stdout + done.stderr
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as process:
            seen = ""
            for line in process.stdout:
                seen += line
                if until in seen:
                    break
            process.kill()
        assert until in seen, seen
        return seen

    assert ctl("put", "a", "1") == "OK\n"
    assert ctl("get", "a") == "a\n1\n"
    assert "key is not provided" in ctl("put", "", "1", fails=True)
    ctl("put", "large", "x" * 100_000)
    assert len(ctl("get", "large", "--print-value-only")) == 100_001
    ctl("watch", "a", "--rev=1", until="PUT\na\n1\n")
    lease = ctl("lease", "grant", "600").split()[1]
    ctl("put", "leased", "1", "--lease=" + lease)
    assert "keepalived with TTL(600)" in ctl("lease", "keep-alive", "--once", lease)
    ctl("lease", "revoke", lease)
    assert ctl("get", "leased") == ""
    assert "is healthy" in ctl("endpoint", "health")
    assert "true" in ctl("endpoint", "status")
    assert "started" in ctl("member", "list")
    assert ctl("del", "", "--from-key").strip().isdigit()
    print("etcdctl", flush=True)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("server")
    parser.add_argument("client", choices=["grpcio", "etcd3", "etcdctl"])
    parser.add_argument("what")
    parser.add_argument("--tls")
    parser.add_argument("--slow", action="store_true")
    arguments = parser.parse_args()
    tls = None
    flags = []
    if arguments.tls:
        tls = {name: os.path.join(arguments.tls, file)
               for name, file in (("ca", "ca.pem"), ("cert", "client.pem"), ("key", "client.key"))}
        flags = ["--client-cert-auth", "--trusted-ca-file", tls["ca"]]
    server = Server.start(arguments.server, flags, tls and (tls["ca"], os.path.join(arguments.tls, "server.pem"),
                                                            os.path.join(arguments.tls, "server.key")),
                          client=tls and (tls["cert"], tls["key"]))
    if server is None:
        print(f"{arguments.server} does not take {' '.join(flags)}", file=sys.stderr)
        return 1
    # By name: a certificate is for names, and a server's address must not be confused with one.
    endpoint = f"localhost:{server.address.port}" if tls else f"127.0.0.1:{server.address.port}"
    try:
        if arguments.client == "etcdctl":
            run_etcdctl(arguments.what, ("https://" if tls else "http://") + endpoint, tls)
            return 0
        if arguments.client == "grpcio":
            command = [sys.executable, os.path.join(HERE, "grpcio_client.py"), endpoint, arguments.what]
            command += ["--slow"] if arguments.slow else []
            command += ["--ca", tls["ca"], "--cert", tls["cert"], "--key", tls["key"]] if tls else []
        else:
            # The run is too short for V8's optimizing compiler and frequent garbage collection to pay off.
            command = ["node", "--no-opt", "--min-semi-space-size=32", os.path.join(HERE, "etcd3_client.js"), endpoint,
                       arguments.what]
            command += [tls["ca"], tls["cert"], tls["key"]] if tls else []
        done = subprocess.run(command, timeout=300)
        if done.returncode != 0:
            print(server.log_text()[-3000:], file=sys.stderr)
        return done.returncode
    finally:
        server.stop()


if __name__ == "__main__":
    sys.exit(main())
