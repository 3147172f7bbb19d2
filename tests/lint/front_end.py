"""Runs only the front end of g++ on the units of a configured build folder, for debian13.sh.

    front_end.py FOLDER

It leaves out the benchmarks, which ./test does not build.
"""

import dataclasses
import pathlib
import subprocess
import sys

import units
from units import header_of


def list_inputs(file):
    return ["-MD", "-MF", file, "-fpch-deps"]


def precompile(unit):
    command = [*unit.command, "-o", f"{header_of(unit)}.gch"]
    return units.run(dataclasses.replace(unit, command=command), list_inputs)[0]


def main(folder):
    benchmarks = f"{units.ROOT}/bench/", f"{folder}/bench/"
    # With optimisation, the front end already folds constants, which takes longer.
    found = [dataclasses.replace(one, command=[*one.command, "-O0"])
             for one in units.read_units(pathlib.Path(folder))
             if not one.file.startswith(benchmarks)]
    headers = [one for one in found if one.file.endswith("/cmake_pch.hxx.cxx")]
    sources = [dataclasses.replace(one, command=[*one.command, "-fsyntax-only"])
               for one in found if one not in headers]

    def precompile_for(changed):
        needed = set(map(header_of, changed))
        return all(units.in_parallel(precompile,
                                     [one for one in headers if header_of(one) in needed]))

    version = subprocess.check_output([sources[0].command[0], "--version"], text=True)
    return units.check(version.partition("\n")[0], sources, units.Cache(version), list_inputs,
                       precompile_for)


if __name__ == "__main__":
    sys.exit(0 if main(sys.argv[1]) else 1)
