# SPDX-License-Identifier: Apache-2.0
"""Chooses the tests that cover a change. tests/README.md describes the rules."""
import os
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from pathlib import PurePath

from project import includes, reachable, text_of
from suite import BuildGraph, Test, on_default_etcd

# The most elapsed seconds of a test in the first and the second round. A round ends only when its slowest test does.
NEAR_SECONDS = 15.0
SHORT_SECONDS = 3.0


@dataclass(frozen=True)
class Rule:
    """A rule is an entry of tests/coverage.txt, which explains the format."""
    files: tuple[str, ...]
    tests: tuple[str, ...]
    is_additional: bool

    def applies_to(self, file: str) -> bool:
        return any(fnmatchcase(file, pattern) for pattern in self.files)


def parse_rules(text: str) -> list[Rule]:
    entries: list[list[str]] = []
    for line in text.splitlines():
        words = line.partition("#")[0].split()
        if words and line[0].isspace():
            entries[-1] += words
        elif words:
            entries.append(words)
    groups: dict[str, list[str]] = {}
    rules = []
    for words in entries:
        at = next((at for at, word in enumerate(words) if word in ("=", ":", "+")), None)
        if at is None:
            raise ValueError(f"tests/coverage.txt: the entry that starts with {words[0]} needs a =, : or + between spaces")
        tests = [test for word in words[at + 1:] for test in groups.get(word, [word])]
        if words[at] == "=":
            groups[words[0]] = tests
        else:
            rules.append(Rule(tuple(words[:at]), tuple(tests), words[at] == "+"))
    return rules


def own_code(test: Test) -> set[str]:
    """Returns the test's source, the helpers in tests/ that it uses, and the product's headers that those include directly."""
    def used_by(file: str) -> list[str]:
        if not file.startswith("tests/"):
            return []
        return [*includes(file), *([file.removesuffix(".h") + ".cpp"] if file.endswith(".h") else [])]

    return reachable(test.files, used_by)


@dataclass
class Selection:
    tests: set[Test] = field(default_factory=set)
    left_out: set[Test] = field(default_factory=set)  # slow tests whose programs are built from a changed file
    unmapped: list[str] = field(default_factory=list)  # the files for which all tests run
    affected: set[str] = field(default_factory=set)  # everything that includes a changed file, or is built from one
    near: set[Test] = field(default_factory=set)  # the tests that use a changed file directly, or are named after it or its folder

    def rounds(self) -> list[set[Test]]:
        """Splits the tests so that a failure comes early. Within a round, CTest starts the longest tests first."""
        first = {test for test in self.tests & self.near if test.seconds <= NEAR_SECONDS}
        second = {test for test in self.tests - first if test.seconds <= SHORT_SECONDS}
        return [tests for tests in (first, second, self.tests - first - second) if tests]


class Selector:
    def __init__(self, tests: list[Test], graph: BuildGraph, rules: list[Rule]) -> None:
        self.tests, self.graph, self.rules = tests, graph, rules
        self.code = {test: own_code(test) for test in tests}

    def select(self, changed: list[str]) -> Selection:
        selection = Selection()
        for file in changed:
            affected = self.affected_by(file)
            built = {test for test in self.tests if test.files & affected}
            covering = self.covering(file, built)
            if covering is None:
                selection.unmapped.append(file)
                covering = set(self.tests)
            selection.tests |= covering
            selection.left_out |= built
            selection.affected |= affected
            selection.near |= {test for test in covering if self.is_near(test, file)}
        selection.left_out -= selection.tests
        return selection

    def is_near(self, test: Test, file: str) -> bool:
        path = PurePath(file)
        uses_it = not self.code[test].isdisjoint((file, file.removesuffix(".cpp") + ".h"))
        return uses_it or test.name.endswith(("_" + path.stem, "." + path.stem)) or PurePath(test.folder).name in path.parts[1:-1]

    def affected_by(self, file: str) -> set[str]:
        if file in self.graph.users or not file.endswith((".cpp", ".h", ".qml")):
            return self.graph.affected_by([file])
        # The file was deleted, or only moc reads it.
        folder = os.path.dirname(file)
        return self.graph.affected_by([file, *(other for other in self.graph.users if os.path.dirname(other) == folder)])

    def covering(self, file: str, built: set[Test]) -> set[Test] | None:
        """Returns None if nothing says which tests cover the file. `built` are the tests whose programs depend on it."""
        rules = [rule for rule in self.rules if rule.applies_to(file)]
        main = [rule for rule in rules if not rule.is_additional][-1:]
        header = file.removesuffix(".cpp") + ".h"
        users = {test for test in self.tests if file in self.code[test] or (header in self.code[test] and test in built)}
        if main and "*" in main[0].tests:
            return None
        if main:
            found = users | {test for test in built if test.is_quick}
        elif not file.startswith("tests/"):
            return None
        elif file.endswith((".cpp", ".h")):
            found = users or built
        else:
            found = users | self.readers_of(file)
        if not main and not found:
            return None
        patterns = [pattern for rule in rules if rule.is_additional or rule in main for pattern in rule.tests]
        return found | self.matching(patterns, PurePath(file).stem)

    def readers_of(self, file: str) -> set[Test]:
        """A script, a data file or a CMakeLists.txt belongs to the nearest folder that declares tests, and to tests that name it."""
        folders = {test.folder for test in self.tests} - {"tests"}
        nearest = next((str(folder) for folder in PurePath(file).parents if str(folder) in folders), None)
        return {test for test in self.tests if test.folder == nearest or self.names(test, file)}

    def names(self, test: Test, name: str) -> bool:
        return any(f'"{name}"' in text_of(file) for file in self.code[test] if file.startswith("tests/"))

    def matching(self, patterns: list[str], stem: str) -> set[Test]:
        found = set()
        for pattern in set(patterns):
            wanted = pattern.removesuffix("?").replace("{}", stem)
            tests = {test for test in self.tests if fnmatchcase(on_default_etcd(test.name), wanted) or test.folder == wanted}
            found |= {test for test in tests if self.names(test, stem)} if pattern.endswith("?") else tests
        return found
