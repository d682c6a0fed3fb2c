# SPDX-License-Identifier: Apache-2.0
"""Checks what ./dev asks of Docker or Podman on a system that is not Linux. Mocks replace uname and the engines.

RAFTARIUM_BASH selects another shell, such as a build of macOS's bash 3.2.
"""
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BASH = os.environ.get("RAFTARIUM_BASH") or str(shutil.which("bash"))
ENGINE = """#!/bin/sh
printf '%s|' "${0##*/}" "$@" >> "$HOME/calls"
echo >> "$HOME/calls"
case $1 in
  info) [ "${0##*/}" != "$STOPPED" ] ;;
  container) [ -n "$RUNNING" ] && echo "$RUNNING" ;;
  run) exit 7 ;;
esac
"""


class TestInContainer(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="my home ")))
        self.checkout = self.home / "check out"
        (self.checkout / "packaging").mkdir(parents=True)
        for name in ("dev", "packaging/in_container.sh"):
            shutil.copy(ROOT / name, self.checkout / name)
        (self.home / "bin").mkdir()
        for name in ("dirname", "mkdir", "sed", "tail", "tr"):
            (self.home / "bin" / name).symlink_to(str(shutil.which(name)))
        self.install("uname", "#!/bin/sh\necho Darwin\n")

    def install(self, name: str, script: str = ENGINE) -> None:
        (self.home / "bin" / name).write_text(script)
        (self.home / "bin" / name).chmod(0o755)

    def dev(self, *arguments: str, **environment: str) -> subprocess.CompletedProcess[str]:
        (self.home / "calls").write_text("")
        return subprocess.run([BASH, str(self.checkout / "dev"), *arguments], text=True, capture_output=True, check=False,
                              env={"HOME": str(self.home), "PATH": str(self.home / "bin"), **environment})

    def calls(self) -> list[str]:
        return (self.home / "calls").read_text().splitlines()

    def test_run_starts_the_container_of_compose_yaml(self) -> None:
        self.install("docker")
        self.assertEqual(self.dev("run").returncode, 7)
        self.assertIn("docker|build|--file|Containerfile|--target|app|--tag|raftarium|.|", self.calls())
        self.assertTrue((self.home / "Raftarium").is_dir())
        compose = re.sub(r"\$\{\w+:-([^}]*)\}", r"\1", (ROOT / "compose.yaml").read_text())
        ports = re.findall(r'^ +- "([^"]+)"', compose, re.MULTILINE)
        self.assertEqual(ports, ["127.0.0.1:6080:6080", "127.0.0.1:8379:8379"])
        self.assertEqual(re.findall(r"--publish\|([^|]+)", self.calls()[-1]), ports)
        volumes = [volume.replace("~", str(self.home)).replace("data:", "raftarium-data:")
                   for volume in re.findall(r"^ +- (\S+:/\S+)", compose, re.MULTILINE)]
        self.assertEqual(re.findall(r"--volume\|([^|]+)", self.calls()[-1]), volumes)
        self.assertTrue(self.calls()[-1].endswith("|raftarium|--port|6080|"))

    def test_arguments_and_settings_reach_the_container(self) -> None:
        self.install("docker")
        (self.checkout / ".env").write_bytes(b'# class\r\nRAFTARIUM_CLASS_ADDRESS="127.0.0.9" \r\nRAFTARIUM_PORT=7000\r\n')
        folder = self.home / "课程 files"
        self.dev("run", "--student", "Li Lei", "--shared-folder", str(folder), f"{folder}/a b.raftrace", "--port=7001", RUNNING="false")
        self.assertIn("docker|rm|raftarium|", self.calls())
        for expected in ("|127.0.0.1:7001:7001|", "|127.0.0.9:8379:8379|", f"|{folder}:/home/student/Raftarium|",
                         "|raftarium|--port|7001|--student|Li Lei|/home/student/Raftarium/a b.raftrace|"):
            self.assertIn(expected, self.calls()[-1])

    def test_tests_run_with_podman_if_docker_is_stopped(self) -> None:
        self.install("docker")
        self.install("podman")
        self.assertEqual(self.dev("test", "-R", "wal|raft", STOPPED="docker").returncode, 7)
        self.assertIn("podman|build|--file|Containerfile|--target|development|--tag|raftarium-development|.|", self.calls())
        self.assertIn(f"|--volume|{self.checkout}:/src|", self.calls()[-1])
        self.assertTrue(self.calls()[-1].endswith("|raftarium-development|./dev|test|-R|wal|raft|"))

    def test_errors_say_what_to_do(self) -> None:
        self.assertIn("Install Docker Desktop or Podman", self.dev("run").stderr)
        self.install("docker")
        cases: tuple[tuple[list[str], dict[str, str], str], ...] = (
            (["test"], {"STOPPED": "docker"}, "docker is not running"),
            (["run"], {"RUNNING": "true"}, "'docker stop raftarium' stops it"),
            (["run", "--port", "http"], {}, "--port http: expected a port"),
            (["run", "--port"], {}, "--port needs a value"),
            (["run", "--listen", "0.0.0.0"], {}, "--listen works only on Linux"),
            (["install"], {}, "install is not a command on Darwin"))
        for arguments, environment, expected in cases:
            with self.subTest(arguments=arguments):
                result = self.dev(*arguments, **environment)
                self.assertEqual(result.returncode, 1)
                self.assertIn(expected, result.stderr)
                self.assertFalse([call for call in self.calls() if call.startswith(("docker|run", "docker|rm"))])


if __name__ == "__main__":
    unittest.main()
