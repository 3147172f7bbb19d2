"""Rules about the source tree that a program can check.

A rule is a function from a tree (path -> text) to its violations, "path:line: sentence". Run as a
program, this file prints all of them. tests/tidy_test.py shows for each rule what it reports and
what it accepts.
"""

import graphlib
import pathlib
import posixpath
import re
import sys

import draw_order

ROOT = pathlib.Path(__file__).resolve().parent.parent

AREAS = ["market", "accounts", "membership",
         "catalog", "money", "shipping", "trade", "community", "promotion", "extras",
         "auctions", "accounting", "staff", "office", "integration"]
# A folder may include itself and the folders above it in this list.
FOLDERS = [
    "base", "config", "storage",
    "actors/entity", "actors/ports", "actors/runtime", "actors/sandbox",
    *(f"actors/{area}" for area in AREAS),
    "actors/verify", "actors",
    "search",
    "cluster/network", "cluster/raft", "cluster/placement", "cluster/node",
    "gateway/server", "gateway/auth", "gateway/routing",
    "gateway/api/shared", "gateway/messages", "gateway/api/search_aids",
    *(f"gateway/api/{area}" for area in AREAS), "gateway/api/live",
    "gateway/api/catalog/imports", "gateway/api/market/connections",
    "gateway/pages", "gateway/api/market/import", "gateway/api/operations",
    "gateway", "gateway/providers",
    "app",
]
# Their subfolders have no order among themselves.
ONE_COMPONENT = (r"(base|storage|actors/(?:runtime|market|accounts|catalog|trade)|cluster/node"
                 r"|gateway/routing|gateway/api/shared|gateway/pages|gateway/providers|app)/")
OUTSIDE = r"tests/|bench/|examples/"  # may include anything
SENDERS = r"actors/(?!entity/|runtime/).*\.cpp"  # may include the protocol of any entity
RULES_OF_ENTITIES = r"actors/(?!runtime/)|cluster/placement/"

# A library's headers, and the files that may include them.
LIBRARIES = [
    (r"caf/", r"actors/runtime/|cluster/node/|app/"),
    (r"rocksdb/", r"storage/"),
    (r"boost/beast", r"gateway/server/"),
    (r"boost/asio/(ip/|ssl|basic_\w*(socket|acceptor))", r"gateway/server/|cluster/network/"),
    (r"boost/asio", r"gateway/|cluster/network/"),
    (r"curl/", r"gateway/providers/|app/"),
    (r"rust/raft\.h", r"cluster/raft/raft_group\.cpp"),
    (r"rust/picture\.h", r"gateway/api/(catalog/picture_decoder|shared/jpeg_maker)\.cpp"),
    (r"rust/workbook\.h", r"gateway/api/catalog/imports/workbook\.cpp"),
]
SLOW_HEADERS = r"spdlog/|nlohmann/|rocksdb/|caf/all|toml\+\+/|CLI/|boost/beast\."
MAY_LOCK = (r"base/log\.|config/|storage/|cluster/network/|gateway/providers/|app/"
            # These files hold state that several workers, loops or search threads use.
            r"|actors/runtime/actor_scheduler\.|gateway/auth/rate_limiter\."
            r"|cluster/node/copies/row_follower\.|gateway/server/caller_accounts\."
            r"|search/(dictionary|hit_cache|index_service|term_table)\.")
COLUMNS_MAX = 100

# -- reading ---------------------------------------------------------------------------------------


def read_tree(root):
    """All sources of the project, by path."""
    files = [root / "CMakeLists.txt", *root.glob("cmake/*.cmake"), *root.glob("*.[hc]pp")]
    for folder in sorted({name.split("/")[0] for name in FOLDERS}
                         | {"rust", "tests", "bench", "examples", "demo"}):
        for pattern in ("*.hpp", "*.h", "*.cpp", "*.inc", "*.rs", "*.py", "CMakeLists.txt"):
            files += (root / folder).rglob(pattern)
    files += (file for file in (root / "web/src").rglob("*") if file.suffix in (".ts", ".tsx"))
    return {str(file.relative_to(root)): file.read_text() for file in sorted(files)}


