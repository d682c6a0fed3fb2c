# SPDX-License-Identifier: Apache-2.0
"""Reads the tests from CTest, and what they are built from out of Ninja's graph."""
import json
import os
import re
import tempfile
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

from project import BUILD, includes, output, reachable, relative, text_of

QUICK_CPU_SECONDS = 2.0


@dataclass(frozen=True)
class Test:
    number: int  # as in ctest -I
    name: str
    folder: str  # of the CMakeLists.txt that declares the test
    files: frozenset[str]  # the programs, scripts and sources that its command and REQUIRED_FILES name
    cpu_seconds: float  # from tests/times.tsv, or 0 for a test that is not listed there yet
    seconds: float  # the elapsed time, likewise

    @property
    def is_quick(self) -> bool:
        """The entries for single lessons, exercises and schedules are slow together, and mostly concern their own files."""
        return self.cpu_seconds < QUICK_CPU_SECONDS and "." not in self.name


def on_default_etcd(name: str) -> str:
    """A test's repetitions on newer etcd releases are selected with it."""
    return re.sub(r"_etcd3\d$", "", name)


def read_tests() -> list[Test]:
    rows = (line.split("\t") for line in text_of("tests/times.tsv").splitlines() if line)
    times = {row[0]: (float(row[1]), float(row[2])) for row in rows}
    # Listing the tests in the build directory itself would overwrite the log of a run there.
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "CTestTestfile.cmake").write_text(f"subdirs([==[{BUILD}]==])\n")
        listed = json.loads(output("ctest", "--test-dir", scratch, "--show-only=json-v1"))["tests"]
    tests = []
    for number, test in enumerate(listed, 1):
        properties = {row["name"]: row["value"] for row in test["properties"]}
        paths = [word for word in test.get("command", []) + properties.get("REQUIRED_FILES", []) if os.path.isabs(word)]
        folder = os.path.relpath(properties["WORKING_DIRECTORY"], BUILD)
        tests.append(Test(number, test["name"], folder, frozenset(map(relative, paths)), *times.get(on_default_etcd(test["name"]), (0, 0))))
    return tests


@dataclass
class BuildGraph:
    """Knows which files are made from a file, or include it."""
    users: dict[str, set[str]]
    outputs: set[str]

    def includers(self, file: str) -> list[str]:
        return [user for user in self.users.get(file, ()) if file in includes(user)] if file.endswith((".h", ".inc")) else []

    def affected_by(self, files: list[str]) -> set[str]:
        return reachable(files, lambda file: self.users.get(file, ()))


def read_build_graph() -> BuildGraph:
    dot = output("ninja", "-C", BUILD, "-t", "graph")
    # A step with several inputs is a node of its own, which keeps its address as its name.
    names = {address: relative(label) for address, label in re.findall(r'^"(\w+)" \[label="(.*)"\]$', dot, re.MULTILINE)}
    graph = BuildGraph(defaultdict(set), set())
    for tail, head in re.findall(r'^"(\w+)" -> "(\w+)"', dot, re.MULTILINE):
        graph.users[names.get(tail, tail)].add(names.get(head, head))
        graph.outputs.add(names.get(head, head))
    # Ninja learns about headers only while it compiles.
    for file in reachable((name for name in names.values() if name.endswith((".cpp", ".cxx", ".hxx"))), includes):
        for included in includes(file):
            graph.users[included].add(file)
    return graph
