#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
# SPDX-FileCopyrightText: The Raftarium authors
"""Checks that `cluster status` and `cluster feed` report real nodes whose data differs, and no others."""

import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).parent.parent / "runner"))
from skips import skip_without  # noqa: E402

PATIENCE_S = 120
LONG = bool(os.environ.get("RAFTARIUM_LONG"))
CTL = str(Path(os.environ["RAFTARIUM_BIN"]) / "raftariumctl")
ETCD35 = str(Path(os.environ.get("RAFTARIUM_ETCD35") or "etcd-3.5") / "etcd")


def wait_for(what: str, condition: Callable[[], Any]) -> Any:
    deadline = time.monotonic() + PATIENCE_S
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting for {what}")
        time.sleep(0.1)
    return result


class TestHealth(unittest.TestCase):
    def start(self, *options: str) -> None:
        """Starts three nodes in a new home folder, and a feed that follows them."""
        self.home = Path(tempfile.mkdtemp(prefix="health-"))
        self.addCleanup(shutil.rmtree, self.home)
        self.environment = {**os.environ, "HOME": str(self.home), "XDG_DATA_HOME": str(self.home)}
        self.addCleanup(self.succeeds, "cluster", "stop")
        self.ctl("cluster", "start", "health", "--nodes", "3", "--pace", "etcd", "--detach", *options)
        with open(self.home / "feed", "wb") as out:
            feed = subprocess.Popen([CTL, "cluster", "feed"], env=self.environment, stdout=out)
        self.addCleanup(feed.wait)
        self.addCleanup(feed.kill)
        wait_for("the feed", self.feed)
        self.put("balance", "100")

    def start_etcd(self, program: str, *options: str) -> None:
        skip_without(self, shutil.which(program), f"needs {program}")
        self.start("--engine", "etcd", "--etcd-program", str(shutil.which(program)), *options)

    def run_ctl(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([CTL, *arguments], env=self.environment, text=True, capture_output=True,
                              timeout=PATIENCE_S, check=False)

    def succeeds(self, *arguments: str) -> bool:
        return self.run_ctl(*arguments).returncode == 0

    def ctl(self, *arguments: str) -> str:
        result = self.run_ctl(*arguments)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def put(self, key: str, value: str) -> None:
        wait_for("a write", lambda: self.succeeds("--cluster", "health", "put", key, value))

    def feed(self) -> str:
        return (self.home / "feed").read_text()

    def status(self) -> Any:
        return json.loads(self.ctl("cluster", "status", "-w", "json"))

    def data(self, state: str) -> Any:
        """Waits until the data is in this state, with all three nodes compared."""
        def current() -> Any:
            data = self.status()["data"]
            compared = [sum(len(group["nodes"]) for group in data[basis]["groups"])
                        for basis in ("revisions", "hashes") if data[basis]]
            return data if data["state"] == state and compared[:1] == [3] else None
        return wait_for(f"the state {state}", current)

    def follower(self) -> str:
        return next(node["name"] for node in self.status()["nodes"] if node["role"] == "follower")

    def damage(self, node: str) -> None:
        self.ctl("cluster", "stop", node)
        self.ctl("cluster", "damage", node, "balance")
        self.assertEqual(self.status()["data"]["outliers"], [])
        self.ctl("cluster", "start", "--node", node)

    def test_a_damaged_value_is_named_until_it_is_repaired(self) -> None:
        self.start()
        self.data("match")
        node = self.follower()
        self.damage(node)
        self.assertEqual(self.data("diverged")["outliers"], [node])
        sentence = f"The data on {node} differs from the majority: at revision"
        self.assertIn(sentence, self.ctl("cluster", "status"))
        wait_for("the difference in the feed", lambda: sentence in self.feed())
        self.damage(node)  # flips the same bit back
        self.data("match")
        wait_for("the match in the feed", lambda: "matches" in self.feed().split(sentence)[-1])

    def test_an_etcd_member_that_skipped_an_entry_is_named(self) -> None:
        self.start_etcd(ETCD35)
        self.data("match")
        node = self.follower()
        self.ctl("cluster", "stop", node)
        self.put("balance", "40")
        # etcd does not apply the entries up to its consistent index.
        applied = self.data_of_the_others()["revisions"]["appliedIndex"]
        database = self.home / "raftarium/clusters/health" / node / "member/snap/db"
        first, *rest = database.read_bytes().split(b"consistent_index")
        database.write_bytes(b"consistent_index".join([first, *(applied.to_bytes(8, "big") + part[8:] for part in rest)]))
        self.ctl("cluster", "start", "--node", node)
        data = self.data("diverged")
        self.assertEqual(data["outliers"], [node])
        majority, outlier = data["revisions"]["groups"]
        self.assertLess(outlier["revision"], majority["revision"])
        wait_for("the feed", lambda: f"The data on {node} differs" in self.feed())

    def test_revisions_are_compared_without_a_user(self) -> None:
        self.start()
        self.ctl("--cluster", "health", "user", "add", "root:secret")
        self.ctl("--cluster", "health", "auth", "enable")
        self.assertIn("The values were not compared, because hashing needs the root role; add --user",
                      self.data("partial")["messages"])
        node = self.follower()
        self.ctl("cluster", "stop", node)
        self.assertIn(f"The data on {node} was not compared", self.data_of_the_others()["messages"])

    def test_a_slow_login_hides_nothing(self) -> None:
        self.start()
        self.ctl("--cluster", "health", "user", "add", "root:secret")
        self.ctl("--cluster", "health", "auth", "enable")
        self.ctl("cluster", "delay", "*", "*", "200ms")

        def roles_if_hashed() -> Any:
            status = json.loads(self.ctl("--user", "root:secret", "-w", "json", "cluster", "status"))
            return status["data"]["state"] == "match" and [node["role"] for node in status["nodes"]]

        self.assertNotIn(None, wait_for("equal hashes", roles_if_hashed))

    def data_of_the_others(self) -> Any:
        return wait_for("two equal revisions", lambda: (data := self.status()["data"])["revisions"] and data)

    def churn(self) -> None:
        """Compares the stores nonstop during writes, compactions, crashes and snapshots."""
        done = threading.Event()

        def write() -> None:
            chance = random.Random(1)
            while not done.is_set():
                for _ in range(chance.randrange(1, 20)):
                    self.succeeds("--cluster", "health", "put", f"k{chance.randrange(50)}", "v" * chance.randrange(999))
                if chance.random() < 0.3:
                    self.succeeds("--cluster", "health", "del", "", "--prefix")
                revision = max(node["revision"] or 0 for node in self.status()["nodes"])
                self.succeeds("--cluster", "health", "compaction", str(revision - chance.randrange(2)))
                done.wait(chance.choice([0, 0, 0.7]))

        def crash() -> None:
            chance = random.Random(2)
            while not done.wait(3):
                node = f"n{chance.randrange(1, 4)}"
                self.succeeds("cluster", *chance.choice([("kill", node), ("kill", node), ("power-off",)]))
                done.wait(chance.choice([0, 3]))
                for name in ("n1", "n2", "n3"):
                    self.succeeds("cluster", "start", "--node", name)

        with ThreadPoolExecutor() as pool:
            jobs = [pool.submit(write), pool.submit(crash)]
            try:
                end = time.monotonic() + 45
                while time.monotonic() < end:
                    data = self.status()["data"]
                    self.assertNotEqual(data["state"], "diverged", data)
            finally:
                done.set()
        for job in jobs:
            job.result()
        self.put("last", "1")
        self.data("match")
        self.assertNotIn("The data", self.feed())

    @unittest.skipUnless(LONG, "needs RAFTARIUM_LONG")
    def test_no_false_alarm_on_our_nodes(self) -> None:
        self.start("--snapshot-count", "10")
        self.churn()

    @unittest.skipUnless(LONG, "needs RAFTARIUM_LONG")
    def test_no_false_alarm_on_etcd(self) -> None:
        self.start_etcd(ETCD35, "--snapshot-count", "10")
        self.churn()

    @unittest.skipUnless(LONG, "needs RAFTARIUM_LONG")
    def test_no_false_alarm_in_a_mixed_cluster(self) -> None:
        self.start_etcd("etcd", "--etcd-nodes", "2", "--snapshot-count", "10")
        self.churn()


if __name__ == "__main__":
    unittest.main()