def is_code(path):
    return path.endswith((".hpp", ".h", ".cpp", ".inc"))


def folder_of(path):
    return path.rpartition("/")[0]


def component_of(path):
    """The entry of FOLDERS to which the file should belong."""
    path = path.replace("actors/modules/", "actors/verify/")  # modules have checks for `verify`
    found = re.match(ONE_COMPONENT, path)
    return found[1] if found else folder_of(path)


def blank(found):
    """Spaces in place of the match, with its line breaks."""
    return re.sub(r"[^\n]", " ", found.group())


COMMENT = r"//[^\n]*|/\*.*?\*/"
LITERAL = r'R"(\w*)\((?:.*?)\)\1"|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\''


def code_only(text):
    """The text with comments and literals blanked; lines and columns stay."""
    text = re.sub(r"(?<=[0-9a-fA-F])'(?=[0-9a-fA-F])", " ", text)
    return re.sub(rf"{LITERAL}|{COMMENT}", blank, text, flags=re.S)


def search(tree, chosen, pattern, sentence):
    """Matches of the pattern in the code of the chosen paths, as violations."""
    for path, text in tree.items():
        if is_code(path) and chosen(path):
            for match in re.finditer(pattern, code_only(text)):
                line = text.count("\n", 0, match.start()) + 1
                yield f"{path}:{line}: {sentence.format(match.group())}"


