# SPDX-License-Identifier: Apache-2.0
"""Real etcd judges "Loses nothing" after members were restored from different backups, started empty, or copied from one another.

Each value is a number that only grows, so a result has lost something if a member served a higher number for some key.
RAFTARIUM_LONG runs 200 seeds, and RAFTARIUM_SEEDS=FIRST-LAST any others.
"""
import itertools
import os
import random
import shutil
import unittest
from collections import Counter
from typing import Any

from etcd_cluster import Cluster

MISTAKES = ("older backups", "any backups", "one backup", "started empty", "copied directory", "copied database", "none")


class Scenario:
    def __init__(self, test: unittest.TestCase, seed: int) -> None:
        self.etcd, self.random, self.mistake = Cluster(test, 3), random.Random(seed), MISTAKES[seed % len(MISTAKES)]
        self.numbers = itertools.count(100)
        self.served: dict[int, dict[str, str]] = {}  # by each directory that still exists
        self.etcd.start()
        for backup in range(3):
            self.write(0, self.random.randint(1, 3))
            self.etcd.etcdctl(f"snapshot save {backup}.db")
        self.stop(self.etcd.members)
        self.make_mistake()

    def write(self, member: int, count: int) -> None:
        for _ in range(count):
            number = next(self.numbers)
            revision = self.etcd.put(self.random.choice(["counter", f"bill/{number}", f"bill/{number}"]), str(number), member)
            if self.random.random() < 0.15:
                self.etcd.etcdctl(f"compact {revision} --physical", member=member, check=False)

    def stop(self, members: list[int]) -> None:
        for member in members:
            self.served[member] = self.etcd.values(member)
        self.etcd.kill(*members)

    def restart(self, members: list[int]) -> None:
        self.etcd.start(*members)
        self.write(members[0], self.random.choice([0, 0, 1, 3]))
        if len(members) == 3 and self.random.random() < 0.4:
            self.stop(members[2:])
            members = members[:2]
            self.etcd.values(members[0])
            self.write(members[0], self.random.randint(1, 4))
        self.stop(members)

    def make_mistake(self) -> None:
        order, data = self.random.sample(self.etcd.members, 3), self.etcd.home / "d"
        backups = {"older backups": self.random.sample([0, 0, 2], 3), "any backups": self.random.choices(range(3), k=3), "one backup": [1] * 3}
        if self.mistake in backups:
            shutil.rmtree(data)
            for member, backup in zip(order, backups[self.mistake], strict=True):
                self.etcd.run("etcdutl", "snapshot", "restore", f"{backup}.db", *self.etcd.identity(member))
        elif self.mistake == "started empty":
            order.pop()
            for member in order:
                shutil.rmtree(data / f"m{member}")
        elif self.mistake == "copied directory":
            target = order.pop()
            shutil.rmtree(data / f"m{target}")
            shutil.copytree(data / f"m{order[0]}", data / f"m{target}")
        elif self.mistake == "copied database":  # the old cluster's newest file replaces that of a member of a new cluster
            shutil.rmtree(data)
        before = self.served[0]
        self.restart(order)
        if self.mistake == "copied database":
            shutil.copy(self.etcd.home / "2.db", data / f"m{order[0]}/member/snap/db")
            self.served[order[0]] = before

    def lost_by(self, option: Any) -> set[str]:
        """Runs the option's commands as they are printed."""
        for step in option["steps"]:
            for command in step["commands"]:
                if step["starts_servers"]:
                    assert command.count(f"-urls http://{self.etcd.host}:") == 4, command
                    self.etcd.spawn(command, "sh", "-c", f"cd d && exec {command}")
                else:
                    self.etcd.run("sh", "-c", f"cd d && {command}")
        results = [self.etcd.values(int(name[1:])) for name in option["members"][:None if option["kind"] == "quorum" else 1]]
        self.etcd.kill()
        return {key for values in self.served.values() for key, value in values.items() if any(result.get(key, "") < value for result in results)}


class TestMistakes(unittest.TestCase):
    def test_a_newer_backup_without_a_new_value_is_not_outvoted(self) -> None:
        for lines, note in ((["user add alice:pw"], "users or roles that are in m2"), (["del a", "put b 2", "put b 1", "compact 6 --physical"], "compacted: a")):
            etcd = Cluster(self, 3)
            etcd.start()
            for line in ("put a 1", "put b 1", "snapshot save old.db", *lines, "snapshot save new.db"):
                etcd.etcdctl(line)
            etcd.kill()
            shutil.rmtree(etcd.home / "d")
            for member, backup in enumerate(("old.db", "old.db", "new.db")):
                etcd.run("etcdutl", "snapshot", "restore", backup, *etcd.identity(member))
            etcd.start()
            etcd.put("c", "1")
            for member in etcd.members:  # a put only waits for a quorum, and a read waits for that member
                self.assertEqual(etcd.values(member)["c"], "1")
            etcd.kill()
            options = etcd.json("postmortem", "d")["options"]
            self.assertEqual(options[0]["members"], ["m2"], options)
            for option in (each for each in options if each["members"] != ["m2"]):
                self.assertNotEqual(option["loses"], "nothing")
                self.assertIn(note, " ".join(option["notes"]))

    def test_loses_nothing_is_never_false(self) -> None:
        first, last = map(int, os.environ.get("RAFTARIUM_SEEDS", "0-199" if os.environ.get("RAFTARIUM_LONG") else "0-2").split("-"))
        tried, said = Counter[str](), Counter[str]()
        for seed in range(first, last + 1):
            scenario = Scenario(self, seed)
            with self.subTest(seed=seed, mistake=scenario.mistake):
                report = scenario.etcd.json("postmortem", "d")
                lossless = [option for option in report["options"] if option["loses"] == "nothing"]
                tried[scenario.mistake] += 1
                said[scenario.mistake] += bool(lossless)
                if scenario.mistake in ("none", "one backup"):
                    self.assertTrue(report["recommended"], report)
                for option in lossless + [each for each in report["options"][:1] if each["loses"] == "no known writes"]:
                    lost = scenario.lost_by(option)
                    # Without the proof, a loss is allowed only if the notes name its key.
                    named = " ".join(option["notes"]) if option not in lossless else ""
                    self.assertEqual({key for key in lost if key not in named and "…" not in named}, set(), option)
            self.doCleanups()
        print("\n".join(f'{mistake}: "Loses nothing" in {said[mistake]} of {count}' for mistake, count in tried.items()))
        self.assertTrue(said.total() > 0 or tried.total() < 3)


if __name__ == "__main__":
    unittest.main()
