# SPDX-License-Identifier: Apache-2.0
"""Checks where ./dev gets its dependencies, on made-up systems. Their package managers and build tools are mocks that log their calls."""
import itertools
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TOOLS = "awk bash cat cp cut dirname env find flock grep id ln mkdir mktemp mv nproc paste readlink realpath rm sed sha256sum sort timeout touch tr uname"
PACKAGES = [line.split()[:2] for line in (ROOT / "packaging/debian-packages.txt").read_text().splitlines() if not line.startswith("#")]
CONDA = '''case "$*" in
  "config list channels") [[ $0 == *mamba ]] && echo "  - $CHANNEL" ;;
  "config --show channels") echo "  - $CHANNEL" ;;
  create*) mkdir "$4" && cp -r ~/recent "$4/bin" && [[ -z $OFFLINE ]] ;;
esac'''
MOCKS = {
    "dpkg-query": 'sed "s/.*/installed & $VERSION/" ~/installed',
    "dpkg": '[[ $1 == --compare-versions && $2 == new ]]',
    "apt-cache": '[[ $1 != madison ]] || echo bash; for name in "${@:4}"; do [[ $name == chromium* ]] || echo -e "$name:\\n  Candidate: $VERSION"; done',
    "apt-get": '[[ $1 != install ]] || { [[ $* != *${BROKEN:-none}* ]] && printf "%s\\n" "$@" >> ~/installed; }',
    "sudo": '[[ -z $DENIED ]] && { [[ $1 == -* ]] || "$@"; }',
    "g++": 'echo "__clang__ $GCC 2"',
    "clang++": 'echo "1 4 2"',
    "cmake": '''case $1 in
      --version) echo "cmake version $CMAKE" ;;
      --preset) mkdir -p "build/$2"; touch "build/$2/build.ninja"; printf '%s\\n' "$@" | sed 's/^-D//; s/=/:PATH=/' > "build/$2/CMakeCache.txt" ;;
      -S) [[ -n $HAS_LIBRARIES ]] || { echo -e "CMake Error\\n  liblmdb"; exit 1; } ;;
    esac''',
    "ctest": 'echo "etcd is at [$(command -v etcd)]"',
    "etcd": 'echo "etcd Version: 3.7.1"',
    "ninja": "", "npm": "", "python3": "", "micromamba": CONDA, "mamba": CONDA, "conda": CONDA,
}
APT = ("dpkg-query", "dpkg", "apt-cache", "apt-get")


