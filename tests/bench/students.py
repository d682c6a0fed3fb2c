#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Simulates 250 students for ./dev bench class. Each loads the page and the player, follows the stage, and keeps voting.

Usage: students.py URL SECONDS. Prints the final votes for each choice and the latencies as JSON. Any error is fatal.
"""
import asyncio
import json
import random
import sys
import time
from urllib.parse import urlsplit

STUDENTS = 250
URL = urlsplit(sys.argv[1])
Stream = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class Student:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.token = ""
        self.choice = -1
        self.polled_bytes = 0
        self.latencies: list[float] = []

    async def request(self, stream: Stream, route: str, body: str = "") -> bytes:
        reader, writer = stream
        writer.write(f"{'POST' if body else 'GET'} {URL.path}/{route} HTTP/1.1\r\nHost: {URL.netloc}\r\nAccept-Encoding: gzip\r\n"
                     f"X-Class-Token: {self.token}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        head = await reader.readuntil(b"\r\n\r\n")
        if not head.startswith(b"HTTP/1.1 200"):
            raise RuntimeError(f"{route}: {head!r}")
        if b"chunked" not in head:
            return await reader.readexactly(int(head.split(b"Content-Length: ")[1].split()[0]))
        pieces = []
        while piece := (await reader.readexactly(int(await reader.readline(), 16) + 2))[:-2]:
            pieces.append(piece)
        return b"".join(pieces)

    async def attend(self, end: float) -> None:
        await asyncio.sleep(self.random.uniform(0, 3))
        stream = await asyncio.open_connection(URL.hostname, URL.port)
        await self.request(stream, "")
        self.token = json.loads(await self.request(stream, "join", "{}"))["token"]
        await self.request(stream, "player")
        update = json.loads(await self.request(stream, "poll?after=0&chunk=0"))
        question = update["screen"]["question"]
        voting = asyncio.create_task(self.keep_voting(question["id"], len(question["choices"]), end))
        while not voting.done():
            response = await self.request(stream, f"poll?after={update['tick']}&chunk={update['stage']['next']}")
            self.polled_bytes += len(response)
            update = json.loads(response)
        await voting

    async def keep_voting(self, question: int, choices: int, end: float) -> None:
        """Everyone casts the last vote at the same instant. Each vote opens a connection, as the poll occupies the first."""
        due = time.monotonic()
        while due < end:
            due = min(end, due + self.random.uniform(1, 8))
            await asyncio.sleep(due - time.monotonic())
            self.choice = self.random.randrange(choices)
            stream = await asyncio.open_connection(URL.hostname, URL.port)
            await self.request(stream, "vote", json.dumps({"question": question, "round": 1, "choice": self.choice}))
            self.latencies.append(1000 * (time.monotonic() - due))
            stream[1].close()


async def main() -> None:
    seconds = float(sys.argv[2])
    students, end = [Student(seed) for seed in range(STUDENTS)], time.monotonic() + seconds
    await asyncio.gather(*(student.attend(end) for student in students))
    latencies = sorted(latency for student in students for latency in student.latencies)
    choices = [student.choice for student in students]
    print(json.dumps({"totals": [choices.count(choice) for choice in range(max(choices) + 1)], "votes": len(latencies),
                      "p99": latencies[len(latencies) * 99 // 100], "max": latencies[-1],
                      "kib": sum(student.polled_bytes for student in students) / STUDENTS / seconds / 1024}))


asyncio.run(main())
