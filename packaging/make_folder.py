#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Builds a relocatable folder with the programs, libraries, Qt plugins and modules, and fonts.

  make_folder.py BUILD FOLDER [--quick]

BUILD is a build directory in which the target `programs` is built. The folder runs on Debian 12, Ubuntu 22.04 and newer.
--quick includes the whole Chinese font, which adds 17 MB and saves 30 s.
"""

from __future__ import annotations

import argparse
import json
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
from cxx_runtime import RUNTIME, copy_runtime, gcc_version_of, resolved
from licenses import write_licenses

SOURCE = Path(__file__).resolve().parent.parent

# Libraries of the system's own, as AppImage's exclude list has them, for drivers and the C library must fit to each other. Those of the
# second line are there because Mesa and freetype load them, too, and would get our older copies; libcrypt because Debian 12's asks for
# a newer C library than Ubuntu 22.04 has.
OF_SYSTEM = re.compile(
    r"(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|util|GL|EGL|GLX|GLdispatch|drm|gbm|X11|X11-xcb|xcb|ICE|SM|wayland-client"
    r"|fontconfig|freetype|expat|uuid|z|xcb-glx|xcb-randr|xcb-shm|xcb-sync|xcb-xfixes|zstd|lzma|png16|brotli\w+|ffi|crypt))\.so(\..*)?"
)

PLUGINS = (
    "platforms/libqxcb.so platforms/libqwayland-egl.so platforms/libqwayland-generic.so platforms/libqoffscreen.so "
    "xcbglintegrations/libqxcb-egl-integration.so xcbglintegrations/libqxcb-glx-integration.so "
    "wayland-shell-integration/libxdg-shell.so wayland-decoration-client/libbradient.so "
    "wayland-graphics-integration-client/libqt-plugin-wayland-egl.so "
    "platforminputcontexts/libcomposeplatforminputcontextplugin.so platforminputcontexts/libibusplatforminputcontextplugin.so "
    "platforminputcontexts/libfcitx5platforminputcontextplugin.so"
).split()

FONTS = ["opentype/inter/Inter-%s.otf", "truetype/jetbrains-mono/JetBrainsMono-%s.ttf"]
WEIGHTS = ["Regular", "Medium", "SemiBold", "Bold"]
CHINESE = "opentype/noto/NotoSansCJK-%s.ttc"
SIMPLIFIED = "2"  # of the fonts in that file

NOTICE = """\
Raftarium uses Qt under the GNU Lesser General Public License, version 3 (LGPL); see LGPL-3 and GPL-3.
Qt is linked dynamically. You may replace its files in lib/, plugins/ and qml/ with a compatible build.

The bundled libraries and fonts come from the distribution, and the C++ runtime from GCC.
They are unmodified, except that the library search path (RUNPATH) is changed,
and ICU's data and the Chinese font are reduced to subsets."""


def run(*command: str | Path, cwd: Path | None = None) -> str:
    return subprocess.run([str(word) for word in command], check=True, stdout=subprocess.PIPE, text=True, cwd=cwd).stdout


def needed(file: Path) -> list[str]:
    return run("patchelf", "--print-needed", file).split()


def copy_qt(folder: Path) -> dict[Path, Path]:
    """Plugins, and the modules that our QML files import. Returns copies and where they come from."""
    paths = {key: Path(run("qmake6", "-query", f"QT_INSTALL_{key}").strip()) for key in ("QML", "PLUGINS", "LIBEXECS")}
    copies: dict[Path, Path] = {}
    for plugin in PLUGINS:
        copies[folder / "plugins" / plugin] = paths["PLUGINS"] / plugin
    scanner = paths["LIBEXECS"] / "qmlimportscanner"
    for module in json.loads(run(scanner, "-rootPath", SOURCE / "gui", "-importPath", paths["QML"])):
        if "path" not in module or "plugin" not in module:
            continue  # ours, which are in the program
        place = folder / "qml" / module["relativePath"]
        place.mkdir(parents=True, exist_ok=True)
        shutil.copy(Path(module["path"]) / "qmldir", place)
        library = f"lib{module['plugin']}.so"
        copies[place / library] = Path(module["path"]) / library
    for copy, original in copies.items():
        if not original.is_file():
            sys.exit(f"make_folder: {original} is missing; run ./dev need build run package")
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(original, copy)
    (folder / "bin" / "qt.conf").write_text("[Paths]\nPrefix = ..\nPlugins = plugins\nQmlImports = qml\n")
    return copies


def copy_libraries(folder: Path, roots: list[Path]) -> dict[Path, Path]:
    """All that `roots` need and the system need not have."""
    known: dict[str, Path] = {}
    for root in roots:
        known |= resolved(root)
    copies: dict[Path, Path] = {}
    todo = list(roots)
    (folder / "lib").mkdir()
    while todo:
        for name in needed(todo.pop()):
            copy = folder / "lib" / name
            if OF_SYSTEM.fullmatch(name) or name in RUNTIME or copy in copies:
                continue
            # A compiler from elsewhere can put its own libraries, such as libgomp, before those that Debian's were built with.
            of_distribution = Path("/usr/lib", f"{platform.machine()}-linux-gnu", name)
            copies[copy] = (of_distribution if of_distribution.exists() else known[name]).resolve()
            shutil.copy(copies[copy], copy)
            todo.append(copies[copy])
    return copies


