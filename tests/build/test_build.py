#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Checks the modules in packaging/cmake on a small project, and that the real build does not depend on its path.

Usage: test_build.py COMPILER BUILD_DIRECTORY [arguments of unittest]
"""
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / "runner"))
from skips import skip_without  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
COMPILER, BUILD = sys.argv[1], Path(sys.argv[2])

PROJECT = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 4.4)
project(Sample CXX)
include(cmake/compiler_cache.cmake)
include(cmake/optimization.cmake)
add_library(fast STATIC fast.cpp)
target_compile_options(fast PRIVATE -O2 -fno-inline)
raftarium_link_first(fast)
add_executable(sample main.cpp other.cpp)
target_include_directories(sample PRIVATE .)
target_precompile_headers(sample PRIVATE <cstdio> <value.h>)
target_link_libraries(sample PRIVATE fast)
target_link_options(sample PRIVATE -fuse-ld=mold -fno-link-libatomic)
""",
    "value.h": "#pragma once\nconstexpr int kValue = 1;\n",
    # The two copies of origin() differ on purpose, to show which one the linker keeps.
    "fast.cpp": 'inline const char* origin() { return "optimized"; }\nauto fast = &origin;\n',
    "other.cpp": 'inline const char* origin() { return "unoptimized"; }\nauto slow = &origin;\n',
    "main.cpp": """#include "value.h"
extern const char* (*fast)();
int main() { int unused; std::printf("%d %s %s", kValue, __FILE__, fast()); }
""",
}

# Both libraries use the same precompiled header, and a quick build optimizes only one of them.
TWO_LEVELS = {
    "CMakeLists.txt": """cmake_minimum_required(VERSION 4.4)
project(Sample CXX)
include(cmake/compiler_cache.cmake)
include(cmake/optimization.cmake)
set(RAFTARIUM_EMPTY_SOURCE ${PROJECT_SOURCE_DIR}/empty.cpp)
add_library(headers STATIC empty.cpp)
target_precompile_headers(headers PRIVATE <cstdio>)
foreach(name fast other)
  add_library(${name} STATIC ${name}.cpp)
  target_precompile_headers(${name} REUSE_FROM headers)
endforeach()
raftarium_unoptimized(other)
""",
    "empty.cpp": "",
    "fast.cpp": "static_assert(__OPTIMIZE__);\n",
    "other.cpp": "#ifdef __OPTIMIZE__\n#pragma message(\"optimized\")\n#endif\n",
}


class SampleProject(unittest.TestCase):
    def setUp(self) -> None:
        skip_without(self, all(map(shutil.which, ("ccache", "mold", "ninja"))), "needs ccache, mold and Ninja")
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("CCACHE_")}
        self.environment["CCACHE_DIR"] = str(self.folder / "cache")

    def call(self, *command: str | Path, status: int = 0) -> str:
        done = subprocess.run(command, env=self.environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def configure(self, name: str, flags: str, project: dict[str, str] = PROJECT) -> Path:
        checkout = self.folder / name
        shutil.copytree(ROOT / "packaging/cmake", checkout / "cmake")
        for file, text in project.items():
            (checkout / file).write_text(text)
        self.call("cmake", "-GNinja", "-S", checkout, "-B", checkout / "build", f"-DCMAKE_CXX_COMPILER={COMPILER}",
                  f"-DCMAKE_CXX_FLAGS={flags}")
        return checkout

    def build_and_run(self, checkout: Path) -> str:
        self.call("ninja", "-C", checkout / "build")
        return self.call(checkout / "build/sample").replace("../", "")  # newer ccache passes relative paths

    def test_a_second_checkout_compiles_only_its_own_changes(self) -> None:
        first = self.configure("first", "")
        self.assertEqual(self.build_and_run(first), "1 main.cpp optimized")
        shutil.rmtree(first)
        second = self.configure("elsewhere/second", "-Werror")
        self.call("ccache", "--zero-stats")
        self.assertEqual(self.build_and_run(second), "1 main.cpp optimized")
        stats = dict(line.split("\t") for line in self.call("ccache", "--print-stats").splitlines())
        self.assertEqual((stats["direct_cache_hit"], stats["cache_miss"]), ("3", "0"))
        self.assertIn("no work to do", self.call("ninja", "-C", second / "build"))

        # This uses the precompiled header of the deleted checkout.
        (second / "main.cpp").write_text(PROJECT["main.cpp"].replace("kValue", "kValue + 1"))
        self.assertEqual(self.build_and_run(second), "2 main.cpp optimized")
        (second / "value.h").write_text(PROJECT["value.h"].replace("1", "5"))
        self.assertEqual(self.build_and_run(second), "6 main.cpp optimized")

    def test_a_quick_build_reuses_what_an_optimized_build_compiled(self) -> None:
        checkout = self.configure("checkout", "-O2", TWO_LEVELS)
        self.assertIn("message: optimized", self.call("ninja", "-C", checkout / "build"))
        self.call("cmake", "-GNinja", "-S", checkout, "-B", checkout / "quick", f"-DCMAKE_CXX_COMPILER={COMPILER}",
                  "-DCMAKE_CXX_FLAGS=-O2 -Werror", "-DRAFTARIUM_QUICK_BUILD=ON")
        self.call("ccache", "--zero-stats")
        self.call("ninja", "-C", checkout / "quick", "fast")
        self.assertIn("\ncache_miss\t0\n", self.call("ccache", "--print-stats"))
        self.assertNotRegex(self.call("ninja", "-C", checkout / "quick", "other"), "warning|message")

    def test_the_cache_hides_no_warning(self) -> None:
        lenient = self.configure("checkout", "-Wall")
        self.build_and_run(lenient)
        shutil.rmtree(lenient)
        strict = self.configure("checkout", "-Wall -Werror")
        self.assertIn(": warning: unused variable", self.call("ninja", "-C", strict / "build"))
        (strict / "main.cpp").write_text(PROJECT["main.cpp"] + "int more;\n")
        self.assertIn(": error: unused variable", self.call("ninja", "-C", strict / "build", status=1))


class RealBuild(unittest.TestCase):
    def test_one_source_knows_the_path_of_the_checkout(self) -> None:
        found = set()
        for row in json.loads((BUILD / "compile_commands.json").read_text()):
            source = Path(row["file"])
            texts = [word for word in shlex.split(row["command"]) if word.startswith("-D")]
            if source.exists():
                texts += [line for line in source.read_text().splitlines() if line.startswith("#include")]
            if any(f'"{folder}' in text for text in texts for folder in (ROOT, BUILD)):
                found.add(source)
        self.assertEqual(found, {ROOT / "tests/runner/paths.cpp"})


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
