# SPDX-License-Identifier: Apache-2.0
"""Checks that the player's checksum changes with each kind of input, and with nothing else. Works on a copy."""
import shutil
import sys
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar
from unittest import mock

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "gui/export/page"))
import player_inputs  # noqa: E402

CHINESE = "resources/translations/raftarium_zh_CN.ts"
T = TypeVar("T")


def cached_by_content(function: Callable[..., T]) -> Callable[..., T]:
    """Calls `function` again only if the file in its last argument has changed. These tests never add or remove a file."""
    results: dict[tuple[Path, bytes], T] = {}

    def cached(*paths: Path) -> T:
        key = paths[-1], paths[-1].read_bytes()
        if key not in results:
            results[key] = function(*paths)
        return results[key]

    return cached


class PlayerInputsTest(unittest.TestCase):
    root: Path
    original: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.root = Path(tempfile.mkdtemp()).resolve()
        cls.addClassCleanup(shutil.rmtree, cls.root)
        for folder in ("cluster", "gui", "proto", "resources/translations"):
            shutil.copytree(ROOT / folder, cls.root / folder)
        cls.enterClassContext(mock.patch.object(player_inputs, "included_files", cached_by_content(player_inputs.included_files)))
        cls.enterClassContext(mock.patch.object(player_inputs, "significant_text", cached_by_content(player_inputs.significant_text)))
        cls.original = player_inputs.checksum(cls.root)

    def changes_checksum(self, name: str, old: str, new: str) -> bool:
        path = self.root / name
        text = path.read_text("utf-8")
        self.assertIn(old, text)
        path.write_text(text.replace(old, new), "utf-8")
        try:
            return player_inputs.checksum(self.root) != self.original
        finally:
            path.write_text(text, "utf-8")

    def test_translation_that_the_player_uses(self) -> None:
        self.assertTrue(self.changes_checksum(CHINESE, ">结果未知<", ">未知<"))

    def test_english_plural(self) -> None:
        catalog = "resources/translations/raftarium_en.ts"
        self.assertTrue(self.changes_checksum(catalog, "%n client is watching", "One client is watching"))

    def test_standin_header_without_extension(self) -> None:
        self.assertTrue(self.changes_checksum("gui/export/page/standin/QObject", "Q_GADGET", "Q_GADGET public:"))

    def test_header_that_is_only_included(self) -> None:
        self.assertTrue(self.changes_checksum("gui/kit/theme/lettering.h", "pixels = 15", "pixels = 16"))

    def test_proto(self) -> None:
        self.assertTrue(self.changes_checksum("proto/raftarium/trace.proto", "accent = 4", "accent = 14"))

    def test_space_in_a_string(self) -> None:
        self.assertTrue(self.changes_checksum("gui/views/ring/ring_watchers.cpp", '" = "', '"="'))

    def test_comment(self) -> None:
        self.assertFalse(self.changes_checksum("gui/views/ring/ring_view.h", "// The Ring view", "//  This view"))

    def test_code_that_only_the_app_uses(self) -> None:
        self.assertFalse(self.changes_checksum("gui/views/ring/stage_notes.cpp", "kLinksMost = 4", "kLinksMost = 5"))

    def test_translation_that_only_the_app_uses(self) -> None:
        self.assertFalse(self.changes_checksum(CHINESE, "<source>Watch in slow motion<", "<source>Slow motion<"))


if __name__ == "__main__":
    unittest.main()