def add_runtime(folder: Path, programs: list[Path]) -> None:
    """Bundles the C++ runtime. The app loads the system's drivers, so a script chooses its runtime; the others always use ours."""
    app = folder / "bin/raftarium"
    copy_runtime(app, folder / "lib/gcc")
    for program in programs:
        if program != app:
            run("patchelf", "--add-rpath", "$ORIGIN/../lib/gcc", program)
    app.rename(folder / "bin/raftarium-app")
    shutil.copyfile(SOURCE / "packaging/start_app.sh", app)
    app.chmod(0o755)


def cut_icu(folder: Path) -> None:
    """ICU's data for English and Chinese alone: 5 MB instead of 31. Line breaks are Qt's own."""
    (library,) = (folder / "lib").glob("libicudata.so.*")
    version = library.name.rpartition(".")[2]
    name = f"icudt{version}l"
    with tempfile.TemporaryDirectory() as work_name:
        work = Path(work_name)
        run("objcopy", "-O", "binary", "-j", ".rodata", library, work / f"{name}.dat")
        unused = re.compile(
            r"(brkitr|rbnf|translit)/.*|unames\.icu|(?!gb18030|windows-936|ibm-1386).*\.cnv"
            r"|(\w+/)?(?!res_index|root|en\b|en_|zh\b|zh_)[a-z]{2,3}(_\w*)?\.res")
        remove = [item for item in run("icupkg", "-l", work / f"{name}.dat").split() if unused.fullmatch(item)]
        (work / "remove.txt").write_text("\n".join(remove) + "\n")
        (work / "small").mkdir()
        run("icupkg", "-r", work / "remove.txt", work / f"{name}.dat", work / "small" / f"{name}.dat")
        run("genccode", "-a", "gcc", "-e", f"icudt{version}", f"{name}.dat", cwd=work / "small")
        sources = [path.name for path in (work / "small").glob("*.S")]
        run("gcc", "-shared", "-nostdlib", f"-Wl,-soname,{library.name}", "-o", library.resolve(), *sources, cwd=work / "small")


def letters() -> str:
    """The 7,445 letters and signs of GB 2312, which people type, and those of our own texts."""
    out = {chr(code) for code in range(0x20, 0x7F)}
    for high in range(0xA1, 0xF8):
        for low in range(0xA1, 0xFF):
            out.update(bytes([high, low]).decode("gb2312", "ignore"))
    for file in [*(SOURCE / "resources").rglob("*.ts"), *(SOURCE / "resources").rglob("*.yaml")]:
        out.update(file.read_text(encoding="utf-8"))
    return "".join(sorted(out - {"\n", "\t"}))


def copy_fonts(folder: Path, quick: bool) -> list[Path]:
    place = folder / "share/raftarium/fonts"
    place.mkdir(parents=True)
    fonts = Path("/usr/share/fonts")
    originals = [fonts / (family % weight) for family in FONTS for weight in WEIGHTS]
    for font in originals:
        shutil.copy(font, place)
    chinese = [fonts / (CHINESE % weight) for weight in ("Regular", "Bold")]
    if quick:
        shutil.copy(chinese[0], place)
        return originals + chinese
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", suffix=".txt") as text:
        text.write(letters())
        text.flush()
        for font in chinese:
            run("pyftsubset", font, f"--font-number={SIMPLIFIED}", f"--text-file={text.name}", "--layout-features=*", "--name-IDs=*",
                f"--output-file={place / font.with_suffix('.otf').name}")
    return originals + chinese


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=Path)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--quick", action="store_true")
    options = parser.parse_args()
    folder: Path = options.folder.resolve()
    if folder.exists():
        shutil.rmtree(folder)
    run("cmake", "--install", options.build, "--prefix", folder, "--strip")
    (folder / "share/applications/raftarium.desktop").unlink()  # it would name the place
    (folder / "share/applications").rmdir()
    programs = [path for path in (folder / "bin").iterdir()]
    copies = copy_qt(folder)
    libraries = copy_libraries(folder, programs + list(copies.values()))
    cut_icu(folder)
    for file in [*programs, *copies, *libraries]:
        os.chmod(file, 0o755 if file in programs else 0o644)
        to_libraries = os.path.relpath(folder / "lib", file.parent)
        run("patchelf", "--set-rpath", "$ORIGIN" if to_libraries == "." else f"$ORIGIN/{to_libraries}", file)
    add_runtime(folder, programs)
    fonts = copy_fonts(folder, options.quick)
    write_licenses(folder / "share/doc/raftarium/licences", [*copies.values(), *libraries.values(), *fonts], NOTICE,
                   gcc_version_of(options.build), ("LGPL-3", "GPL-3"))


if __name__ == "__main__":
    main()
