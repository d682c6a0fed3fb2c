#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Flags, signed tokens, locks and elections, tested through the gateway of real processes. See members.py."""
import base64
import hmac
import json
import re
import signal
import tempfile
import unittest
from pathlib import Path

from members import PORTS, Member, b64, main, response_of, wait_until
from websocket_client import WebSocket

SECRET = b"the test's own key"
RANGE = {"key": b64("a"), "serializable": True}


def sign(claims: dict[str, object], header: dict[str, object] | None = None) -> str:
    def encode(data: bytes) -> str:
        return base64.urlsafe_b64encode(data).decode().rstrip("=")
    fields: dict[str, object] = {"alg": "HS256"}
    fields.update(header or {})
    text = ".".join(encode(json.dumps(part).encode()) for part in (fields, claims))
    return text + "." + encode(hmac.digest(SECRET, text.encode(), "sha256"))


class Members(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "key").write_bytes(SECRET)
        self.jwt = f"--auth-token=jwt,sign-method=HS256,priv-key={self.folder}/key"

    def config_file(self, more: str) -> str:
        client, peer = (f"http://127.0.0.1:{port}" for port in PORTS[:2])
        (self.folder / "config").write_text(
            f"name: n0\ndata-dir: {self.folder}/data\nlisten-client-urls: {client}\nadvertise-client-urls: {client}\n"
            f"listen-peer-urls: {peer}\ninitial-advertise-peer-urls: {peer}\ninitial-cluster: n0={peer}\n{more}\n")
        return f"--config-file={self.folder}/config"

    def assert_no_gateway(self, member: Member) -> None:
        for path in ("/v3/kv/put", "/v3beta/kv/put"):
            self.assertEqual(member.ready().request("POST", path, {"key": b64("a")}), (404, "404 page not found\n"))
        client = WebSocket(member.url + "/v3/watch")
        client.close()
        self.assertEqual(client.status, 404)

    def test_gateway_disabled_by_flag(self) -> None:
        self.assert_no_gateway(Member(self, "--enable-grpc-gateway=false"))

    def test_gateway_disabled_by_environment(self) -> None:
        self.assert_no_gateway(Member(self, environment={"ETCD_ENABLE_GRPC_GATEWAY": "false"}))

    def test_gateway_disabled_by_config_file(self) -> None:
        self.assert_no_gateway(Member(self, self.config_file("enable-grpc-gateway: false")))

    def test_gateway_enabled_by_default_in_config_file(self) -> None:
        self.assertIn("header", Member(self, self.config_file("")).ready().call("kv/range", RANGE))

    def test_unusual_requests(self) -> None:
        member = Member(self).ready()
        self.assertEqual(member.request("POST", "/v3%2Fkv", {})[0], 404)
        for padding in ("", " " * 100_000):
            self.assertIn("header", member.call("kv/range", '{"key":"Zm9v",' + padding + '"note":1e999}'))

    def test_port_0(self) -> None:
        member = Member(self, "--listen-client-urls=http://localhost:0", "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-metrics-urls=http://127.0.0.1:0")
        pattern = re.compile(r"--listen-client-urls \S+ listening on 127\.0\.0\.1:(\d+)")
        wait_until(lambda: pattern.search(member.log.read_text()) or member.process.poll() is not None)
        member.port = int(pattern.findall(member.log.read_text())[0])
        self.assertIn("header", member.ready().call("kv/range", RANGE))

    def test_negative_leases(self) -> None:
        member = Member(self).ready()
        member.call("lease/grant", {"ID": -26, "TTL": 600})
        self.assertEqual(member.call("lock/lock", {"name": b64("l"), "lease": -26})["key"], b64("l/-1a"))
        leader = member.call("election/campaign", {"name": b64("e"), "lease": -26})["leader"]
        self.assertEqual(leader["key"], b64("e/-1a"))

    def test_a_candidate_without_its_lease_does_not_win(self) -> None:
        member = Member(self).ready()
        campaigns = []
        for lease in (1, 2, 3):
            member.call("lease/grant", {"ID": lease, "TTL": 600})
            campaigns.append(member.send("POST", "/v3/election/campaign", {"name": b64("e"), "lease": lease}))
            wait_until(lambda: member.count("e") == len(campaigns))
        self.assertEqual(response_of(campaigns[0])[0], 200)
        for lease in (2, 1):
            member.call("lease/revoke", {"ID": lease})
        self.assertIn("election: session is expired", response_of(campaigns[1])[1])
        self.assertEqual(response_of(campaigns[2])[0], 200)

    def test_invalid_claims(self) -> None:
        member = Member(self, self.jwt).ready()
        member.enable_auth()
        revision = int(member.call("auth/status", {}, member.log_in())["authRevision"])
        valid: dict[str, object] = {"username": "root", "revision": revision, "exp": 1 << 40}
        self.assertIn("header", member.call("kv/range", RANGE, sign(valid)))
        deep = json.loads("[" * 20 + "]" * 20)
        changes: list[dict[str, object]] = [
            {"exp": "1"}, {"exp": None}, {"exp": True}, {"exp": 1}, {"nbf": "1"}, {"nbf": 1 << 40}, {"iat": []},
            {"revision": revision + 1}, {"revision": revision + 0.5}, {"revision": str(revision)}, {"username": 1},
            {"x": deep}, {"x": [0] * 2000}]
        for token in [sign({**valid, **change}) for change in changes] + [sign(valid, {"x": deep})]:
            for path, body in (("kv/range", RANGE), ("kv/put", {"key": b64("a")}), ("auth/user/list", {})):
                self.assertEqual(member.call(path, body, token).get("message"), "etcdserver: invalid auth token", token)

    def test_a_lagging_member_accepts_a_new_token(self) -> None:
        members = [Member(self, self.jwt, index=index, size=3) for index in range(3)]
        statuses = [member.ready().call("maintenance/status", {}) for member in members]
        leads = [status["leader"] == status["header"]["member_id"] for status in statuses]
        leader, follower = members[leads.index(True)], members[leads.index(False)]
        leader.enable_auth()
        follower.log_in()
        follower.process.send_signal(signal.SIGSTOP)
        for number in range(5):
            self.assertIn("header", leader.call("auth/role/add", {"name": f"r{number}"}, leader.log_in()))
        request = follower.send("POST", "/v3/kv/range", RANGE, leader.log_in())
        follower.process.send_signal(signal.SIGCONT)
        self.assertEqual(response_of(request)[0], 200)


if __name__ == "__main__":
    main()
