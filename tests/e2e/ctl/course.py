#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Runs the shell blocks of resources/guide/reference/etcd-course.md as a reader would type them, on free ports.

    course.py PAGE --tools FOLDER --node FOLDER

The folders contain etcdctl and etcdutl, and raftarium-node. A comment after two spaces gives text that the command must
print, on any line and ignoring whitespace. If it ends in "Ctrl-C", the command is interrupted once it has printed that."""
from __future__ import annotations

import argparse
import functools
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "frames"))
from server import free_port  # noqa: E402

from lane import end_with_parent  # noqa: E402

WITHIN_S = 60.0
INTERRUPT = re.compile(r"\s*…\s*Ctrl-C$")


@dataclass
class Command:
    text: str
    prints: str
    interrupted: bool


def blocks(page: str) -> list[tuple[str, str]]:
    """Returns the heading and content of each block of shell commands."""
    found = re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", page, re.S | re.M)
    return [(title, block) for title, text in found for block in re.findall(r"```sh\n(.*?)```", text, re.S)]


@functools.cache
def is_whole(text: str) -> bool:
    if text.endswith("\\\n"):
        return False
    parsed = subprocess.run(["bash", "-n", "-c", text], capture_output=True, text=True)
    return parsed.returncode == 0 and "here-document" not in parsed.stderr


def commands(block: str) -> list[Command]:
    out, text, prints = [], "", ""
    for line in block.splitlines():
        if comment := re.search(r"\s{2,}# (.*)$", line):
            prints, line = comment.group(1), line[:comment.start()]
        text += line + "\n"
        if is_whole(text):
            out.append(Command(text.strip(), INTERRUPT.sub("", prints).removeprefix("…"), bool(INTERRUPT.search(prints))))
            text = prints = ""
    assert not text, f"does not end: {text}"
    return out


def joined(text: str) -> str:
    return re.sub(r"\s+", " ", text)


@dataclass
class Shell:
    folder: str
    environment: dict[str, str]
    ports: dict[str, int] = field(default_factory=dict)
    servers: list[subprocess.Popen[bytes]] = field(default_factory=list)

    def port(self, written: str) -> int:
        return self.ports.setdefault(written, free_port())

    def on_free_ports(self, text: str) -> str:
        return re.sub(r"(127\.0\.0\.1|localhost):(\d{4,5})\b",
                      lambda found: f"{found.group(1)}:{self.port(found.group(2))}", text)

    def serve(self, text: str) -> str:
        """Where the page uses a default port, a free one is passed to the server in its environment."""
        client, peer = self.port("2379"), self.port("2380")
        defaults = {"--listen-client-urls": client, "--advertise-client-urls": client, "--listen-peer-urls": peer}
        name = found.group(1) if (found := re.search(r"--name (\S+)", text)) else "default"
        more = {"ETCD" + flag[1:].upper().replace("-", "_"): f"http://localhost:{port}"
                for flag, port in defaults.items() if flag not in text}
        if "--listen-peer-urls" not in text:
            more["ETCD_INITIAL_ADVERTISE_PEER_URLS"] = f"http://localhost:{peer}"
            more["ETCD_INITIAL_CLUSTER"] = f"{name}=http://localhost:{peer}"
        log = open(f"{self.folder}/server{len(self.servers) + 1}.log", "wb")
        self.servers.append(subprocess.Popen(["bash", "-c", "exec " + text], cwd=self.folder, stdout=log, stderr=log,
                                             env=self.environment | more, preexec_fn=end_with_parent))
        return ""

    def await_servers(self) -> str:
        until = time.monotonic() + WITHIN_S
        for number, server in enumerate(self.servers, 1):
            log = Path(f"{self.folder}/server{number}.log")
            while "ready to serve client requests" not in log.read_text(errors="replace"):
                if time.monotonic() > until or server.poll() is not None:
                    return f"server {number} does not serve:\n{log.read_text(errors='replace')[-2000:]}"
                time.sleep(0.01)
        return ""

    def stop(self) -> None:
        for server in self.servers:
            server.terminate()
        for server in self.servers:
            server.wait()
        self.servers.clear()

    def run(self, command: Command) -> str:
        """Returns a description of the failure, if there is one."""
        text = self.on_free_ports(command.text)
        if text.endswith("&"):
            return self.serve(text[:-1].strip())
        if text.startswith("kill "):
            self.stop()
            return ""
        if wrong := self.await_servers():
            return wrong
        if assigned := re.fullmatch(r"export (\w+)=(.*)", text):
            self.environment[assigned.group(1)] = assigned.group(2)
            return ""
        environment = dict(self.environment)
        if "--endpoints" not in text:
            environment.setdefault("ETCDCTL_ENDPOINTS", f"127.0.0.1:{self.port('2379')}")
        process = subprocess.Popen(["bash", "-c", text], cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True,
                                   preexec_fn=end_with_parent)
        return self.judge(process, command)

    def judge(self, process: subprocess.Popen[bytes], command: Command) -> str:
        assert process.stdout
        wanted, out = joined(self.on_free_ports(command.prints)), b""
        until = time.monotonic() + WITHIN_S
        os.set_blocking(process.stdout.fileno(), False)
        signaled = False
        while time.monotonic() < until:
            piece = process.stdout.read()
            out += piece or b""
            if piece == b"" and process.poll() is not None:
                break
            if command.interrupted and not signaled and wanted in joined(out.decode(errors="replace")):
                os.killpg(process.pid, signal.SIGINT)
                signaled = True
            time.sleep(0.005)
        else:
            os.killpg(process.pid, signal.SIGKILL)
            return f"does not end:\n{out.decode(errors='replace')}"
        said = out.decode(errors="replace")
        if wanted not in joined(said):
            return f"prints, instead of {wanted!r}:\n{said}"
        # The signal kills a command that has no handler yet. One that has a handler says that it was interrupted.
        reports_signal = signaled and "Error: interrupted" in said
        fails = "Error:" in wanted or reports_signal or process.returncode in (0, -signal.SIGINT)
        return "" if fails or wanted else f"ends with {process.returncode}:\n{said}"


def run_course(page: str, tools: str, node: str) -> list[str]:
    kept = {key: value for key, value in os.environ.items() if not key.startswith(("ETCD", "RAFTARIUM", "XDG"))}
    with tempfile.TemporaryDirectory(prefix="rft-") as folder:
        wrong = []
        for title, block in blocks(page):
            shell = Shell(folder, kept | {"PATH": f"{tools}:{node}:{kept['PATH']}", "HOME": folder})
            try:
                wrong += [f"{title}: {each.text}\n{why}" for each in commands(block) if (why := shell.run(each))]
            finally:
                shell.stop()
        return wrong


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("page")
    parser.add_argument("--tools", required=True, action="append", help="more than one: each by itself, at the same time")
    parser.add_argument("--node", required=True)
    arguments = parser.parse_args()
    page = Path(arguments.page).read_text()
    began = time.monotonic()
    with ThreadPoolExecutor() as pool:
        runs = {tools: pool.submit(run_course, page, tools, arguments.node) for tools in arguments.tools}
        wrong = [f"--- with {tools}: {each}" for tools, run in runs.items() for each in run.result()]
    print("\n".join(wrong))
    count = sum(len(commands(block)) for _, block in blocks(page))
    print(f"{count} commands, {len(wrong)} wrong, {time.monotonic() - began:.1f} s")
    return 1 if wrong or not count else 0


if __name__ == "__main__":
    sys.exit(main())
