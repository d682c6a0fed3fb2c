# SPDX-License-Identifier: Apache-2.0
"""Checks what the two launchers ask of a container engine: ./dev on a system that is not Linux, and Docker Compose.
Mocks replace uname and the engines.

RAFTARIUM_BASH selects another shell, such as a build of macOS's bash 3.2. RAFTARIUM_COMPOSE names the docker-compose
program (version 2 or later), without which TestCompose is skipped.
"""
import http.server
import json
import os
import re
import shutil
import socketserver
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

ROOT = Path(__file__).resolve().parents[2]
BASH = os.environ.get("RAFTARIUM_BASH") or str(shutil.which("bash"))
COMPOSE = os.environ.get("RAFTARIUM_COMPOSE", "")
# The file $HOME/images/NAME holds an image's label.
ENGINE = """#!/bin/sh
printf '%s|' "${0##*/}" "$@" >> "$HOME/calls"
echo >> "$HOME/calls"
for last; do :; done
case $1 in
  info) [ "${0##*/}" != "$STOPPED" ] ;;
  buildx) [ -z "$NO_BUILDX" ] ;;
  container) [ -n "$RUNNING" ] && echo "$RUNNING" ;;
  image) [ -f "$HOME/images/$last" ] && sed q "$HOME/images/$last" ;;
  build) [ -z "$OFFLINE" ] && echo "${9#*=}" > "$HOME/images/$7" ;;
  pull) [ -z "$OFFLINE" ] && : > "$HOME/images/$2" ;;
  run) exit 7 ;;
esac
"""
MIRRORS = """RAFTARIUM_BASE_IMAGE=hub.example/debian:12
RAFTARIUM_APT_MIRROR=http://apt.example/debian
RAFTARIUM_MICROMAMBA_IMAGE=hub.example/micromamba:2
RAFTARIUM_CONDA_MIRROR=https://conda.example/conda-forge
RAFTARIUM_JOBS=3
"""
BUILD_ARGUMENTS = {"BASE": "hub.example/debian:12", "APT_MIRROR": "http://apt.example/debian", "MICROMAMBA": "hub.example/micromamba:2",
                   "CONDA_MIRROR": "https://conda.example/conda-forge", "RAFTARIUM_JOBS": "3"}
# Each .env, and the shared folder that it names, relative to the home folder. F is short for the variable's name.
DOTENV_FILES = (
    (b"\xef\xbb\xbfF=~/a\r\n\r\n", "a"),
    (b"# \xd6\xd0\xce\xc4 in GBK\n  export  F = ~/a b  # comment\r\n", "a b"),
    (b"F=~/a\n#F=~/b\nF=~/c#d", "c#d"),
    (b'F="~/a # \\"b\\" \\$c" # comment', 'a # "b" $c'),
    (b"F='~/$HOME \"a\"'\r\n", '$HOME "a"'),
    (b"F=~/Li's files", "Li's files"),
    ("F: ~/课程\u3000\n".encode(), "课程"),
    (b"COURSE=etcd\nF=$HOME/${COURSE}-${YEAR:-1}$$", "etcd-1$"),
    (b"F=~/$(mkdir executed) `mkdir executed`; mkdir executed", "$(mkdir executed) `mkdir executed`; mkdir executed"),
    (b"F=files", "源码 (2)/files"),
    (b"F=\r\n", "Raftarium"))


