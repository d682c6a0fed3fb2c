#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""The gateway over WebSocket. The same tests pass with etcd 3.5, except for the class Differences. See members.py."""
import json
import unittest
from typing import Any

from members import IS_ETCD, PORTS, Member, b64, main, wait_until
from websocket_client import BINARY, CLOSE, CONTINUATION, PING, PONG, TEXT, WebSocket

WATCH = {"create_request": {"key": b64("a")}}


class WebSocketTest(unittest.TestCase):
    def connect(self, url: str, path: str, headers: dict[str, str] | None = None) -> WebSocket:
        client = WebSocket(f"{url}/v3/{path}", headers)
        self.addCleanup(client.close)
        return client

    def message(self, client: WebSocket) -> Any:
        opcode, payload = client.frame()
        self.assertEqual(opcode, TEXT, payload)
        return json.loads(payload)

    def watch(self, url: str, headers: dict[str, str] | None = None) -> WebSocket:
        client = self.connect(url, "watch", headers)
        client.send(WATCH)
        self.assertEqual(set(self.message(client)["result"]), {"header", "created"})
        return client


class AsEtcd(WebSocketTest):
    def test_watch(self) -> None:
        member = Member(self).ready()
        client = self.watch(member.url)
        self.assertEqual(client.headers["sec-websocket-accept"], "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=")
        text = json.dumps(WATCH).encode()
        client.send_frame(BINARY, text + text)
        client.send('{"note":1e999,"create_request":')
        client.send('{"key":"Yg=="}}')
        self.assertEqual([self.message(client)["result"]["watch_id"] for _ in range(3)], ["1", "2", "3"])
        client.send_frame(TEXT, text[:5], final=False)
        client.send_frame(PING, b"hello")
        self.assertEqual(client.frame(), (PONG, b"hello"))
        client.send_frame(CONTINUATION, text[5:])
        self.assertEqual(self.message(client)["result"]["watch_id"], "4")
        client.send({"cancel_request": {"watch_id": 1}})
        self.assertTrue(self.message(client)["result"]["canceled"])
        client.send("malformed")
        member.call("kv/put", {"key": b64("b"), "value": b64("1")})
        self.assertEqual(self.message(client)["result"]["events"][0]["kv"]["value"], b64("1"))
        client = self.watch(member.url)
        client.send_frame(CLOSE, (1000).to_bytes(2, "big"))
        self.assertEqual(client.frame()[0], CLOSE)

    def test_other_calls(self) -> None:
        member = Member(self).ready()
        member.call("lease/grant", {"ID": 7, "TTL": 600})
        alive = self.connect(member.url, "lease/keepalive")
        for _ in range(600):
            alive.send({"ID": 7})
        self.assertEqual({self.message(alive)["result"]["TTL"] for _ in range(600)}, {"600"})
        alive.send("malformed")
        self.assertEqual(alive.frame()[0], CLOSE)

        leader = member.call("election/campaign", {"name": b64("e"), "lease": 7, "value": b64("1")})["leader"]
        observer = self.connect(member.url, "election/observe")
        observer.send({"name": b64("e")})
        self.assertEqual(self.message(observer)["result"]["kv"]["value"], b64("1"))
        member.call("election/proclaim", {"leader": leader, "value": b64("2")})
        self.assertEqual(self.message(observer)["result"]["kv"]["value"], b64("2"))

        large = b64("x" * 100_000)
        for path, request, field in [("kv/put", {"key": b64("k"), "value": large}, "header"),
                                     ("kv/range", {"key": b64("k")}, "kvs"), ("kv/put", {}, "code"),
                                     ("kv/put", "malformed", "code")]:
            client = self.connect(member.url, path)
            client.send(request)
            self.assertIn(field, self.message(client))
            self.assertEqual(client.frame()[0], CLOSE)
        self.assertIn(b"Not Found", self.connect(member.url, "nothing").frame()[1])
        self.assertIn(member.request("GET", "/v3/watch")[0], (405, 501))

    def test_closing_gives_up_a_lock(self) -> None:
        member = Member(self).ready()
        member.call("lock/lock", {"name": b64("l")})
        client = self.connect(member.url, "lock/lock")
        client.send({"name": b64("l")})
        wait_until(lambda: member.count("l") == 2)
        client.close()
        if not IS_ETCD:
            wait_until(lambda: member.count("l") == 1)

    def test_a_slow_reader_misses_nothing(self) -> None:
        member = Member(self).ready()
        client = self.watch(member.url)
        for _ in range(60):
            member.call("kv/put", {"key": b64("a"), "value": b64("x" * 200_000)})
        versions: list[int] = []
        while len(versions) < 60:
            versions += [int(event["kv"]["version"]) for event in self.message(client)["result"]["events"]]
        self.assertEqual(versions, list(range(1, 61)))

    def test_tls_and_host_whitelist(self) -> None:
        secure = f"https://127.0.0.1:{PORTS[2]}"
        member = Member(self, f"--listen-client-urls=http://127.0.0.1:{PORTS[0]},{secure}", "--auto-tls",
                        "--host-whitelist=127.0.0.1").ready()
        self.watch(secure, {"Host": "other.example"})
        self.assertEqual(self.connect(member.url, "watch", {"Host": "other.example"}).status, 421)
        self.assertIn(self.connect(member.url, "watch", {"Sec-WebSocket-Version": "8"}).status, (400, 426))

    def test_token(self) -> None:
        member = Member(self).ready()
        member.enable_auth()
        anonymous = self.connect(member.url, "watch")
        anonymous.send(WATCH)
        self.assertTrue(self.message(anonymous)["result"]["canceled"])
        token = member.log_in()
        client = self.connect(member.url, "watch", {"Sec-WebSocket-Protocol": "Bearer, " + token})
        self.assertEqual(client.headers["sec-websocket-protocol"], "Bearer")
        if not IS_ETCD:  # etcd 3.5.16 does not strip "Bearer " from the token
            self.watch(member.url, {"Sec-WebSocket-Protocol": "Bearer," + token})
            self.watch(member.url, {"Cookie": "a=b; token=" + token})


