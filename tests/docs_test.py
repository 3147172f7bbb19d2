"""The manual agrees with the repository: its links, source paths, quoted tests and quoted code
exist, each path of a page that another file names exists, and each picture is shown.
The owner's guides have a picture each, and leave the API to other pages.

A generated file counts as missing, so the result is the same before and after any build."""

import fnmatch
import functools
import os
import pathlib
import re
import subprocess
import tomllib

ROOT = pathlib.Path(__file__).resolve().parent.parent
# A block of code below a comment with a path stands, line by line, in that file.
QUOTE = re.compile(r"<!-- (\S+) -->\n```\w*\n(.*?)```", re.S)
FENCED = re.compile(r"^ *```.*?^ *```", re.S | re.M)
LINK = re.compile(r"\]\(([^()\s]+)\)")
QUOTED_TEST = re.compile(r"`(tests/[\w/]+\.(?:cpp|py)): ([^`]+)`")
MANUAL_PATH = re.compile(r"(?:(?<![\w/.-])|(?<=doc/resalehub/))docs/[\w./-]*[\w/]")
PICTURES = (".png", ".webp", ".svg", ".jpg")
ROUTE_OR_JSON = re.compile(
    r'\b(?:GET|POST|PUT|PATCH|DELETE) +`?/|/v1/|(?<![\w.])/admin/|```json|[{`]\s*"\w+" *:')
NOT_SOURCES = re.compile(r"\.git|build(-.*)?|data(-cluster)?|node_modules|target|dist|__pycache__")


@functools.cache
def files():
    """Returns the paths of the repository's files, also in a copy without git."""
    if (ROOT / ".git").exists():
        listed = subprocess.check_output(
            ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT)
        return [path for path in listed.decode().split("\0") if (ROOT / path).is_file()]
    found = []
    for folder, folders, names in os.walk(ROOT):
        folders[:] = [name for name in folders if not NOT_SOURCES.fullmatch(name)]
        found += [str(pathlib.Path(folder, name).relative_to(ROOT)) for name in names]
    return found


@functools.cache
def paths():
    """Returns the paths of the repository's files and folders."""
    return {*files(), *(str(folder) for path in files() for folder in pathlib.Path(path).parents)}


@functools.cache
def read(path):
    return (ROOT / path).read_text(encoding="utf-8", errors="replace")


def pages():
    return [path for path in files() if re.fullmatch(r"(docs/.*|[^/]*)\.md", path)]


def guides():
    return [page for page in pages() if page.startswith("docs/market/")]


def quotes(text):
    return QUOTE.findall(text)


def anchors(text):
    """Returns the anchors of the headings, as GitHub makes them."""
    headings = re.findall(r"^#+ (.*)", FENCED.sub("", text), re.M)
    return {re.sub(r"[^\w -]", "", one.lower()).replace(" ", "-") for one in headings}


def links(page, text):
    """Yields the path from the root and the anchor of each link into the repository."""
    for target in LINK.findall(FENCED.sub("", text)):
        if not re.match(r"\w+:", target):
            path, _, anchor = target.partition("#")
            yield os.path.normpath(f"{page}/../{path}") if path else page, anchor


def broken_links(page, text):
    return [(page, path, anchor) for path, anchor in links(page, text)
            if path not in paths() or anchor and anchor not in anchors(read(path))]


def missing_sources(text):
    """Returns the paths in backticks that start with a folder of the repository and do not exist.
    A path may contain `*` or a `<placeholder>`."""
    folders = {path.partition("/")[0] for path in files() if "/" in path}
    words = [word for code in re.findall(r"`([^`]+)`", FENCED.sub("", text))
             for word in code.split()]
    named = [re.sub(r"<\w+>", "*", word).rstrip(":/") for word in words
             if "/" in word and word.partition("/")[0] in folders]
    return [path for path in named if path not in paths() and not fnmatch.filter(paths(), path)]


