# SPDX-License-Identifier: Apache-2.0
"""etcd's own metrics judge that a connected window causes no failed call, no hash and no proposal while it is idle."""
import re
import unittest

from etcd_cluster import Cluster, wait_for

SETUP = """user add root:pw; user grant-role root root; user add reader:pw; role add all
user grant-role reader all; user add app:pw; role add app; role grant-permission app read app/ --prefix; user grant-role app app
user add nobody:pw; auth enable"""


class TestIdleWindow(unittest.TestCase):
    def count(self, pattern: str) -> float:
        return sum(float(line.split()[-1]) for member in self.etcd.members for line in self.etcd.http(member, "/metrics").splitlines()
                   if re.match(pattern, line))

    def await_calls(self, calls: int) -> None:
        started = "grpc_server_started_total"
        goal = self.count(started) + calls
        wait_for("the windows' polls", lambda: self.count(started) >= goal, pause_s=0.5)

    def test_each_kind_of_user(self) -> None:
        self.etcd = Cluster(self, 2, election_ms=3000)
        self.etcd.start()
        self.etcd.put("app/k", "v")
        for line in re.split("[;\n]", SETUP):
            self.etcd.etcdctl(line)
        self.etcd.run("etcdctl", "--endpoints", self.etcd.client[0], "--user=root:pw", "role", "grant-permission", "all", "read", "--prefix", "")
        hides_status = self.etcd.etcdctl("--user=nobody:pw endpoint status", check=False).returncode != 0
        # Where only root gets Status, a canceled watch is the only way to poll as a user who may read nothing.
        failed = 'grpc_server_handled_total{grpc_code="(?!OK' + ('|(Canceled|Unavailable)",grpc_method="Watch"' if hides_status else "") + ")"
        logins = 'grpc_server_handled_total{grpc_code="OK",grpc_method="Authenticate"'
        goal = self.count(logins) + 4
        for user in ("root", "reader", "app", "nobody"):
            self.etcd.spawn(user, "raftarium", "--connect", self.etcd.client[0], "--user", f"{user}:pw", "--workspace", "keys")
        wait_for("the logins", lambda: self.count(logins) >= goal, pause_s=0.5)
        calls_per_round = 70 if hides_status else 200  # the monitors repeat themselves every 5 s
        self.await_calls(2 * calls_per_round)
        before = [self.count(each) for each in (failed, "etcd_server_proposals_committed_total")]
        self.await_calls(2 * calls_per_round)
        self.assertEqual([self.count(each) for each in (failed, "etcd_server_proposals_committed_total")], before)
        self.assertEqual(self.count('grpc_server_started_total{grpc_method="Hash'), 0)
        self.assertEqual([name for name, process in self.etcd.processes.items() if process.poll() is not None], [])


if __name__ == "__main__":
    unittest.main()
