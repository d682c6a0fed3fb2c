#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Collects the license texts and source addresses of the Debian files that a package bundles.

  licenses.py BUILD OUTPUT FILE...

BUILD is the build directory, and each FILE is the original of a bundled library, font or data file. The image is built with
this command, and make_folder.py imports the module.
"""

from __future__ import annotations

import argparse
import platform
import re
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
from cxx_runtime import gcc_version_of

# Header-only libraries are compiled into the programs, so one header stands in for each of them.
HEADERS = [Path("/usr/include", name) for name in ("CLI/CLI.hpp", "nlohmann/json.hpp", "boost/version.hpp")]
# The C++ runtime comes from the compiler, which need not be Debian's. Debian's package has the same license.
RUNTIME_PACKAGE = "libstdc++6"
COMMON_LICENSES = Path("/usr/share/common-licenses")


def owners_of(files: list[Path]) -> set[str]:
    """Returns the packages that own the files, and exits if a file has no owner."""
    # dpkg may still list a library under /lib, which is now a link to /usr/lib.
    paths = sorted({path for file in files for path in (str(file), str(file).removeprefix("/usr"))})
    output = subprocess.run(["dpkg", "-S", *paths], check=False, capture_output=True, text=True).stdout
    owners = {path.removeprefix("/usr"): package for package, path in re.findall(r"^([^:,\s]+)(?::\w+)?: (/.*)$", output, re.MULTILINE)}
    unknown = [str(file) for file in files if str(file).removeprefix("/usr") not in owners]
    if unknown:
        sys.exit(f"licenses: cannot determine the license of {', '.join(unknown)}: no package owns the file")
    return set(owners.values())


def source_address(source: str, version: str) -> str:
    """Returns the distribution's permanent public page for a source package, regardless of the mirror that apt uses."""
    if platform.freedesktop_os_release()["ID"] == "ubuntu":
        return f"https://launchpad.net/ubuntu/+source/{source}/{version}"
    return f"https://snapshot.debian.org/package/{source}/{quote(version, safe='')}/"


def source_entry(package: str) -> str:
    fields = "${source:Package}\n${source:Version}\n${Homepage}\n"
    output = subprocess.run(["dpkg-query", "-W", "-f", fields, package], check=True, stdout=subprocess.PIPE, text=True).stdout
    source, version, homepage = output.split("\n")[:3]
    entry = f"{source} {version}: {package}\n  Source:   {source_address(source, version)}\n"
    return entry + (f"  Upstream: {homepage}\n" if homepage else "")


def runtime_entry(version: str) -> str:
    return (f"GCC {version}: libstdc++ and libgcc_s, under the GPL with the GCC Runtime Library Exception ({RUNTIME_PACKAGE}.txt)\n"
            f"  Source:   https://gcc.gnu.org/pub/gcc/releases/gcc-{version}/\n")


def write_licenses(output: Path, files: list[Path], notice: str, gcc_version: str, extra_licenses: tuple[str, ...] = ()) -> None:
    """Writes each package's copyright file, the full license texts that those files refer to, and SOURCES.txt."""
    output.mkdir(parents=True, exist_ok=True)
    packages = sorted(owners_of([*HEADERS, *files]))
    common = set(extra_licenses)
    for package in (*packages, RUNTIME_PACKAGE):
        text = Path("/usr/share/doc", package, "copyright").read_text(encoding="utf-8", errors="replace")
        (output / f"{package}.txt").write_text(text, encoding="utf-8")
        common.update(re.findall(r"/usr/share/common-licenses/([A-Za-z0-9.-]*[A-Za-z0-9])", text))
    for name in sorted(common):
        if (COMMON_LICENSES / name).is_file():
            shutil.copy(COMMON_LICENSES / name, output)
    (output / "SOURCES.txt").write_text(
        f"{notice}\n\n"
        "Each entry gives a source package, its version, the binary package and where to download the source.\n"
        f"PACKAGE.txt holds a package's copyright notices. The texts it cites from {COMMON_LICENSES}\n"
        "are in this directory.\n\n" + "".join(sorted(source_entry(package) for package in packages)) + runtime_entry(gcc_version),
        encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("build", type=Path)
    parser.add_argument("output", type=Path)
    parser.add_argument("files", type=Path, nargs="+")
    options = parser.parse_args()
    notice = "The bundled libraries and CA certificates are unmodified copies from the distribution, except for GCC's runtime."
    write_licenses(options.output, options.files, notice, gcc_version_of(options.build))


if __name__ == "__main__":
    main()
