"""Checks the product's units in build/ with clang-tidy. Called by `./test lint`.

    clang_tidy.py PROGRAM [--fix]

Of the units that share a precompiled header, only the largest checks it. The others get it as a
system header, which saves time.
"""

import dataclasses
import functools
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

import units
from units import ROOT

FOLDERS = ["base", "config", "storage", "actors", "search", "cluster", "gateway", "app", "examples"]
PRODUCT = rf"{re.escape(str(ROOT))}/(build/)?({'|'.join(FOLDERS)})/(?!.*cmake_pch)"


def for_clang(command):
    """clang cannot read the precompiled headers of g++, and lacks its options for the optimiser."""
    return [word for word, following in zip(command, [*command[1:], ""], strict=True)
            if not word.startswith(("-fno-", "-mstringop", "--param"))
            and not word.endswith("cmake_pch.hxx")
            and not (word == "-include" and following.endswith("cmake_pch.hxx"))]


@functools.cache
def standard_library():
    """Returns the option with which clang reads the same standard library as g++."""
    libgcc = subprocess.check_output(["g++", "-print-libgcc-file-name"], text=True)
    return f"--gcc-install-dir={os.path.dirname(libgcc)}"


def describe_tool(program):
    """Returns the program's build and its settings. `--version` lacks Debian's revision."""
    status = os.stat(shutil.which(program))
    settings = [ROOT / ".clang-tidy",
                *sorted(file for one in FOLDERS for file in (ROOT / one).rglob(".clang-tidy"))]
    return "\n".join([f"{status.st_size} {status.st_mtime}",
                      *(f"{file}\n{file.read_text()}" for file in settings)])


def fix(program, product):
    """run-clang-tidy collects the corrections first, so that a header is changed only once."""
    folder = ROOT / "build" / "tidy"
    folder.mkdir(exist_ok=True)
    (folder / "compile_commands.json").write_text(json.dumps(
        [{"file": one.file, "directory": one.folder,
          "arguments": [*for_clang(one.command), standard_library()]}
         for one in product]))
    return subprocess.call([f"run-{program}", "-quiet", "-fix", "-p", folder]) == 0


def options_of(unit):
    return [standard_library(),
            *(word for word in for_clang(unit.command)[1:] if word not in ("-c", unit.file))]


def precompile(program, header, unit):
    """clang heeds the header's `#pragma system_header` only if it is included, so this compiles
    the empty source that CMake puts beside it."""
    command = [program.replace("-tidy", "++"), *options_of(unit), "-w", "-include", header,
               "-fpch-instantiate-templates", "-x", "c++-header", f"{header}.cxx",
               "-o", f"{header}.clang.pch"]
    return units.run(dataclasses.replace(unit, command=command),
                     lambda file: ["-MD", "-MF", file])[0]


def check(program, product):
    by_size = sorted(product, key=lambda unit: os.path.getsize(unit.file))
    largest = {units.header_of(one): one for one in by_size if units.header_of(one)}

    def call_of(unit):
        command = [program, "--quiet", unit.file, "--", *options_of(unit)]
        if header := units.header_of(unit):
            included = re.findall(r"#include <(.+)>", pathlib.Path(header).read_text())
            command += ([f"-include{one}" for one in included] if unit is largest[header]
                        else ["-include-pch", f"{header}.clang.pch"])
        return dataclasses.replace(unit, command=command)

    def precompile_for(changed):
        needed = [header for header in largest
                  if any(f"{header}.clang.pch" in one.command for one in changed)]
        return all(units.in_parallel(lambda one: precompile(program, one, largest[one]), needed))

    # clang-tidy drops the options that start with -M.
    return units.check("clang-tidy", list(map(call_of, product)),
                       units.Cache(describe_tool(program)), lambda file: [f"-Wp,-MD,{file}"],
                       precompile_for)


def main(program, *options):
    product = [one for one in units.read_units(ROOT / "build") if re.match(PRODUCT, one.file)]
    return (fix if "--fix" in options else check)(program, product)


if __name__ == "__main__":
    sys.exit(0 if main(*sys.argv[1:]) else 1)
