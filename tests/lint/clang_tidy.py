"""Checks the product's units in build/ with clang-tidy. Called by `./test lint`.

    clang_tidy.py PROGRAM [--fix]
"""

import dataclasses
import json
import os
import re
import shutil
import subprocess
import sys

import units
from units import ROOT

FOLDERS = ["base", "config", "storage", "actors", "search", "cluster", "gateway", "app"]
PRODUCT = rf"{re.escape(str(ROOT))}/(build/)?({'|'.join(FOLDERS)})/(?!.*cmake_pch)"


def for_clang(command):
    """clang cannot read the precompiled headers of g++, and lacks its options for the optimiser."""
    return [word for word, following in zip(command, [*command[1:], ""], strict=True)
            if not word.startswith(("-fno-", "--param")) and not word.endswith("cmake_pch.hxx")
            and not (word == "-include" and following.endswith("cmake_pch.hxx"))]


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
        [{"file": one.file, "directory": one.folder, "arguments": one.command} for one in product]))
    return subprocess.call([f"run-{program}", "-quiet", "-fix", "-p", folder]) == 0


def check(program, product):
    calls = [dataclasses.replace(one, command=[
        program, "--quiet", one.file, "--",
        *(word for word in one.command[1:] if word not in ("-c", one.file))]) for one in product]
    # clang-tidy drops the options that start with -M.
    return units.check("clang-tidy", calls, units.Cache(describe_tool(program)),
                       list_inputs=lambda file: [f"-Wp,-MD,{file}"])


def main(program, *options):
    product = [dataclasses.replace(one, command=for_clang(one.command))
               for one in units.read_units(ROOT / "build") if re.match(PRODUCT, one.file)]
    return (fix if "--fix" in options else check)(program, product)


if __name__ == "__main__":
    sys.exit(0 if main(*sys.argv[1:]) else 1)
