#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Two members with the same --auth-token=jwt,... and empty stores must accept each other's tokens.

    token_suite.py URL URL
"""
import json
import subprocess
import sys

SET_UP: list[tuple[str, dict[str, object]]] = [
    ("/v3/kv/put", {"key": "YQ==", "value": "MQ=="}),
    ("/v3/auth/role/add", {"name": "root"}),
    ("/v3/auth/user/add", {"name": "root", "password": "p"}),
    ("/v3/auth/user/grant", {"user": "root", "role": "root"}),
    ("/v3/auth/enable", {}),
]


def ask(url: str, path: str, body: dict[str, object], token: str = "") -> dict[str, object]:
    command = ["curl", "--silent", "--noproxy", "*", "--max-time", "60", url + path, "--data-binary", json.dumps(body)]
    if token:
        command += ["--header", "Authorization: " + token]
    answer: dict[str, object] = json.loads(subprocess.run(command, check=True, capture_output=True).stdout)
    return answer


def main() -> int:
    urls = sys.argv[1:3]
    for url in urls:
        for path, body in SET_UP:
            answer = ask(url, path, body)
            assert "header" in answer, (url, path, answer)
    tokens = [str(ask(url, "/v3/auth/authenticate", {"name": "root", "password": "p"})["token"]) for url in urls]
    for url in urls:
        for token in tokens:
            assert ask(url, "/v3/kv/range", {"key": "YQ=="}, token).get("count") == "1", (url, token)
        spoiled = tokens[0][:-6] + "AAAAAA"
        assert ask(url, "/v3/kv/range", {"key": "YQ=="}, spoiled).get("message") == "etcdserver: invalid auth token", url
        # Any change to the users invalidates all tokens.
        assert "header" in ask(url, "/v3/auth/user/add", {"name": "u", "password": "p"}, tokens[0])
        old = ask(url, "/v3/kv/range", {"key": "YQ=="}, tokens[0])
        assert old.get("message") == "etcdserver: revision of auth store is old", (url, old)
    return 0


if __name__ == "__main__":
    sys.exit(main())
