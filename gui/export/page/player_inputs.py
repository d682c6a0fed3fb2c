# SPDX-License-Identifier: Apache-2.0
"""Finds everything that the player is built from, and computes a checksum of it.

The inputs are the files in gui/export/page, the sources in sources.txt, every file that those include or import, and the
translations that they use. Each function takes the root of the repository.
"""
import hashlib
import re
from pathlib import Path
from xml.etree import ElementTree

FIELD_END, FORM_END, RECORD_END = "\x1f", "\x1d", "\x1e"  # see standin/translations.h
CATALOGS = ("en", "zh_CN")  # the English one has only plural forms
INCLUDE = re.compile(r'^\s*(?:#\s*include|import)\s*["<]([^">]+)[">]', re.MULTILINE)
CONTEXT = re.compile(r'(?:RAFTARIUM_TEXT|translate|QT_TRANSLATE_N?_?NOOP3?)\(\s*"([\w:]+)"')
# This matches a string or character literal as group 1, or else a comment or white space.
CODE_PART = re.compile(r"""("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])'|`[^`]*`)|(?<!:)//[^\n]*|\s+""")


def included_files(root: Path, path: Path) -> list[Path]:
    """Resolves includes as the compiler does. System headers are not found, and generated ones lead to their .proto."""
    names = [re.sub(r"\.pb\.h$", ".proto", name) for name in INCLUDE.findall(path.read_text("utf-8"))]
    folders = (path.parent, root / "gui/export/page/standin", root)
    matches = ([folder / name for folder in folders if (folder / name).is_file()] for name in names)
    return [found[0].resolve() for found in matches if found]


def compiled_files(root: Path) -> set[Path]:
    lines = (root / "gui/export/page/sources.txt").read_text("utf-8").splitlines()
    pending = [path for line in lines if line and not line.startswith("#") for path in root.glob(line)]
    found: set[Path] = set()
    while pending:
        path = pending.pop()
        if path not in found:
            found.add(path)
            pending += included_files(root, path)
    return found


def input_files(root: Path) -> list[Path]:
    def is_input(path: Path) -> bool:
        is_stray = path.name.startswith(".") or path.name.endswith(("~", ".md", ".pyc", ".orig"))
        return path.is_file() and not is_stray

    return sorted(compiled_files(root) | set(filter(is_input, (root / "gui/export/page").rglob("*"))))


def catalog_path(root: Path, language: str) -> Path:
    return root / f"resources/translations/raftarium_{language}.ts"


def translations(root: Path, language: str) -> str:
    """Returns the table of all translations whose context appears in the player's code."""
    contexts = {name for path in compiled_files(root) for name in CONTEXT.findall(path.read_text("utf-8"))}
    records: list[str] = []
    for context in ElementTree.parse(catalog_path(root, language)).getroot().iter("context"):
        name = context.findtext("name", "")
        for message in context.iter("message") if name in contexts else ():
            translation = message.find("translation")
            if translation is None or translation.get("type"):
                continue
            forms = [form.text or "" for form in translation.iter("numerusform")]
            text = FORM_END.join(forms) if forms else translation.text or ""
            if text:
                records.append(FIELD_END.join((name, message.findtext("source", ""), text)) + RECORD_END)
    return "".join(sorted(records))


def significant_text(path: Path) -> str:
    """Drops the comments and white space of C++, JavaScript and protobuf files, except inside their strings."""
    text = path.read_text("utf-8")
    is_code = path.suffix in (".cpp", ".h", ".inc", ".js", ".ts", ".proto")
    return CODE_PART.sub(lambda match: match.group(1) or "", text) if is_code else text


def checksum(root: Path) -> str:
    digest = hashlib.sha256()
    for path in input_files(root):
        digest.update(f"{path.relative_to(root)}\n{significant_text(path)}\n".encode())
    for language in CATALOGS:
        digest.update(f"{language}\n{translations(root, language)}\n".encode())
    return digest.hexdigest()[:32]