class LauncherTest(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="my home ")))
        self.checkout = self.home / "源码 (2)"
        for name in re.findall(r"^!(\w+)$", (ROOT / ".dockerignore").read_text(), re.MULTILINE):
            if (ROOT / name).is_dir():
                (self.checkout / name).mkdir(parents=True)
        for name in ("dev", ".dockerignore", "Containerfile", "compose.yaml", "CMakeLists.txt", "CMakePresets.json", "LICENSE",
                     "README.md", "packaging/in_container.sh", "packaging/compose-image.yaml", "packaging/debian-packages.txt",
                     "packaging/install_toolchain.sh", "packaging/use_apt_mirror.sh"):
            shutil.copy(ROOT / name, self.checkout / name)
        shutil.copytree(ROOT / "packaging/dependencies", self.checkout / "packaging/dependencies")
        (self.home / "bin").mkdir()
        (self.home / "images").mkdir()
        for name in ("cksum", "dirname", "find", "mkdir", "sed", "sort", "tr"):
            (self.home / "bin" / name).symlink_to(str(shutil.which(name)))
        self.install("uname", "#!/bin/sh\necho Darwin\n")
        self.install("readlink", "#!/bin/sh\necho /var/db/timezone/zoneinfo/Asia/Shanghai\n")

    def write(self, name: str, text: str = "") -> None:
        (self.checkout / name).parent.mkdir(parents=True, exist_ok=True)
        (self.checkout / name).write_text(text)

    def write_dotenv(self, content: bytes) -> None:
        (self.checkout / ".env").write_bytes(re.sub(rb"F(?= ?[=:])", b"RAFTARIUM_SHARED_FOLDER", content))

    def install(self, name: str, script: str = ENGINE) -> None:
        (self.home / "bin" / name).write_text(script)
        (self.home / "bin" / name).chmod(0o755)

    def dev(self, *arguments: str, answer: str = "", **environment: str) -> subprocess.CompletedProcess[str]:
        (self.home / "calls").write_text("")
        return subprocess.run([BASH, str(self.checkout / "dev"), *arguments], text=True, capture_output=True, check=False,
                              input=answer, env={"HOME": str(self.home), "PATH": str(self.home / "bin"), **environment})

    def calls(self) -> list[str]:
        return (self.home / "calls").read_text().splitlines()

    def actions(self) -> list[str]:
        return [action for call in self.calls() if (action := call.split("|")[1]) in ("build", "pull", "rm", "run")]

    def values(self, option: str) -> list[str]:
        return re.findall(rf"\|{option}\|([^|]+)", "".join(self.calls()))