def includes(tree):
    """(path, line, whether it is one of our headers, the included name) of every include."""
    for path, text in tree.items():
        if is_code(path):
            for match in re.finditer(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', text, flags=re.M):
                line = text.count("\n", 0, match.start()) + 1
                yield path, line, match[1] == '"', match[2]


# -- includes --------------------------------------------------------------------------------------


def a_folder_includes_only_folders_above_it(tree):
    rank = {folder: number for number, folder in enumerate(FOLDERS)}
    for path, line, ours, name in includes(tree):
        here, there = rank.get(component_of(path)), rank.get(component_of(name))
        is_protocol = re.match(SENDERS, path) and "\nRESALEHUB_PROTOCOL(" in tree.get(name, "")
        if ours and here is not None and there is not None and there > here and not is_protocol:
            yield f"{path}:{line}: {folder_of(path)}/ may not include {name}"


def every_folder_has_a_place_in_the_order(tree):
    for path in tree:
        if is_code(path) and not re.match(OUTSIDE, path) and component_of(path) not in FOLDERS \
                and not path.startswith("rust/"):
            yield f"{path}:1: the folder is not listed in tests/tidy.py"


def an_include_is_written_from_the_root(tree):
    for path, line, ours, name in includes(tree):
        if ours and name not in tree:
            yield f"{path}:{line}: {name} is not a path from the root"


def a_library_is_included_only_where_it_belongs(tree):
    for path, line, _, name in includes(tree):
        for library, allowed in LIBRARIES:
            if re.match(library, name) and not re.match(f"{allowed}|{OUTSIDE}", path):
                yield f"{path}:{line}: {name} may only be included by {allowed.replace('|', ', ')}"
                break


def slow_headers_stay_out_of_headers(tree):
    for path, line, _, name in includes(tree):
        if path.endswith((".hpp", ".h")) and not re.match(OUTSIDE, path) \
                and re.match(SLOW_HEADERS, name):
            yield f"{path}:{line}: {name} slows every build: include it in a .cpp"


def rules_of_entities_use_no_library(tree):
    ours = ("base/", "actors/", "cluster/")
    for path, line, _, name in includes(tree):
        if re.match(RULES_OF_ENTITIES, path) and "/" in name and not name.startswith(ours):
            yield f"{path}:{line}: a rule includes our headers and the standard library, not {name}"


def possible_imports(path, text):
    """Paths that a module of the shop or the demo may import, also lazily or only for types."""
    if path.startswith("web/src/"):
        for name in re.findall(r"""(?:from|import)[\s(]*['"](\.[^'"]*)""", text):
            stem = posixpath.normpath(f"{folder_of(path)}/{name}")
            yield from (stem + ending for ending in ("", ".ts", ".tsx"))
    elif path.startswith("demo/"):
        pattern = r"(?:from|import) (?:demo)?\.(\w+)|from (?:demo|\.) import (\([^)]*|[\w, ]+)"
        for module, modules in re.findall(pattern, text):
            yield from (f"demo/{name}.py" for name in re.findall(r"\w+", module or modules))


def imports_form_no_circle(tree):
    graph = {path: possible_imports(path, text) for path, text in tree.items()}
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        circle = error.args[1][::-1]
        yield f"{circle[0]}:1: a circle of imports: {' -> '.join(circle)}"


# -- determinism -----------------------------------------------------------------------------------


def time_and_random_numbers_come_through_ports(tree):
    pattern = (r"\b((system|steady|high_resolution)_clock::now|random_device|randombytes_\w+|"
               r"mt19937\w*|getrandom|gettimeofday|clock_gettime|RAND_bytes|std::rand|srand)\b|"
               r"\bstd::time\(")
    yield from search(tree, lambda path: not re.match(f"app/|{OUTSIDE}", path), pattern,
                      "{0}: time and random numbers come through base/ports.hpp")


def random_draws_have_a_fixed_order(tree):
    sources = {path: text for path, text in tree.items() if is_code(path)}
    for path, line in draw_order.find_unordered_draws(sources, code_only):
        yield f"{path}:{line}: the compiler chooses the order of these draws: name one beforehand"


def no_code_sleeps(tree):
    yield from search(tree, lambda path: not path.startswith("bench/"),
                      r"\b(sleep_for|sleep_until|usleep|nanosleep)\b|(?<!\w)::sleep\(",
                      "{0}: wait for a condition instead")


def every_outside_call_passes_the_guard_of_copies(tree):
    allowed = r"gateway/providers/curl_exchange\.cpp|cluster/network/|" + OUTSIDE
    yield from search(tree, lambda path: not re.match(allowed, path),
                      r"\b(CURLOPT_(URL|CURLU)|async_connect)\b|(?<!\w)::(connect|sendto)\(",
                      "{0}: use set_curl_target, which stops the calls of a restored copy")
    may_exempt = r"gateway/(providers/(curl_exchange|s3_bucket)|server/client_request)\.|" + OUTSIDE
    yield from search(tree, lambda path: not re.match(may_exempt, path), r"\bis_allowed_in_copy\b",
                      "{0}: a copy may only read the bucket")


def locks_stay_in_allowed_files(tree):
    pattern = r"\bstd::(\w*mutex|lock_guard|unique_lock|scoped_lock|condition_variable\w*)\b"
    yield from search(tree, lambda path: not re.match(f"{MAY_LOCK}|{OUTSIDE}", path), pattern,
                      "{0}: state belongs to one actor or event loop and needs no lock")


def rules_use_no_floats_or_unordered_containers(tree):
    yield from search(tree, lambda path: re.match(f"{RULES_OF_ENTITIES}|base/money", path),
                      r"\b(float|double|unordered_\w+)\b",
                      "{0}: the result of a rule must repeat exactly")


def entities_send_only_checked_commands(tree):
    yield from search(tree, lambda path: re.match("actors/(?!entity/)", path),
                      r"\bsend_to<|\bsend\{", "{0}: use send_to(id, command), which checks both")


def production_knows_no_tests(tree):
    yield from search(tree, lambda path: not re.match(OUTSIDE, path),
                      r"\bif\s*\(\s*!?\s*(testing|is_test|in_test|under_test)\b",
                      "production code does not ask whether it is tested")


# -- files -----------------------------------------------------------------------------------------


def the_root_holds_no_source_file(tree):
    for path in tree:
        if "/" not in path and is_code(path):
            yield f"{path}:1: belongs in a folder"


def lines_are_short(tree):
    for path, text in tree.items():
        if path.endswith((".rs", ".py", ".cmake")):  # clang-format sees to C++
            for number, line in enumerate(text.split("\n"), 1):
                if len(line) > COLUMNS_MAX:
                    yield f"{path}:{number}: {len(line)} columns, {COLUMNS_MAX} at most"


def formats_are_compared_with_has_format(tree):
    by_hand = r"(ctx_?\.format|cluster_format(\(\))?)\s+[<>=!]=?\s+([1-9]|[\w:]+::since_format)"
    for path, text in tree.items():
        if is_code(path) and not re.match(OUTSIDE, path):
            for match in re.finditer(by_hand, text):
                line = text.count("\n", 0, match.start()) + 1
                yield f"{path}:{line}: use has_format<N> of base/data_format.hpp"


def no_marker_stays(tree):
    for path, text in tree.items():
        if not path.startswith("tests/tidy"):
            for match in re.finditer(r"\b(TODO|FIXME|HACK)\b", text):
                line = text.count("\n", 0, match.start()) + 1
                yield f"{path}:{line}: {match.group()}: do it or open an issue"


def a_header_begins_with_its_purpose(tree):
    for path, text in tree.items():
        if path.endswith((".hpp", ".h")) and not re.match(r"#pragma once\n///? \S", text):
            yield f"{path}:1: begins with #pragma once and a comment that says what it is for"


def every_file_is_used(tree):
    lists = "\n".join(text for path, text in tree.items()
                      if path.endswith(("CMakeLists.txt", ".cmake")))
    included = {name if ours else f"tests/support/catch3/{name}"
                for _, _, ours, name in includes(tree)}
    for path, text in tree.items():
        name = path.split("/")[-1]
        if path.endswith((".cpp", ".rs")) and not re.search(rf"(?<!\w){re.escape(name)}\b", lists):
            yield f"{path}:1: no CMakeLists.txt names it"
        if path.endswith((".hpp", ".h", ".inc")) and path not in included:
            yield f"{path}:1: no file includes it"
        if is_code(path) and not text.strip():
            yield f"{path}:1: is empty"


BREAKABLE = "tests/simulation/CMakeLists.txt"
BREAKABLE_FOLDERS = r"storage/|actors/runtime/|cluster/(node|raft)/"  # compiled again as a whole


def a_planted_bug_is_compiled_into_simulation_breakable(tree):
    for path, _, _, name in includes(tree):
        if name == "base/bug.hpp" and not re.match(OUTSIDE, path):
            if not path.endswith(".cpp"):
                yield f"{path}:1: a header with planted bugs would have to be compiled twice"
            elif not re.match(BREAKABLE_FOLDERS, path) and path not in tree.get(BREAKABLE, ""):
                yield f"{path}:1: {BREAKABLE} does not compile it for simulation_breakable"


RULES = [
    a_folder_includes_only_folders_above_it,
    every_folder_has_a_place_in_the_order,
    an_include_is_written_from_the_root,
    a_library_is_included_only_where_it_belongs,
    slow_headers_stay_out_of_headers,
    rules_of_entities_use_no_library,
    imports_form_no_circle,
    time_and_random_numbers_come_through_ports,
    random_draws_have_a_fixed_order,
    formats_are_compared_with_has_format,
    no_code_sleeps,
    every_outside_call_passes_the_guard_of_copies,
    locks_stay_in_allowed_files,
    rules_use_no_floats_or_unordered_containers,
    entities_send_only_checked_commands,
    production_knows_no_tests,
    the_root_holds_no_source_file,
    lines_are_short,
    no_marker_stays,
    a_header_begins_with_its_purpose,
    every_file_is_used,
    a_planted_bug_is_compiled_into_simulation_breakable,
]


def main():
    tree = read_tree(ROOT)
    violations = [(rule, text) for rule in RULES for text in rule(tree)]
    for rule, text in violations:
        print(f"{text}  [{rule.__name__}]")
    return 1 if violations else 0


if __name__ == "__main__":
    sys.exit(main())