class System:
    def __init__(self, test: unittest.TestCase, *programs: str, **environment: str) -> None:
        self.home = Path(test.enterContext(tempfile.TemporaryDirectory(dir="/tmp")))
        for name in ("dev", "package.json", "package-lock.json", "packaging/debian-packages.txt", "packaging/environment.yml", "tests/runner/run.sh"):
            (self.home / "checkout" / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.home / "checkout" / name)
        shutil.copytree(ROOT / "packaging/dependencies", self.home / "checkout/packaging/dependencies")
        (self.home / "installed").touch()
        (self.home / "bin").mkdir()
        for name in TOOLS.split():
            (self.home / "bin" / name).symlink_to(str(shutil.which(name, path=f"{os.defpath}:{os.environ['PATH']}")))
        for name in ("g++", "cmake", "ctest", "ninja", "python3", *programs):
            (self.home / "bin" / name).write_text(f'#!{self.home}/bin/bash\necho "{name} $*" >> {self.home}/calls\n{MOCKS[name]}\n')
            (self.home / "bin" / name).chmod(0o755)
        (self.home / "recent").mkdir()  # the tools of a conda environment
        for name in ("g++", "cmake"):
            (self.home / "recent" / name).write_text(f'#!{self.home}/bin/bash\nGCC=16 CMAKE=4.4.0 exec {self.home}/bin/{name} "$@"\n')
            (self.home / "recent" / name).chmod(0o755)
        self.user = 65534 if os.geteuid() == 0 else None  # root never needs sudo
        for path in (self.home, *self.home.rglob("*")) if self.user else ():
            os.lchown(path, self.user or -1, -1)
        self.environment = {"HOME": str(self.home), "PATH": str(self.home / "bin"), "VERSION": "new", "GCC": "16", "CMAKE": "4.4.0",
                            **environment}
        self.output = self.calls = ""

    def dev(self, *arguments: str, **environment: str) -> int:
        log = self.home / "calls"
        log.unlink(missing_ok=True)
        done = subprocess.run([self.home / "checkout/dev", *arguments], env=self.environment | environment, user=self.user, cwd=self.home,
                              text=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.output, self.calls = done.stdout, log.read_text() if log.exists() else ""
        return done.returncode

    def build(self, **environment: str) -> str:
        """Returns which dependencies the build used."""
        if self.dev("build", **environment) != 0:
            return "none"
        return "conda" if "raftarium-deps" in (self.home / "checkout/build/release/CMakeCache.txt").read_text() else "system"


class TestDependencies(unittest.TestCase):
    def test_every_kind_of_system(self) -> None:
        kinds: dict[str, tuple[tuple[str, ...], dict[str, str], bool]] = {
            "apt and sudo": ((*APT, "sudo"), {}, True),
            "no sudo": (APT, {}, False),
            "not a sudoer": ((*APT, "sudo"), {"DENIED": "1"}, False),
            "too old": ((*APT, "sudo"), {"VERSION": "old"}, False),
            "old tools": ((*APT, "sudo"), {"VERSION": "old", "GCC": "12", "CMAKE": "3.25.1", "HAS_LIBRARIES": "1"}, False),
            "no apt, and an old GCC": ((), {"GCC": "15", "HAS_LIBRARIES": "1"}, False),
            "no apt": (("sudo",), {}, False),
            "no apt, but the libraries": ((), {"HAS_LIBRARIES": "1"}, True),
        }
        managers = itertools.cycle(("micromamba", "mamba", "conda"))
        for kind, has_conda, choice in itertools.product(kinds, (False, True), ("", "system", "conda")):
            with self.subTest(kind=kind, has_conda=has_conda, choice=choice):
                programs, environment, suffices = kinds[kind]
                system = System(self, *programs, *([next(managers)] if has_conda else []), **environment)
                expected = "system" if suffices and choice != "conda" else "conda" if has_conda and choice != "system" else "none"
                self.assertEqual(system.build(RAFTARIUM_DEPS=choice), expected, system.output)
                self.assertEqual("apt-get install" in system.calls, expected == "system" and kind == "apt and sudo")
                self.assertEqual(" create " in system.calls, expected == "conda")
                if kind in ("too old", "old tools") or choice == "conda":
                    self.assertNotIn("sudo", system.calls)
                if expected == "none":
                    self.assertRegex(system.output, "(?s)conda-forge.*MiB.*root.*container")
                    self.assertEqual("install micromamba" in system.output, not has_conda)
                    self.assertFalse((system.home / "checkout/build").exists())
                else:  # the choice is kept, and nothing is installed twice
                    self.assertEqual(system.build(), expected)
                    self.assertNotRegex(system.calls, "sudo| create |--preset")

    def test_mistakes_stop_before_the_download(self) -> None:
        system = System(self, *APT, "conda")
        for arguments, preset, error in ((["run", "--browser"], "", "needs TigerVNC"),
                                         (["install", "--prefix", "/dev/null/x"], "", "cannot write to"),
                                         (["build"], "debug", "unknown preset")):
            self.assertEqual(system.dev(*arguments, RAFTARIUM_PRESET=preset), 1)
            self.assertIn(error, system.output)
            self.assertNotIn("conda", system.calls)

    def test_only_a_required_package_stops_the_build(self) -> None:
        for broken, status in (("xdotool", 0), ("ninja-build", 1)):
            system = System(self, *APT, "sudo", BROKEN=broken)
            self.assertEqual(system.dev("test"), status, system.output)
            self.assertIn("apt-get install failed", system.output)

    def test_apt_installs_only_the_tools_that_are_too_old(self) -> None:
        for gcc, cmake, expected in (("16", "4.10.0", ""), ("9", "4.4.0", "g++"), ("16", "3.31.6", "cmake")):
            system = System(self, *APT, "sudo", GCC=gcc, CMAKE=cmake)
            system.build()
            self.assertEqual(set((system.home / "installed").read_text().split()) & {"g++", "cmake"}, set(expected.split()))

    def test_one_line_explains_why_conda_is_used(self) -> None:
        for environment, needs, has in (({"GCC": "12", "CMAKE": "3.25.1"}, "GCC 16 and CMake 4.4", "GCC 12.2 and CMake 3.25.1"),
                                        ({"CMAKE": "4.3.9"}, "CMake 4.4", "CMake 4.3.9")):
            system = System(self, *APT, "sudo", "conda", VERSION="old", **environment)
            self.assertEqual(system.build(), "conda")
            reason, next_step = system.output.splitlines()[:2]
            self.assertEqual(reason, f"Raftarium needs {needs}, but this system has {has}, so the tools and libraries must come from conda-forge.")
            self.assertIn("Installing the dependencies", next_step)

    def test_a_build_directory_of_other_tools_is_rebuilt(self) -> None:
        system = System(self, "clang++", "conda", HAS_LIBRARIES="1")
        build = system.home / "checkout/build/release"
        self.assertEqual(system.build(), "system")
        made_by_clang = f"CMAKE_CXX_COMPILER:FILEPATH={system.home}/bin/clang++\n"
        steps: tuple[tuple[str, dict[str, str], str, bool], ...] = (
            (made_by_clang, {}, "system", True), ("", {"CXX": "clang++"}, "system", False), ("", {"GCC": "17"}, "system", True),
            ("", {"GCC": "17", "CMAKE": "4.5.0"}, "system", True), (made_by_clang, {"GCC": "12"}, "conda", True))
        for cache, environment, expected, is_rebuilt in steps:
            with self.subTest(cache=cache, environment=environment):
                if cache:
                    (build / "CMakeCache.txt").write_text(cache)
                (build / "old.o").touch()
                self.assertEqual(system.build(**environment), expected, system.output)
                self.assertEqual((build / "old.o").exists(), not is_rebuilt)
                self.assertEqual("Ignoring CXX=clang++" in system.output, "CXX" in environment)

    def test_npm_runs_again_only_if_the_lock_file_changes(self) -> None:
        system = System(self, "npm", HAS_LIBRARIES="1")
        for change, runs in (("", True), ("", False), ("\n", True)):
            with (system.home / "checkout/package-lock.json").open("a") as file:
                file.write(change)
            self.assertEqual(system.dev("test"), 0, system.output)
            self.assertEqual("npm ci" in system.calls, runs)

    def test_switching(self) -> None:
        system = System(self, "conda", HAS_LIBRARIES="1")
        for choice in ("system", "conda", "system"):
            self.assertEqual(system.build(RAFTARIUM_DEPS=choice), choice)
        self.assertEqual(system.build(RAFTARIUM_DEPS="apt"), "none")
        self.assertIn("expected conda or system", system.output)

    def test_a_failed_download_is_repeated_and_uses_the_mirror(self) -> None:
        for manager in ("micromamba", "conda"):
            system = System(self, manager, CHANNEL="https://mirror.example/cloud/conda-forge/")
            self.assertEqual(system.build(OFFLINE="1"), "none")
            self.assertEqual(system.build(), "conda", system.output)
            self.assertIn("--override-channels --channel https://mirror.example/cloud/conda-forge binutils", system.calls)

    def test_an_update_keeps_the_libraries_of_an_installation(self) -> None:
        system = System(self, "mamba", CHANNEL="defaults")
        self.assertEqual(system.dev("install"), 0, system.output)
        self.assertIn("--channel conda-forge ", system.calls)
        [first] = system.home.glob(".local/share/raftarium-deps/*/.complete")
        self.assertIn(f"-DCMAKE_INSTALL_RPATH={first.parent}/lib", system.calls)
        with (system.home / "checkout/packaging/environment.yml").open("a") as file:
            file.write("  - another\n")
        self.assertEqual(system.build(), "conda")
        self.assertIn(" another\n", system.calls)
        self.assertNotIn(str(first.parent), system.calls)
        self.assertTrue(first.exists())

    def test_tests_run_without_a_browser_or_a_known_etcd(self) -> None:
        system = System(self, *APT, "sudo", "etcd")
        self.assertEqual(system.dev("test"), 0, system.output)
        self.assertRegex(system.output, r"(?s)cannot find chromium.*Cannot get etcd 3.4.*Cannot get etcd 3.5.*etcd is at \[\]")
        installed = set((system.home / "installed").read_text().split())
        self.assertEqual({group for group, name in PACKAGES if name in installed}, {"build", "run", "test", "browser"})
        self.assertNotIn("etcd-server", installed)
        self.assertEqual(system.dev("test"), 0, system.output)
        self.assertNotRegex(system.calls, "sudo|apt-get")


if __name__ == "__main__":
    unittest.main()