class TestInContainer(LauncherTest):
    def test_run_starts_the_container_of_compose_yaml(self) -> None:
        self.install("docker")
        self.assertEqual(self.dev("run").returncode, 7)
        self.assertIn("docker|build|--file|Containerfile|--target|app|--tag|raftarium|", "".join(self.calls()))
        self.assertTrue((self.home / "Raftarium").is_dir())
        compose = re.sub(r"\$\{\w+:-([^}]*)\}", r"\1", (ROOT / "compose.yaml").read_text())
        ports = re.findall(r'^ +- "([^"]+)"', compose, re.MULTILINE)
        self.assertEqual(ports, ["127.0.0.1:6080:6080", "127.0.0.1:8379:8379"])
        self.assertEqual(self.values("--publish"), ports)
        volumes = ["raftarium-" + volume for volume in re.findall(r"^ +- (\S+:/\S+)", compose, re.MULTILINE)]
        volumes += [f"{self.home}{source}:{target}" for source, target in re.findall(r"source: ~(.*)\n +target: (.*)", compose)]
        self.assertEqual(self.values("--volume"), volumes)
        self.assertIn("TZ=Asia/Shanghai", self.values("--env"))
        self.assertTrue(self.calls()[-1].endswith("|raftarium|--port|6080|"))

    def test_only_a_changed_source_is_built_again(self) -> None:
        self.install("docker")
        self.dev("run")
        self.checkout = self.checkout.rename(self.home / "moved")
        for name in (".env", "split-vote-张三.raftrace", "build/a.o", ".git/HEAD", ".DS_Store", "gui/.DS_Store", "gui/._a.qml",
                     "tests/__pycache__/a.pyc", "resources/pictures/Thumbs.db"):
            self.write(name)
        (self.checkout / "LICENSE").touch()
        self.assertEqual(self.dev("run", OFFLINE="1").returncode, 7)
        self.assertEqual(self.actions(), ["run"])
        for name in ("gui/a b.qml", "README.md", "resources/guide/en/wal.md", "resources/pictures/wal.png", "Containerfile"):
            with self.subTest(name=name):
                self.write(name, "changed")
                self.dev("run")
                self.assertEqual(self.actions(), ["build", "run"])
        self.dev("test")
        self.write("gui/a b.qml", "changed again")
        self.dev("test")
        self.assertEqual(self.actions(), ["run"])

    def test_the_build_gets_every_folder_of_the_source(self) -> None:
        kept = re.findall(r"^!(.*)", (ROOT / ".dockerignore").read_text(), re.MULTILINE)
        self.assertLessEqual({file.parent.name for file in ROOT.glob("*/CMakeLists.txt")} | {"resources", "*.md"}, set(kept))

    def test_offers_the_old_image_if_the_build_fails(self) -> None:
        self.install("docker")
        (self.home / "images/raftarium").write_text("")  # as an earlier version or Compose built it
        for answer, actions in (("\n", ["build", "rm", "run"]), ("n\n", ["build"]), ("", ["build"])):
            with self.subTest(answer=answer):
                result = self.dev("run", answer=answer, OFFLINE="1", RUNNING="false")
                self.assertIn("Use the old image?", result.stderr)
                self.assertEqual(self.actions(), actions)
        self.assertIn("RAFTARIUM_IMAGE=raftarium ./dev run", result.stderr)
        self.dev("run", RAFTARIUM_IMAGE="raftarium")
        self.assertEqual(self.actions(), ["run"])

    def test_a_ready_image_is_never_built(self) -> None:
        self.install("podman")
        self.write(".env", "RAFTARIUM_IMAGE=raftarium:class\n")
        self.assertIn("podman load -i FILE", self.dev("run", OFFLINE="1").stderr)
        self.assertEqual(self.actions(), ["pull"])
        self.dev("run")
        self.assertEqual(self.actions(), ["pull", "run"])
        self.write("gui/a.qml", "changed")
        self.dev("run")
        self.assertEqual(self.actions(), ["run"])
        self.assertTrue(self.calls()[-1].endswith("|raftarium:class|--port|6080|"))

    def test_settings_reach_the_build(self) -> None:
        self.install("docker")
        self.write(".env", MIRRORS + "TZ=Asia/Urumqi\n")
        self.dev("run")
        self.assertEqual(self.values("--build-arg"), [f"{name}={value}" for name, value in BUILD_ARGUMENTS.items()])
        self.assertIn("TZ=Asia/Urumqi", self.values("--env"))
        declared = re.findall(r"^ARG (\w+)", (ROOT / "Containerfile").read_text(), re.MULTILINE)
        self.assertLessEqual(set(BUILD_ARGUMENTS), set(declared))
        self.dev("test", RAFTARIUM_JOBS="1")
        self.assertIn("RAFTARIUM_JOBS=1", self.values("--env"))

    def test_reads_dotenv_as_people_save_it(self) -> None:
        self.install("docker")
        for content, folder in DOTENV_FILES:
            with self.subTest(content=content):
                self.write_dotenv(content)
                self.dev("run", LANG="C.UTF-8")
                self.assertEqual(self.values("--volume")[-1], f"{self.home / folder}:/home/student/Raftarium")
        self.write_dotenv(b"PATH=/nowhere\nengine=other\nmkdir executed\n")
        self.assertIn("Ignoring .env:3", self.dev("run").stderr)
        self.assertEqual(self.actions(), ["run"])
        self.assertFalse((self.checkout / "executed").exists())
        for content, error in (("TZ=UTC".encode("utf-16"), "save it as UTF-8"), (b'\nTZ="UTC', ".env:2: the value of TZ has no")):
            self.write_dotenv(content)
            self.assertIn(error, self.dev("run").stderr)

    def test_the_shared_folder_is_not_a_checkout(self) -> None:
        self.install("docker")
        usual, other = self.home / "Raftarium", self.home / "Raftarium-shared"
        self.write("submission.raftrace")
        usual.symlink_to(self.checkout)  # two names for one folder, as where letter case is ignored
        self.assertIn(f"Move any files that you saved there to {other}", self.dev("run").stderr)
        self.assertEqual(self.values("--volume")[-1], f"{other}:/home/student/Raftarium")
        self.assertTrue((usual / "submission.raftrace").exists())
        usual.unlink()
        self.dev("run")
        self.assertEqual(self.values("--volume")[-1], f"{other}:/home/student/Raftarium")

    def test_arguments_and_settings_reach_the_container(self) -> None:
        self.install("docker")
        (self.checkout / ".env").write_bytes(b'# class\r\nRAFTARIUM_CLASS_ADDRESS="127.0.0.9" \r\nRAFTARIUM_PORT=6081\r\n')
        folder = self.home / "课程 files"
        self.dev("run", "--student", "Li Lei", "--shared-folder", str(folder), f"{folder}/a b.raftrace", "--port=6082", RUNNING="false")
        self.assertIn("docker|rm|raftarium|", self.calls())
        for expected in ("|127.0.0.1:6082:6082|", "|127.0.0.9:8379:8379|", f"|{folder}:/home/student/Raftarium|",
                         "|raftarium|--port|6082|--student|Li Lei|/home/student/Raftarium/a b.raftrace|"):
            self.assertIn(expected, self.calls()[-1])

    def test_tests_run_with_podman_if_docker_is_stopped(self) -> None:
        self.install("docker")
        self.install("podman")
        self.assertEqual(self.dev("test", "-R", "wal|raft", STOPPED="docker").returncode, 7)
        self.assertIn("podman|build|--file|Containerfile|--target|development|--tag|raftarium-development|", "".join(self.calls()))
        self.assertIn(f"|--volume|{self.checkout}:/src|", self.calls()[-1])
        self.assertTrue(self.calls()[-1].endswith("|raftarium-development|./dev|test|-R|wal|raft|"))

    def test_errors_say_what_to_do(self) -> None:
        self.assertIn("Install Docker Desktop or Podman", self.dev("run").stderr)
        self.install("docker")
        cases: tuple[tuple[list[str], dict[str, str], str], ...] = (
            (["test"], {"STOPPED": "docker"}, "docker is not running"),
            (["run"], {"RUNNING": "true"}, "'docker stop raftarium' stops it"),
            (["run"], {"OFFLINE": "1"}, "name mirrors in .env; see resources/guide/en/mac-windows-servers.md"),
            (["run"], {"NO_BUILDX": "1"}, "brew install docker-buildx"),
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

    def test_apt_mirror_in_the_forms_that_people_paste(self) -> None:
        sources = self.checkout / "etc/apt/sources.list.d/debian.sources"
        self.write("etc/os-release", "VERSION_CODENAME=bookworm\n")
        self.write("etc/apt/sources.list.d/debian.sources", "unchanged")

        def use(mirror: str) -> int:
            command = [str(ROOT / "packaging/use_apt_mirror.sh"), mirror, str(self.checkout)]
            return subprocess.run(command, capture_output=True, check=False).returncode

        self.assertEqual([use(mirror) for mirror in ("", "deb http://apt.example/debian bookworm main", "/")], [0, 1, 1])
        self.assertEqual(sources.read_text(), "unchanged")
        for mirror in ("apt.example", "http://apt.example/", "apt.example/debian", "https://apt.example/debian/"):
            with self.subTest(mirror=mirror):
                self.assertEqual(use(mirror), 0)
                self.assertEqual(re.findall(r"URIs: (.*)\nSuites: (.*)", sources.read_text()),
                                 [("http://apt.example/debian", "bookworm bookworm-updates"),
                                  ("http://apt.example/debian-security", "bookworm-security")])


class MockEngine(socketserver.ThreadingUnixStreamServer):
    """Serves Docker's API until Compose asks to build, pull or create something, and records that request."""

    def __init__(self, path: Path) -> None:
        super().__init__(str(path), MockEngineHandler)
        self.images: list[str] = []
        self.actions: list[str] = []
        self.query: dict[str, list[str]] = {}


class MockEngineHandler(http.server.BaseHTTPRequestHandler):
    server: MockEngine

    def respond(self, status: int, body: object) -> None:
        self.wfile.write(f"HTTP/1.0 {status} \r\nContent-Type: application/json\r\nApi-Version: 1.47\r\nOstype: linux\r\n\r\n".encode())
        if self.command != "HEAD":
            self.wfile.write(json.dumps(body).encode())

    def do_GET(self) -> None:
        path = re.sub(r"^/v[\d.]+", "", urlsplit(self.path).path)
        answers: dict[str, object] = {"/_ping": "OK", "/version": {"ApiVersion": "1.47"}, "/info": {"OSType": "linux"},
                                      "/containers/json": [], "/networks": [], "/volumes": {"Volumes": []},
                                      "/volumes/raftarium-data": {"Name": "raftarium-data"}}
        answers |= {f"/images/{name}/json": {"Id": "sha256:1", "Config": {}} for name in self.server.images}
        self.respond(200 if path in answers else 404, answers.get(path, {"message": "not found"}))

    do_HEAD = do_GET

    def do_POST(self) -> None:
        url = urlsplit(self.path)
        for suffix, action in (("/build", "build"), ("/images/create", "pull"), ("/containers/create", "run")):
            if url.path.endswith(suffix):
                self.server.actions.append(action)
                self.server.query = parse_qs(url.query)
                return self.respond(500, {"message": "the mock engine stops here"})
        return self.respond(201, {"Id": "1"})


@unittest.skipUnless(COMPOSE, "set RAFTARIUM_COMPOSE to the path of docker-compose")
class TestCompose(LauncherTest):
    def compose(self, *arguments: str) -> str:
        environment = {"HOME": str(self.home), "DOCKER_HOST": f"unix://{self.home}/engine", "DOCKER_BUILDKIT": "0"}
        return subprocess.run([COMPOSE, *arguments], cwd=self.checkout, env=environment, text=True, capture_output=True,
                              timeout=120, check=False).stdout

    def config(self) -> Any:
        return json.loads(self.compose("config", "--format", "json").replace("$$", "$"))

    def test_reads_dotenv_as_the_script_does(self) -> None:
        for content, folder in DOTENV_FILES:
            with self.subTest(content=content):
                self.write_dotenv(content)
                self.assertEqual(self.config()["services"]["raftarium"]["volumes"][-1]["source"], str(self.home / folder))

    def test_names_do_not_depend_on_the_folder(self) -> None:
        config = self.config()
        self.assertEqual((config["name"], config["services"]["raftarium"]["container_name"], config["volumes"]["data"]["name"]),
                         ("raftarium", "raftarium", "raftarium-data"))

    def test_builds_or_pulls_only_a_missing_image(self) -> None:
        engine = self.enterContext(MockEngine(self.home / "engine"))
        threading.Thread(target=engine.serve_forever, daemon=True).start()
        self.addCleanup(engine.shutdown)

        def up(images: list[str], *options: str) -> list[str]:
            engine.images, engine.actions = images, []
            self.compose("up", *options)
            return engine.actions

        self.write(".env", MIRRORS)
        self.assertEqual(up([]), ["build"])
        self.assertEqual(json.loads(engine.query["buildargs"][0]), BUILD_ARGUMENTS)
        self.assertEqual(up(["raftarium"]), ["run"])
        self.assertEqual(up(["raftarium"], "--build"), ["build"])
        for ready in ("raftarium:class", "raftarium"):
            self.write(".env", f"RAFTARIUM_IMAGE={ready}\n")
            self.assertEqual(up([]), ["pull"])
            self.assertEqual(up([ready], "--build"), ["run"])


if __name__ == "__main__":
    unittest.main()
