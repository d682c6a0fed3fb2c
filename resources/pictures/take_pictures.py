#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Takes the manual's pictures from the real app. Run it with `./dev pictures [NAME...]`."""

import argparse
import json
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

sys.dont_write_bytecode = True
from stage import Cluster, Stage, open_stage, wait_for

FOLDER = Path(__file__).resolve().parent
LANGUAGES = {"en": "", "zh_CN": ".zh-CN"}  # with the suffix of each language's files


def look(language: str, theme: str = "night") -> list[str]:
    return ["--language", language, "--theme", theme]


def write_sample_keys(cluster: Cluster) -> None:
    for replicas, version, timeout in ((2, "1.4", 5), (3, "1.4", 5), (3, "1.5", 5), (5, "1.6", 10)):
        settings = {"image": f"shop:{version}", "replicas": replicas, "region": "east", "timeout_seconds": timeout}
        cluster.put("/config/shop", json.dumps(settings, indent=2))
        cluster.put(f"/services/shop/{replicas}", f"10.0.0.{replicas}:8080")
        cluster.put("/releases/latest", version)


def wait_for_startup(cluster: Cluster) -> None:
    """Lets the nodes write their own entries first, so that the stage folds them into one column."""
    wait_for(cluster.leader, "a leader")
    time.sleep(4)


def election(stage: Stage, _: Path) -> None:
    recording = stage.folder / "demo.raftrace"
    with Cluster(stage, "demo", "--nodes", "5", "--pace", "classroom") as cluster:
        wait_for_startup(cluster)
        cluster.put("x", "5")
        time.sleep(4)  # the first election's ballots fade
        command = cluster.command("trace", "record", recording, "--for", "13s")
        with subprocess.Popen(command, env=stage.environment):
            time.sleep(2.5)
            cluster.ctl("cluster", "kill", cluster.leader())
    for language, suffix in LANGUAGES.items():
        film = ["--film", str(FOLDER / f"election{suffix}.webp"), "--seek", "0.5", "--film-seconds", "11"]
        stage.run(*stage.app_command(recording, *look(language), *film, "--size", "1280x720"))


def partition(stage: Stage, _: Path) -> None:
    for language, suffix in LANGUAGES.items():
        with Cluster(stage, "demo", "--nodes", "5", "--pace", "classroom") as cluster:
            wait_for_startup(cluster)
            cluster.put("x", "5")
            cluster.ctl("cluster", "transfer", "n1")
            with stage.window("--open", cluster.name, *look(language)):
                stage.input("key", "p")  # the line separates n1 and n2 from the others
                stage.input("mousemove", 240, 250, "mousedown", 1)
                stage.input("mousemove", 440, 430)
                stage.input("mousemove", 640, 610, "mouseup", 1)
                stage.input("sleep", "0.3", "key", "shift+w")
                wait_for(lambda: cluster.leader() not in ("", "n1"), "a leader on the majority side")
                stage.input("sleep", 3, "key", "shift+w")
                time.sleep(2)
                stage.grab(FOLDER / f"partition{suffix}.png")


def key_history(stage: Stage, _: Path) -> None:
    with Cluster(stage, "demo", "--nodes", "3", "--pace", "etcd") as cluster:
        write_sample_keys(cluster)
        for language, suffix in LANGUAGES.items():
            with stage.window("--open", cluster.name, "--workspace", "keys", *look(language, "projector")):
                stage.click(110, 268)  # the folder /config
                stage.click(130, 297)  # its only key
                stage.grab(FOLDER / f"key-history{suffix}.png")


def restore(stage: Stage, _: Path) -> None:
    with Cluster(stage, "demo", "--nodes", "3", "--pace", "etcd") as cluster:
        write_sample_keys(cluster)
        cluster.ctl("del", "--prefix", "/")
        with stage.window("--open", cluster.name, "--workspace", "keys", *look("en")):
            stage.click(565, 75)  # Restore…
            time.sleep(3)
            stage.grab(FOLDER / "restore.png")


def wal(stage: Stage, _: Path) -> None:
    with Cluster(stage, "demo", "--nodes", "3", "--pace", "etcd") as cluster:
        write_sample_keys(cluster)
        for language, suffix in LANGUAGES.items():
            with stage.window("--open", cluster.name, "--workspace", "wal", *look(language, "projector")):
                stage.click(600, 395)  # the last put of /services/shop
                stage.click(1200, 430)  # its key field
                stage.grab(FOLDER / f"wal{suffix}.png")


def watch(stage: Stage, _: Path) -> None:
    for language, suffix in LANGUAGES.items():
        stage.screenshot(FOLDER / f"watch{suffix}.png", "--lesson", "watch", "--step", "10", "--at", "4", *look(language))


def postmortem(stage: Stage, etcd: Path) -> None:
    copies = stage.folder / "dead-cluster"
    with Cluster(stage, "demo", "--nodes", "3", "--pace", "etcd", "--engine", "etcd", "--etcd-program", etcd) as cluster:
        write_sample_keys(cluster)
        cluster.ctl("cluster", "transfer", "n1")
        cluster.ctl("cluster", "kill", "n3")
        cluster.put("/orders/1001", "paid")
        cluster.put("/orders/1002", "shipped")
        for name in ("n2", "n1"):
            cluster.ctl("cluster", "kill", name)
        for name in ("n1", "n2", "n3"):
            shutil.copytree(cluster.directory / name, copies / name)
    stage.screenshot(FOLDER / "postmortem.png", copies, *look("en"))


def real_etcd(stage: Stage, etcd: Path) -> None:
    options = ("--nodes", "3", "--pace", "classroom", "--engine", "etcd", "--etcd-program", etcd)
    with Cluster(stage, "demo", *options) as cluster:
        for value in ("1", "2", "5"):
            cluster.put("x", value)
        stage.screenshot(FOLDER / "etcd.png", "--open", cluster.name, "--tab", "node", "--at", "5", *look("en"))


def connect(stage: Stage, etcd: Path) -> None:
    with Cluster(stage, "demo", "--nodes", "3", "--pace", "etcd", "--engine", "etcd", "--etcd-program", etcd) as cluster:
        write_sample_keys(cluster)
        url = cluster.nodes()[0]["clientUrl"]
        stage.screenshot(FOLDER / "connect.png", "--connect", url, "--tab", "members", "--at", "5", *look("en"))


PICTURES: dict[str, Callable[[Stage, Path], None]] = {
    "election": election,
    "partition": partition,
    "key-history": key_history,
    "restore": restore,
    "wal": wal,
    "watch": watch,
    "postmortem": postmortem,
    "etcd": real_etcd,
    "connect": connect,
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, required=True, help="the folder with raftarium and raftariumctl")
    parser.add_argument("--etcd", type=Path, required=True, help="the etcd program")
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"any of {', '.join(PICTURES)} (default: all)")
    arguments = parser.parse_args()
    for name in arguments.names:
        if name not in PICTURES:
            parser.error(f"unknown picture {name}: choose from {', '.join(PICTURES)}")
    for name in arguments.names or PICTURES:
        print(f"Taking {name}", flush=True)
        with open_stage(arguments.programs.resolve()) as stage:
            PICTURES[name](stage, arguments.etcd.resolve())


if __name__ == "__main__":
    main()