def has_test(path, name):
    if not (ROOT / path).is_file():
        return False
    if path.endswith(".py"):
        return f"def {name}(" in read(path)
    return f'"{name}"' in re.sub(r'"\s*\n\s*"', "", read(path))  # joins a name of several lines


def test_each_check_finds_a_mistake():
    [(path, code)] = quotes("text\n<!-- a/b.cpp -->\n```cpp\nint a;\nint b;\n```\nmore")
    assert (path, code) == ("a/b.cpp", "int a;\nint b;\n")
    assert anchors("# What `/v1` keeps\n```sh\n# a comment\n```\n") == {"what-v1-keeps"}
    assert broken_links("README.md", "[a](#resale-hub) [b](#absent) [c](absent.md)") == [
        ("README.md", "README.md", "absent"), ("README.md", "absent.md", "")]
    assert missing_sources("`tests/*.py`, `python3 tests/absent.py`, `a/b`") == ["tests/absent.py"]
    assert has_test("tests/docs_test.py", "test_each_check_finds_a_mistake")
    assert not has_test("tests/docs_test.py", "test_each_check")
    for text in "`GET /readyz`", "`/v1/me`", "`/admin/market`", "```json", '{ "on": true }':
        assert ROUTE_OR_JSON.search(text)
    assert not ROUTE_OR_JSON.search('Open `/owner/fees`, and press "Save": the fee applies.')


def test_a_generated_file_counts_as_missing():
    assert missing_sources("`web/node_modules/`, `web/src/`") == ["web/node_modules"]


def test_quotes_in_the_documents_match_the_files():
    found = [(page, path, code) for page in pages() for path, code in quotes(read(page))]
    assert len(found) >= 2
    assert [(page, path) for page, path, code in found if code not in read(path)] == []


def test_links_lead_to_files_and_headings():
    assert [link for page in pages() for link in broken_links(page, read(page))] == []


def test_source_paths_exist():
    assert [(page, path) for page in pages() for path in missing_sources(read(page))] == []


def test_quoted_tests_exist():
    quoted = [test for page in pages() for test in QUOTED_TEST.findall(read(page))]
    assert len(quoted) > 100
    assert [test for test in quoted if not has_test(*test)] == []


def test_paths_of_the_manual_exist_wherever_they_are_named():
    texts = [path for path in files() if "\0" not in read(path)]
    assert [(file, path) for file in texts for path in MANUAL_PATH.findall(read(file))
            if path.rstrip("/") not in paths()] == []


def test_every_picture_is_shown():
    shown = {path for page in pages() for path, _ in links(page, read(page))}
    assert [path for path in files()
            if path.startswith("docs/") and path.endswith(PICTURES) and path not in shown] == []


def test_one_command_takes_every_screenshot():
    """Add a new screenshot to the table, and run `./run --pictures NAME`. Plots are SVG files."""
    table = tomllib.loads(read("tests/pictures/pictures.toml"))
    assert {pathlib.Path(path).name for path in files()
            if path.startswith("docs/") and path.endswith(PICTURES) and not path.endswith(".svg")
            } == {f"{name}.webp" for name in table}
    scenes = re.findall(r"^def (\w+)", read("tests/pictures/scenes.py"), re.M)
    assert {entry["scene"] for entry in table.values() if "scene" in entry} <= set(scenes)


def test_every_guide_has_a_picture():
    assert guides()
    assert [page for page in guides()
            if not any(path.endswith(PICTURES) for path, _ in links(page, read(page)))] == []


def test_no_guide_has_a_route_or_json():
    assert [(page, line) for page in guides() for line in read(page).splitlines()
            if ROUTE_OR_JSON.search(line)] == []


def test_the_index_links_to_every_page():
    indexes = [page for page in pages() if re.fullmatch(r"docs/(.*/)?README\.md", page)]
    listed = {path for index in indexes for path, _ in links(index, read(index))}
    assert [page for page in pages() if page.startswith("docs/") and page not in listed] == [
        "docs/README.md"]
