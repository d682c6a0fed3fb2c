# SPDX-License-Identifier: Apache-2.0
"""Remembers which sources passed clang-tidy, by a key that changes with everything that the result depends on."""
import functools
import hashlib
import re
from pathlib import Path, PurePath

from project import text_of, with_headers

HEADING = "# Written by .ci/check-new --record. Each key covers a source that passed clang-tidy, its headers and the configuration.\n"


@functools.cache
def digest_of(file: str) -> str:
    return hashlib.sha256(text_of(file).encode()).hexdigest()


def key_of(source: str, settings: list[str], reported: re.Pattern[str]) -> str:
    """`settings` are the tool's version and options, and `reported` matches the headers whose findings count."""
    configurations = [str(folder / ".clang-tidy") for folder in PurePath(source).parents]
    parts = [source, *settings, *map(digest_of, configurations)]
    parts += [f"{file} {digest_of(file)} {bool(reported.search('/' + file))}" for file in sorted(with_headers(source))]
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()[:16]


def is_unchanged(source: str) -> bool:
    """A key was computed before clang-tidy read the files, so it is valid only if nobody has edited them since."""
    return all(text_of.__wrapped__(file) == text_of(file) for file in with_headers(source))


def read_keys(path: Path) -> set[str]:
    lines = path.read_text().splitlines() if path.exists() else []
    return {line.partition(" ")[0] for line in lines}


def lines_of(keys: dict[str, str]) -> str:
    return "".join(f"{key} {source}\n" for source, key in sorted(keys.items()))
