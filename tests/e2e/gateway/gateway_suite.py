#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Sends JSON requests to two servers with empty stores. Their responses must match byte for byte.

    gateway_suite.py OURS THEIRS --level 3.4|3.5 [--only NAME] [--print]     http://127.0.0.1:2379

Cluster IDs, member IDs, terms and the like are masked, because they differ between clusters. These differences
between etcd versions are ignored:

3.4  the order of the fields in an error, the trailers after it, and status 412 where 3.5 uses 400
3.5  Debian builds it with a different gateway than upstream (grpc-gateway 2), which puts spaces between fields, omits
     "error" from errors, words JSON errors differently, and accepts base64 without padding
"""
import argparse
import base64
import http.client
import json
import re
import sys
from contextlib import closing
from dataclasses import dataclass, field


def b64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


@dataclass
class Row:
    """One request. For an endless stream, the connection is closed after `lines` lines."""
    name: str
    path: str
    body: object = field(default_factory=dict)
    lines: int = 0
    method: str = "POST"
    headers: tuple[str, ...] = ()
    # A path into the JSON response whose value is saved as $NAME for later request bodies.
    keep: tuple[str, ...] = ()
    # An error detected by the gateway rather than the server. It is only compared with 3.4.
    fault: bool = False
    only: str = ""  # restricts the row to one etcd version


def put(key: str, value: str, **more: object) -> dict[str, object]:
    return {"key": b64(key), "value": b64(value), **more}


def everything(**more: object) -> dict[str, object]:
    return {"key": "AA==", "range_end": "AA==", **more}


EXISTS = {"key": b64("a"), "target": "VERSION", "result": "GREATER", "version": "0"}
DEEP: dict[str, object] = {}
for _ in range(28):
    DEEP = {"success": [{"request_txn": DEEP}]}

ROWS = [
    # Keys
    Row("put", "/v3/kv/put", put("a", "1")),
    Row("put with prev_kv", "/v3/kv/put", put("a", "2", prev_kv=True)),
    Row("put, names as in JSON", "/v3/kv/put", put("a", "3", prevKv=True)),
    Row("put b", "/v3/kv/put", put("b", "<&>\u2028é")),
    Row("range", "/v3/kv/range", {"key": b64("a")}),
    Row("range of nothing", "/v3/kv/range", {"key": b64("none")}),
    Row("all, sorted", "/v3/kv/range", everything(sort_order="DESCEND", sort_target="KEY")),
    Row("all, sorted by numbers", "/v3/kv/range", everything(sort_order=2, sort_target=3)),
    Row("limit", "/v3/kv/range", everything(limit=1)),
    Row("limit as text", "/v3/kv/range", everything(limit="1")),
    Row("count only", "/v3/kv/range", everything(count_only=True)),
    Row("rangeEnd", "/v3/kv/range", {"key": b64("a"), "rangeEnd": b64("c"), "keysOnly": True}),
    Row("old revision", "/v3/kv/range", {"key": b64("a"), "revision": "2"}),
    Row("null and unknown fields", "/v3/kv/range", {"key": b64("a"), "limit": None, "colour": "red", "x": [{}]}),
    Row("txn", "/v3/kv/txn", {"compare": [EXISTS], "success": [{"request_put": put("c", "1")}, {"request_range": everything()}],
                              "failure": [{"requestRange": {"key": b64("a")}}]}),
    Row("txn that fails", "/v3/kv/txn", {"compare": [{**EXISTS, "key": b64("zz")}],
                                         "success": [], "failure": [{"requestDeleteRange": {"key": b64("c"), "prevKv": True}}]}),
    Row("empty txn", "/v3/kv/txn"),
    Row("deep txn", "/v3/kv/txn", DEEP),
    Row("delete", "/v3/kv/deleterange", {"key": b64("b"), "prev_kv": True}),
    Row("compact", "/v3/kv/compaction", {"revision": 3}),
    Row("compacted", "/v3/kv/range", {"key": b64("a"), "revision": 2}),
    Row("future revision", "/v3/kv/range", {"key": b64("a"), "revision": 99}),
    Row("v3beta", "/v3beta/kv/range", {"key": b64("a")}),
    Row("v3alpha", "/v3alpha/kv/range", {"key": b64("a")}),
    # Invalid requests
    Row("no body", "/v3/kv/range", ""),
    Row("spaces", "/v3/kv/range", "  \n"),
    Row("something behind the request", "/v3/kv/range", '{"key":"YQ=="} x'),
    Row("empty key", "/v3/kv/put"),
    Row("text in place of base64", "/v3/kv/put", {"key": "foo", "value": "bar"}, fault=True),
    Row("text with a hyphen", "/v3/kv/put", {"key": "my-key"}, fault=True),
    Row("text with spaces", "/v3/kv/put", {"key": "a key "}, fault=True),
    Row("base64 without its padding", "/v3/kv/put", {"key": "YQ"}, fault=True),
    Row("half of the padding", "/v3/kv/put", {"key": "YQ="}, fault=True),
    Row("base64 in lines", "/v3/kv/range", {"key": "Y\nQ=\r\n="}, fault=True),
    Row("a number for bytes", "/v3/kv/put", {"key": 5}, fault=True),
    Row("an object for bytes", "/v3/kv/put", {"key": {}}, fault=True),
    Row("a word for a number", "/v3/kv/range", {"key": "YQ==", "limit": "many"}, fault=True),
    Row("a fraction", "/v3/kv/range", {"key": "YQ==", "limit": 1.5}, fault=True),
    Row("too large a number", "/v3/kv/range", {"key": "YQ==", "limit": "9223372036854775808"}, fault=True),
    Row("a word for a truth", "/v3/kv/range", {"key": "YQ==", "keys_only": "true"}, fault=True),
    Row("an unknown name", "/v3/kv/range", {"key": "YQ==", "sort_order": "UP"}, fault=True),
    Row("a list for an object", "/v3/kv/txn", {"compare": [[]]}, fault=True),
    Row("an object for a list", "/v3/kv/txn", {"compare": {}}, fault=True),
    Row("a list as the request", "/v3/kv/range", "[]", fault=True),
    Row("a number as the request", "/v3/kv/range", "7", fault=True),
    Row("cut off", "/v3/kv/range", '{"key":"YQ=="', fault=True),
    Row("no JSON", "/v3/kv/range", "key=a", fault=True),
    Row("single quotes", "/v3/kv/range", "{'key':'YQ=='}", fault=True),
    Row("GET", "/v3/kv/range", method="GET", fault=True),
    Row("PUT", "/v3/kv/range", method="PUT", fault=True),
    Row("OPTIONS", "/v3/kv/range", method="OPTIONS"),
    Row("no such path", "/v3/kv/nothing", fault=True),
    Row("no such level", "/v4/kv/range"),
    Row("bad timeout", "/v3/kv/range", {"key": "YQ=="}, headers=("Grpc-Timeout: soon",)),
    # Leases
    Row("grant", "/v3/lease/grant", {"ID": 77, "TTL": "600"}),
    Row("grant again", "/v3/lease/grant", {"ID": "77", "TTL": 600}),
    Row("put with a lease", "/v3/kv/put", put("leased", "1", lease=77)),
    Row("put with an unknown lease", "/v3/kv/put", put("leased", "1", lease=78)),
    Row("time to live", "/v3/lease/timetolive", {"ID": 77, "keys": True}),
    Row("the old path", "/v3/kv/lease/timetolive", {"ID": 78}),
    Row("leases", "/v3/lease/leases"),
    Row("leases by the old path", "/v3/kv/lease/leases"),
    Row("keep alive", "/v3/lease/keepalive", '{"ID":77}{"ID":"78"}'),
    Row("keep alive nothing", "/v3/lease/keepalive", "", fault=True),
    Row("keep alive, no JSON", "/v3/lease/keepalive", "x", fault=True),
    Row("revoke", "/v3/lease/revoke", {"ID": 77}),
    Row("revoke again", "/v3/kv/lease/revoke", {"ID": 77}),
    # Watches
    Row("put w", "/v3/kv/put", put("w", "1"), keep=("header", "revision")),
    Row("watch", "/v3/watch", '{"create_request":{"key":"dw==","start_revision":"$revision","prev_kv":true}}', lines=2),
    Row("two watches", "/v3/watch", '{"createRequest":{"key":"dw=="}} {"create_request":{"key":"dw==","watch_id":5}}', lines=2),
    Row("watch and cancel", "/v3/watch", '{"create_request":{"key":"dw=="}}\n{"cancel_request":{"watch_id":0}}', lines=2),
    Row("watch what was compacted", "/v3/watch", {"create_request": {"key": "dw==", "start_revision": 1}}, lines=2),
    Row("watch, a word for a number", "/v3/watch", {"create_request": {"key": "dw==", "start_revision": "x"}}, fault=True),
    # Locks and elections
    Row("lease for locks", "/v3/lease/grant", {"ID": 90, "TTL": 600}),
    Row("lock", "/v3/lock/lock", {"name": b64("l"), "lease": 90}),
    Row("lock again", "/v3/lock/lock", {"name": b64("l"), "lease": 90}),
    Row("unlock", "/v3/lock/unlock", {"key": b64("l/5a")}),
    Row("unlock nothing", "/v3/lock/unlock"),
    Row("lock without its lease", "/v3/lock/lock", {"name": b64("l"), "lease": 91}),
    Row("no leader", "/v3/election/leader", {"name": b64("e")}),
    Row("campaign", "/v3/election/campaign", {"name": b64("e"), "lease": 90, "value": b64("one")},
        keep=("leader", "rev")),
    Row("campaign again", "/v3/election/campaign", {"name": b64("e"), "lease": 90, "value": b64("two")}),
    Row("leader", "/v3/election/leader", {"name": b64("e")}),
    Row("observe", "/v3/election/observe", {"name": b64("e")}, lines=1),
    Row("proclaim", "/v3/election/proclaim",
        {"leader": {"name": b64("e"), "key": b64("e/5a"), "rev": "$rev", "lease": 90}, "value": b64("three")}),
    Row("proclaim as another", "/v3/election/proclaim", {"leader": {"key": b64("e/5a"), "rev": 1, "lease": 90}}),
    Row("proclaim without leader", "/v3/election/proclaim"),
    Row("resign", "/v3/election/resign", {"leader": {"key": b64("e/5a"), "rev": "$rev", "lease": 90}}),
    Row("resign again", "/v3/election/resign", {"leader": {"key": b64("e/5a"), "rev": "$rev", "lease": 90}}),
    Row("resign without leader", "/v3/election/resign"),
    # The cluster
    Row("members", "/v3/cluster/member/list"),
    Row("add without addresses", "/v3/cluster/member/add"),
    Row("remove an unknown member", "/v3/cluster/member/remove", {"ID": 5}),
    Row("promote a member that is no learner", "/v3/cluster/member/promote", {"ID": 5}),
    Row("update an unknown member", "/v3/cluster/member/update", {"ID": 5, "peerURLs": ["http://127.0.0.1:1"]}),
    Row("downgrade to no version", "/v3/maintenance/downgrade", {"version": "old"}, only="3.5"),
    Row("downgrade too far", "/v3/maintenance/downgrade", {"version": "3.3"}, only="3.5"),
    Row("downgrade upwards", "/v3/maintenance/downgrade", {"action": "ENABLE", "version": "3.6.0"}, only="3.5"),
    Row("cancel no downgrade", "/v3/maintenance/downgrade", {"action": "CANCEL"}, only="3.5"),
    Row("hash of the store", "/v3/maintenance/hash"),
    Row("alarms", "/v3/maintenance/alarm", only="3.5"),
    Row("alarms by name", "/v3/maintenance/alarm", {"action": "GET", "alarm": "NOSPACE"}, only="3.5"),
    Row("defragment", "/v3/maintenance/defragment"),
    Row("hash of keys", "/v3/maintenance/hashkv", only="3.5"),
    Row("move the leader to nobody", "/v3/maintenance/transfer-leadership", {"targetID": 5}),
    # Users
    Row("authentication is off", "/v3/auth/status", only="3.5"),
    Row("authenticate while it is off", "/v3/auth/authenticate", {"name": "root", "password": "p"}),
    Row("role", "/v3/auth/role/add", {"name": "r<&>\u00e9"}),
    Row("role with a key", "/v3/auth/role/grant",
        {"name": "r<&>\u00e9", "perm": {"permType": "READWRITE", "key": b64("a"), "range_end": b64("b")}}),
    Row("the role", "/v3/auth/role/get", {"role": "r<&>\u00e9"}),
    Row("roles", "/v3/auth/role/list"),
    Row("user root", "/v3/auth/user/add", {"name": "root", "password": "p"}),
    Row("user u", "/v3/auth/user/add", {"name": "u", "password": "q"}),
    Row("user u again", "/v3/auth/user/add", {"name": "u", "password": "q"}),
    Row("enable too early", "/v3/auth/enable"),
    Row("role root", "/v3/auth/role/add", {"name": "root"}),
    Row("root is root", "/v3/auth/user/grant", {"user": "root", "role": "root"}),
    Row("u has the role", "/v3/auth/user/grant", {"user": "u", "role": "r<&>\u00e9"}),
    Row("users", "/v3/auth/user/list"),
    Row("the user", "/v3/auth/user/get", {"name": "u"}),
    Row("enable", "/v3/auth/enable"),
    Row("nobody reads", "/v3/kv/range", {"key": b64("a")}),
    Row("wrong password", "/v3/auth/authenticate", {"name": "u", "password": "p"}),
    Row("token", "/v3/auth/authenticate", {"name": "u", "password": "q"}, keep=("token",)),
    Row("u reads a", "/v3/kv/range", {"key": b64("a")}, headers=("Authorization: $token",)),
    Row("u may not read w", "/v3/kv/range", {"key": b64("w")}, headers=("Authorization: $token",)),
    Row("u watches w", "/v3/watch", {"create_request": {"key": "dw=="}}, headers=("Authorization: $token",), lines=1),
    Row("a false token", "/v3/kv/range", {"key": b64("a")}, headers=("Authorization: x",)),
    Row("token of root", "/v3/auth/authenticate", {"name": "root", "password": "p"}, keep=("token",)),
    Row("disable", "/v3/auth/disable", headers=("Authorization: $token",)),
    Row("another password", "/v3/auth/user/changepw", {"name": "u", "password": "r"}),
    Row("the role loses its key", "/v3/auth/role/revoke", {"role": "r<&>\u00e9", "key": b64("a"), "range_end": b64("b")}),
    Row("u loses the role", "/v3/auth/user/revoke", {"name": "u", "role": "r<&>\u00e9"}),
    Row("delete the role", "/v3/auth/role/delete", {"role": "r<&>\u00e9"}),
    Row("delete u", "/v3/auth/user/delete", {"name": "u"}),
    Row("delete u again", "/v3/auth/user/delete", {"name": "u"}),
]

# Fields that differ between any two clusters.
OWN = re.compile(r'"(cluster_id|member_id|raft_term|ID|peerURLs|clientURLs|token|TTL|hash)":(\[[^]]*\]|"[^"]*"|\d+)')
SINCE_36 = re.compile(r',"hash_revision":"\d+"')
TRAILER = "Grpc-Trailer-Content-Type: application/grpc"


def compact(value: object) -> str:
    """Formats JSON as etcd does."""
    text = json.dumps(value, separators=(",", ":"), ensure_ascii=False)
    for character in "<>&\u2028\u2029":
        text = text.replace(character, f"\\u{ord(character):04x}")
    return text


def comparable(line: str, level: str) -> str:
    """Returns a response line without the parts that differ between the two versions."""
    line = line.replace(TRAILER, "").strip()
    if not line.startswith("{"):
        return line
    value = json.loads(line)
    if "code" in value and "message" in value:
        return compact({"code": value["code"], "message": value["message"]})
    return compact(value) if level == "3.5" else line


class Server:
    def __init__(self, url: str) -> None:
        self.url = url
        self.kept: dict[str, str] = {}

    def filled(self, text: str) -> str:
        for name, value in self.kept.items():
            text = text.replace("$" + name, value)
        return text

    def ask(self, row: Row, level: str) -> str:
        """Returns the status, content type and body as one string."""
        body = self.filled(row.body if isinstance(row.body, str) else json.dumps(row.body))
        # These are the headers that curl sends. A process for each request would take most of the suite's time.
        headers = {"Accept": "*/*"}
        if row.method == "POST":
            headers["Content-Type"] = "application/x-www-form-urlencoded"
        for header in row.headers:
            name, _, value = self.filled(header).partition(": ")
            headers[name] = value
        with closing(http.client.HTTPConnection(self.url.removeprefix("http://"), timeout=60)) as connection:
            connection.request(row.method, row.path, body.encode() if row.method == "POST" else None, headers)
            with connection.getresponse() as response:
                status = f"HTTP/{response.version / 10} {response.status} {response.reason}"
                head = {name.lower(): value for name, value in response.getheaders()}
                lines = [response.readline() for _ in range(row.lines)] if row.lines else [response.read()]
        text = b"".join(lines).decode()
        if row.keep:
            kept = json.loads(text)
            for step in row.keep:
                kept = kept[step]
            self.kept[row.keep[-1]] = str(kept)
        shown = [f"{name}: {head[name]}" for name in ("content-type", "access-control-allow-origin") if name in head]
        body = "\n".join(comparable(line, level) for line in text.split("\n"))
        status = status.replace("412 Precondition Failed", "400 Bad Request")
        return "\n".join([status, *shown, OWN.sub(r'"\1":…', SINCE_36.sub("", body)).strip()])


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("ours")
    parser.add_argument("theirs")
    parser.add_argument("--level", choices=["3.4", "3.5"], required=True)
    parser.add_argument("--only", help="rows whose name begins so")
    parser.add_argument("--print", action="store_true", help="also the answers that are the same")
    arguments = parser.parse_args()
    ours, theirs = Server(arguments.ours), Server(arguments.theirs)
    asked = different = 0
    for row in ROWS:
        if arguments.only and not row.name.startswith(arguments.only):
            continue
        if (row.fault and arguments.level != "3.4") or row.only not in ("", arguments.level):
            continue
        asked += 1
        our, their = ours.ask(row, arguments.level), theirs.ask(row, arguments.level)
        if our == their:
            if arguments.print:
                print(f"same: {row.name}\n{our}\n")
            continue
        different += 1
        print(f"DIFFERENT: {row.name}\nours:   {our}\ntheirs: {their}\n", flush=True)
    print(f"{asked} requests, {different} answered otherwise")
    return 1 if different else 0


if __name__ == "__main__":
    sys.exit(main())