@unittest.skipIf(IS_ETCD, "etcd has no such checks")
class Differences(WebSocketTest):
    def test_origin(self) -> None:
        member = Member(self, "--cors=http://app.example").ready()
        for origin, status in [("http://app.example", 101), (member.url, 101), ("http://other.example", 403)]:
            self.assertEqual(self.connect(member.url, "watch", {"Origin": origin}).status, status)

    def test_invalid_frames_and_limits(self) -> None:
        member = Member(self, "--max-request-bytes=1000").ready()
        for opcode, payload, size, code in [(TEXT, b"", 1 << 40, 1009), (TEXT, b"\xff", 1, 1007), (3, b"", 0, 1002),
                                            (CONTINUATION, b"x", 1, 1002)]:
            client = self.watch(member.url)
            client.send_frame(opcode, payload, size=size)
            self.assertEqual(client.frame(), (CLOSE, code.to_bytes(2, "big")))
        client = self.watch(member.url)
        client.send({"create_request": {"key": "A" * 800_000}})
        self.assertIn("larger than max", self.message(client)["error"]["message"])
        client = self.connect(member.url, "kv/put")
        for text in ['{"a":['] + ['"' + "x" * 750_000 + '",'] * 3:
            client.send(text)
        self.assertIn("longer than", self.message(client)["message"])

    def test_shutdown_closes_connections(self) -> None:
        member = Member(self).ready()
        watching, idle = self.watch(member.url), self.connect(member.url, "kv/put")
        member.process.terminate()
        self.assertIn("error", self.message(watching))
        self.assertEqual([watching.frame()[0], idle.frame()[0]], [CLOSE, CLOSE])
        self.assertEqual(member.process.wait(60), 0)


if __name__ == "__main__":
    main()
