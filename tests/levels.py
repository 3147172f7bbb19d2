"""Divides the jobs into those of a plain ./test and the rest, and orders the rest for CI."""

import fnmatch
import pathlib
import subprocess

import jobs

QUICK = jobs.read_list("tests/quick.txt")
RECENT_COMMITS = 30
# These folders have files of all areas.
NOT_AREAS = {"tests", "process", "browser", "actors", "gateway", "api", "web", "src"}
# The further folders of tests that a change in a folder of the product concerns.
TESTED_BY = {
    "runtime": {"simulation"}, "storage": {"simulation", "cluster", "releases"},
    "cluster": {"simulation"}, "rust": {"simulation", "cluster", "catalog"},
    "base": {"releases"}, "search": {"catalog"}, "server": {"gateway"}, "routing": {"gateway"},
    "app": {"operations"}, "deploy": {"operations"}, "demo": {"operations", "shop"},
    "ui": {"shop"}, "pages": {"shop"},
}


def is_quick(job):
    matches = [line for line in QUICK if fnmatch.fnmatchcase(job.name, line.removeprefix("!"))]
    return bool(matches) and not matches[-1].startswith("!")


def recent_changes(root=jobs.ROOT):
    """Returns the files of the latest commits and the uncommitted ones; none without Git."""
    commands = [["log", f"-{RECENT_COMMITS}", "--min-parents=1", "--format=", "--name-only"],
                ["diff", "--name-only", "HEAD"], ["ls-files", "--others", "--exclude-standard"]]
    printed = (subprocess.run(["git", *words], cwd=root, capture_output=True, text=True).stdout
               for words in commands)
    return {pathlib.Path(line) for text in printed for line in text.splitlines() if line}


def by_urgency(rest, changed):
    """Returns three lists: the jobs whose own files have changed, those of the areas of the changed
    files, and the others."""
    areas = {folder for path in changed if path.parts[0] != "docs" for folder in path.parent.parts}
    areas = (areas - NOT_AREAS).union(*(TESTED_BY.get(one, ()) for one in areas))
    of_files, of_areas, others = [], [], []
    for job in rest:
        if changed.intersection(job.sources):
            of_files.append(job)
        elif any(areas.intersection(source.parts) for source in job.sources):
            of_areas.append(job)
        else:
            others.append(job)
    return of_files, of_areas, others
