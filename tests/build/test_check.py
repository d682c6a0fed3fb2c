#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks which tests ./dev check selects in the real build, how it runs them, the keys in .ci/tidied, and the build's time estimate.

Usage: test_check.py [arguments of unittest], with RAFTARIUM_PRESET naming the build.
"""
import contextlib
import io
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any
from unittest import mock

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / ".ci/lib"), str(ROOT / "packaging"), str(ROOT / "tests/runner")]
import project  # noqa: E402
import tidy_record  # noqa: E402
from build_with_estimate import MAX_GENERATED_KIB, seconds_left, source_kib  # noqa: E402
from selection import Selection, Selector, parse_rules  # noqa: E402
from skips import skip_without  # noqa: E402
from suite import BuildGraph, Test, read_build_graph, read_tests  # noqa: E402


class TestSelection(unittest.TestCase):
    selector: Selector

    @classmethod
    def setUpClass(cls) -> None:
        cls.selector = Selector(read_tests(), read_build_graph(), parse_rules(project.text_of("tests/coverage.txt")))

    def selected(self, *changed: str) -> set[str]:
        selection = self.selector.select(list(changed))
        self.assertEqual(selection.unmapped, [])
        self.assertFalse(selection.tests & selection.left_out)
        return {test.name for test in selection.tests}

    def test_a_change_that_cannot_be_mapped_runs_everything(self) -> None:
        for file in ("CMakeLists.txt", "cluster/server/raft/CMakeLists.txt", "cluster/new_layer/new.cpp", "unknown.txt", "proto/etcd/rpc.proto",
                     "tests/CMakeLists.txt", "tests/runner/claims.cpp", str(Path("tests", "new_folder", "data.bin"))):
            selection = self.selector.select(["README.md", file])
            self.assertEqual((selection.unmapped, selection.tests, selection.left_out), ([file], set(self.selector.tests), set()))

    def test_a_test_selects_itself_and_no_neighbor(self) -> None:
        names = self.selected("tests/server/auth/test_password.cpp")
        self.assertIn("test_password", names)
        self.assertNotIn("test_user_store", names)

    def test_a_helper_selects_the_tests_that_use_it(self) -> None:
        names = self.selected("tests/e2e/caption_checker.cpp")
        self.assertIn("test_cluster_captions", names)
        self.assertNotIn("test_node_api", names)
        self.assertIn("test_supervisor_processes", self.selected("tests/control/fake_node.cpp"))

    def test_data_selects_its_readers(self) -> None:
        self.assertIn("test_mvcc_conformance", self.selected("tests/server/mvcc/data/new.json"))
        self.assertIn("test_live_class", self.selected("tests/web/page/phone.py"))

    def test_a_lesson_selects_only_its_own_plays(self) -> None:
        names = self.selected("resources/lessons/quota.yaml")
        self.assertEqual({name for name in names if "." in name}, {"test_lessons.quota", "test_lesson_layout.quota"})
        self.assertIn("test_lesson_file", names)
        self.assertNotIn("test_raft_log", names)

    def test_a_panel_selects_no_test_of_the_node(self) -> None:
        names = self.selected("gui/panels/members/MembersPanel.qml")
        self.assertLessEqual({"qml_panels", "test_member_panels"}, names)
        self.assertFalse({"test_wal", "test_node_api"} & names)

    def test_a_header_selects_the_quick_tests_of_the_layers_above(self) -> None:
        self.assertIn("test_wal_fields", self.selected("cluster/server/raft/types.h"))

    def test_a_deleted_source_selects_the_tests_of_its_folder(self) -> None:
        self.assertIn("test_password", self.selected("cluster/server/auth/deleted.cpp"))

    def test_slow_tests_that_are_left_out_are_reported(self) -> None:
        selection = self.selector.select(["cluster/observe/caption/state_caption.cpp"])
        self.assertLessEqual({"test_cluster_captions", "test_free_play_controls"}, {test.name for test in selection.tests})
        self.assertIn("test_cluster_ctl", {test.name for test in selection.left_out})

    def test_the_nearest_short_tests_run_first(self) -> None:
        for file, expected in (("cluster/observe/caption/state_caption.cpp", ("test_state_caption", "test_session_parts", "test_free_play")),
                               ("resources/lessons/leader-dies.yaml", ("test_lessons.leader-dies", "test_lesson_file", "test_browser"))):
            selection = self.selector.select([file])
            names = [test.name for tests in selection.rounds() for test in tests]
            self.assertCountEqual(names, [test.name for test in selection.tests])
            self.assertIn(expected[0], {test.name for test in selection.rounds()[0]})
            self.assertEqual(sorted(expected, key=names.index), list(expected))

    def test_every_pattern_matches_something(self) -> None:
        files = [str(path.relative_to(ROOT)) for top in ROOT.iterdir() if top.name not in ("build", ".git") for path in (top, *top.rglob("*"))]
        for rule in self.selector.rules:
            for pattern in rule.files:
                self.assertTrue(any(fnmatchcase(file, pattern) for file in files), f"tests/coverage.txt: no file matches {pattern}")
        for pattern in {pattern for rule in self.selector.rules for pattern in rule.tests}:
            self.assertTrue(self.selector.matching([pattern.removesuffix("?")], "*"), f"tests/coverage.txt: no test matches {pattern}")

    def test_every_slow_test_covers_something(self) -> None:
        patterns = [pattern for rule in self.selector.rules for pattern in rule.tests if pattern != "*"]
        listed = self.selector.matching([pattern.removesuffix("?") for pattern in patterns], "*")
        missing = [test.name for test in self.selector.tests if not test.is_quick and test not in listed]
        self.assertEqual(missing, [], "add these tests to tests/coverage.txt")

    def test_listing_the_tests_leaves_the_log_of_this_run_alone(self) -> None:
        def logs() -> dict[str, int]:
            return {path.name: path.stat().st_ino for path in (project.BUILD / "Testing/Temporary").glob("LastTest.log*")}

        before = logs()
        read_tests()
        self.assertEqual(logs(), before)

    def test_every_test_records_its_time(self) -> None:
        missing = [test.name for test in self.selector.tests if project.relative("tests/record_time") not in test.files]
        self.assertEqual(missing, [], "use raftarium_test instead of add_test")


class TestCommand(unittest.TestCase):
    """Runs .ci/check on a made-up change, with mocks for the build, CTest, GCC and the lint."""
    NEAR, SHORT, LONG = (Test(number, name, "tests/server/raft", frozenset(), seconds, seconds)
                         for number, name, seconds in ((1, "test_near", 5), (2, "test_short", 1), (3, "test_long", 60)))

    def setUp(self) -> None:
        self.check: dict[str, Any] = {"__name__": "check", "__file__": str(ROOT / ".ci/check")}
        exec((ROOT / ".ci/check").read_text(), self.check)  # the script has no extension, so it cannot be imported
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.printed = io.StringIO()
        self.enterContext(contextlib.redirect_stdout(self.printed))
        self.enterContext(contextlib.redirect_stderr(self.printed))

    def run_check(self, *arguments: str, changed: str = "README.md", failing: Test | None = None) -> tuple[int, list[str]]:
        """Returns the exit status, and the names of the tests that ran."""
        tests = [self.NEAR, self.SHORT, self.LONG]
        ran: list[str] = []

        def run(command: list[str], **_: object) -> mock.Mock:
            numbers = command[command.index("-I") + 1].split(",")[3:] if "-I" in command else []
            chosen = [test for test in tests if str(test.number) in numbers]
            if chosen:
                self.assertEqual("--stop-on-failure" in command, "--keep-going" not in arguments)
                (self.folder / "Testing/times.tsv").write_text("".join(f"{test.name}\t1\t1\n" for test in chosen))
            ran.extend(test.name for test in chosen)
            return mock.Mock(returncode=int(failing in chosen))

        (self.folder / "Testing").mkdir()
        (self.folder / "CMakeCache.txt").write_text(f"CMAKE_HOME_DIRECTORY:INTERNAL={self.folder}\n")
        (self.folder / changed).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / changed).touch()
        selector = mock.Mock(**{"return_value.select.return_value": Selection(set(tests), near={self.NEAR})})
        self.check.update(ROOT=self.folder, BUILD=self.folder, Selector=selector, subprocess=mock.Mock(run=run), output=lambda *_: "",
                          find_base=lambda _: ("main", "0"), git_files=lambda *_: [changed], read_tests=lambda: tests,
                          read_build_graph=lambda: BuildGraph({}, set()), compile_with_gcc=lambda *_: True)
        with mock.patch.object(sys, "argv", ["check", *arguments]):
            return self.check["main"](), ran

    def test_all_rounds_run_if_nothing_fails(self) -> None:
        self.assertEqual(self.run_check(), (0, ["test_near", "test_short", "test_long"]))

    def test_a_failure_stops_the_check_and_names_the_rest(self) -> None:
        self.assertEqual(self.run_check(failing=self.NEAR), (1, ["test_near"]))
        self.assertIn("did not finish: test_long test_short\n", self.printed.getvalue())

    def test_later_rounds_do_not_hide_a_failure(self) -> None:
        self.assertEqual(self.run_check("--keep-going", failing=self.NEAR), (1, ["test_near", "test_short", "test_long"]))

    def test_a_compile_error_stops_the_lint_and_the_tests(self) -> None:
        self.check.update(compile_with_gcc=lambda *_: False, passes=self.fail, run_round=self.fail)
        self.assertEqual(self.check["check_sources"](["a.cpp"], ["a.cpp"], {"a.cpp"}, False), {"GCC": "FAILED", "lint": "stopped"})
        self.assertEqual(self.check["run_tests"]([{self.NEAR}], [], False), ("stopped", {self.NEAR}))

    def test_filters_that_would_shift_the_selected_tests_are_rejected(self) -> None:
        for option in ("-R", "-E", "-LE", "--tests-regex", "--rerun-failed"):
            with self.assertRaises(SystemExit), mock.patch.object(sys, "argv", ["check", "--", option, "wal"]):
                self.check["parse_arguments"]()
            self.assertIn(f"{option} selects tests", self.printed.getvalue())

    def test_a_test_source_that_cmake_does_not_list_fails(self) -> None:
        self.assertEqual(self.run_check(changed="tests/server/raft/test_forgotten.cpp"), (1, []))
        self.assertIn("no CMakeLists.txt lists tests/server/raft/test_forgotten.cpp", self.printed.getvalue())

    def test_a_deleted_test_source_that_cmake_still_lists_fails(self) -> None:
        self.check["text_of"] = lambda _: "raftarium_tests(raft SOURCES test_gone.cpp)"
        with mock.patch.object(Path, "touch"):
            self.assertEqual(self.run_check(changed="tests/server/raft/test_gone.cpp"), (1, []))
        self.assertIn("still lists it", self.printed.getvalue().replace("\n ", ""))

    def test_a_new_header_is_linted_through_a_new_source(self) -> None:
        graph = mock.Mock(includers=lambda file: ["a/old.cpp", "b/new.cpp"] if file == "a/new.h" else [])
        (self.folder / "a").mkdir()
        (self.folder / "a/old.cpp").touch()
        self.check.update(ROOT=self.folder)
        self.assertEqual(self.check["sources_for"](["a/new.h", "a/old.cpp"], graph, {"a/new.h", "b/new.cpp"}), ["a/old.cpp", "b/new.cpp"])

    def run_git(self, *commands: str) -> None:
        skip_without(self, shutil.which("git"), "needs git")
        for command in commands:
            subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", *command.split()],
                           cwd=self.folder, check=True, capture_output=True)

    def test_the_upstream_branch_is_shown_by_its_name(self) -> None:
        self.run_git("init -b trunk", "commit --allow-empty -m First", "switch --track -c topic")
        self.check.update(ROOT=self.folder)
        with mock.patch.object(project, "ROOT", self.folder):
            self.assertEqual(self.check["find_base"](None)[0], "trunk")

    def test_a_shallow_clone_is_rejected(self) -> None:
        self.run_git("init", "commit --allow-empty -m First", "commit --allow-empty -m Second", "clone --no-local --depth 1 . shallow")
        self.check.update(ROOT=self.folder / "shallow")
        with mock.patch.object(project, "ROOT", self.folder / "shallow"), self.assertRaisesRegex(SystemExit, "git fetch --unshallow"):
            self.check["find_base"](None)


class TestTidyKey(unittest.TestCase):
    FILES = {
        ".clang-tidy": "Checks: a", "gui/.clang-tidy": "Checks: b", "cluster/.clang-tidy": "Checks: c",
        "gui/a/user.cpp": '#include "user.h"\n#include <vector>\n',
        "gui/a/user.h": '#include "cluster/deep.h"\n',
        "cluster/deep.h": '#include "gui/a/user.h"\n#include <proto/outer.grpc.pb.h>\n',
        "cluster/unrelated.h": "",
        "proto/outer.proto": 'import "proto/inner.proto";\n',
        "proto/inner.proto": "",
    }

    def key(self, edited: str = "", settings: str = "14", reported: str = "none") -> str:
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(project, "ROOT", Path(folder)):
            for name, text in self.FILES.items():
                path = Path(folder, name)
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text + "// NOLINT\n" * (name == edited))
            self.forget_files()
            self.addCleanup(self.forget_files)
            return tidy_record.key_of("gui/a/user.cpp", [settings], re.compile(reported))

    def forget_files(self) -> None:
        project.text_of.cache_clear()
        project.includes.cache_clear()
        tidy_record.digest_of.cache_clear()

    def test_the_key_changes_with_exactly_the_files_that_matter(self) -> None:
        self.assertEqual({name for name in self.FILES if self.key(name) == self.key()}, {"cluster/.clang-tidy", "cluster/unrelated.h"})

    def test_the_key_changes_with_the_settings(self) -> None:
        self.assertEqual(len({self.key(), self.key(settings="15"), self.key(reported="/cluster/deep.h$")}), 3)


class TestEstimate(unittest.TestCase):
    def test_the_estimate_follows_the_speed_of_the_machine(self) -> None:
        generator = random.Random(1)
        for _ in range(100):
            jobs, slowness = generator.choice((1, 2, 4)), generator.uniform(0.5, 3)
            total = 2000.0
            duration = total * slowness / jobs
            self.assertAlmostEqual(seconds_left(total, total / 2, duration / 2, jobs) / (duration / 2), 1, delta=0.1)

    def test_protobuf_sources_have_a_weight_before_they_are_generated(self) -> None:
        with tempfile.TemporaryDirectory() as build:
            batch = Path(build, "Unity/unity_0_cxx.cxx")
            batch.parent.mkdir()
            batch.write_text('#include "../generated/a.pb.cc"\n#include "../generated/b.pb.cc"\n')
            self.assertEqual(source_kib(batch, Path(build)), 2 * MAX_GENERATED_KIB)

    def test_the_users_status_replaces_the_estimate(self) -> None:
        for status, expected in (("", r"^\[.* left\] Sample\n$"), ("step %f of %t: ", r"^step 1 of 1: Sample\n$")):
            with tempfile.TemporaryDirectory() as build:
                Path(build, "compile_commands.json").write_text("[]")
                Path(build, "build.ninja").write_text("rule run\n command = true\n description = Sample\nbuild all: run\nbuild build.ninja: phony\n")
                command = [sys.executable, "-B", str(ROOT / "packaging/build_with_estimate.py"), build, "1", "all"]
                self.assertRegex(subprocess.check_output(command, env=os.environ | {"NINJA_STATUS": status}, text=True), expected)


if __name__ == "__main__":
    unittest.main()
