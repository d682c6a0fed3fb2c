# SPDX-License-Identifier: Apache-2.0
"""Provides GCC's commands for compiling sources outside their unity batches. The sources need the generated headers of a build."""
import hashlib
import json
import re
import shlex
import shutil
import subprocess
from dataclasses import dataclass, replace
from pathlib import Path

from project import BUILD, PRESET, ROOT, includes, output, relative, text_of

LINT = ROOT / "build" / "lint"


@dataclass(frozen=True)
class Unit:
    """A translation unit is one source, or a generated file that includes several."""
    file: Path
    sources: tuple[str, ...]
    command: tuple[str, ...]  # without the input, the output and the precompiled header
    precompiled: tuple[str, ...]  # the options that include the text of the precompiled header


def units_by_source() -> dict[str, Unit]:
    """Returns a unit for each source that the preset compiles."""
    folder = BUILD / "standalone"  # inside, so that it is deleted when the tools or libraries change
    if (folder / "build.ninja").exists():
        output("ninja", "-C", folder, "build.ninja")
    else:
        inherited = re.findall(r"^(?:CMAKE_CXX_COMPILER|CMAKE_(?:IGNORE_)?PREFIX_PATH):.*", text_of(relative("CMakeCache.txt")), re.MULTILINE)
        output("cmake", "--preset", PRESET, "-B", folder, *(f"-D{setting}" for setting in inherited), "-DCMAKE_UNITY_BUILD=OFF",
               "-DRAFTARIUM_WERROR=OFF")
    LINT.mkdir(exist_ok=True)
    units: dict[str, Unit] = {}
    for row in json.loads((folder / "compile_commands.json").read_text()):
        source = relative(row["file"])
        if source in units or source.startswith("build/"):
            continue
        options = row["command"].partition(" -o ")[0]
        words = shlex.split(options) if '"' in options else options.split()  # shlex takes seconds for all sources
        precompiled: list[str] = []
        if "-include" in words:
            at = words.index("-include")
            precompiled, words[at:at + 2] = words[at:at + 2], []
        command = (word.replace(str(folder), str(BUILD)) for word in words if word not in ("-Winvalid-pch", "-fpch-preprocess"))
        units[source] = Unit(ROOT / source, (source,), tuple(command), tuple(precompiled))
    return units


def combined(units: list[Unit]) -> list[Unit]:
    """Joins the sources that share a unity batch in the build, where their names are known not to clash."""
    left = {unit.sources[0]: unit for unit in units}
    joined = []
    for row in json.loads((BUILD / "compile_commands.json").read_text()):
        if "/Unity/" not in row["file"]:
            continue
        group = [left.pop(source) for source in includes(relative(row["file"])) if source in left]
        if len(group) < 2:
            joined += group
            continue
        sources = tuple(unit.sources[0] for unit in group)
        # The sources' top directory may have its own settings for clang-tidy.
        top = sources[0].partition("/")[0]
        folder = LINT / "combined" / top
        folder.mkdir(parents=True, exist_ok=True)
        if (ROOT / top / ".clang-tidy").exists():
            shutil.copy(ROOT / top / ".clang-tidy", folder)
        else:
            (folder / ".clang-tidy").unlink(missing_ok=True)
        # With this file name, Clang's analyzer also treats the included files as sources.
        file = folder / f"UnifiedSource{hashlib.sha256(' '.join(sources).encode()).hexdigest()[:12]}.cpp"
        file.write_text("".join(f'#include "{ROOT / source}"\n' for source in sources))
        joined.append(replace(group[0], file=file, sources=sources))
    return sorted([*joined, *left.values()], key=lambda unit: -len(unit.sources))


def passes(command: list[str], stdin: str = "") -> bool:
    """Runs a command, and prints its output only if it fails."""
    done = subprocess.run(command, cwd=ROOT, input=stdin, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace",
                          check=False)
    if done.returncode != 0:
        print(done.stdout, flush=True)
    return done.returncode == 0
