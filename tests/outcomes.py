"""Reads the results of the jobs of tests/runner.py. Each parser gets the text of the job's result
file, what the job has printed, and its exit status."""

import dataclasses
import re
import xml.etree.ElementTree as tree

NOTHING_COLLECTED = 5  # pytest's exit status if no test matches
CATCH_NOTHING_RUN = (2, 4)  # the exit statuses of Catch2 3 if no test matches, or all are skipped


@dataclasses.dataclass
class Outcome:
    passed: int = 0
    failed: int = 0
    skipped: int = 0
    report: str = ""
    skips: list = dataclasses.field(default_factory=list)  # (test, reason) of each skipped test


def describe_catch_failure(case):
    lines = [f"FAILED: {case.get('name')}  ({case.get('filename')}:{case.get('line')})"]
    for found in case.iter():
        place = f"{found.get('filename')}:{found.get('line')}"
        text = (found.text or "").strip()
        if found.tag == "Expression" and found.get("success") == "false":
            original = found.findtext("Original", "").strip()
            expanded = found.findtext("Expanded", "").strip()
            lines.append(f"  {place}: {found.get('type')}( {original} )  with  {expanded}")
        elif found.tag in ("Failure", "Exception", "FatalErrorCondition"):
            lines.append(f"  {place}: {found.tag}: {text}")
        elif found.tag == "Info":
            lines.append(f"  info: {text}")
    return "\n".join(lines)


def parse_catch(results, printed, status):
    try:
        root = tree.fromstring(results)
    except tree.ParseError:
        return parse_incomplete_catch(results, printed, status)
    outcome = Outcome()
    failures = []
    for case in root.iter("TestCase"):
        overall = case.find("OverallResult")
        is_good = overall is not None and overall.get("success") == "true"
        if is_good and overall.get("skips", "0") != "0":
            outcome.skipped += 1
            outcome.skips.append((case.get("name"), case.findtext(".//Skip", "").strip()))
        elif is_good:
            outcome.passed += 1
        else:
            outcome.failed += 1
            failures.append(describe_catch_failure(case))
    is_empty = outcome.passed == 0 and status in CATCH_NOTHING_RUN
    if status != 0 and not failures and not is_empty:
        outcome.failed += 1
        failures.append(f"FAILED: exit status {status} after the last test")
    if root.find(".//FatalErrorCondition") is not None:
        failures.append("  (the program crashed there: later tests did not run)")
    if failures:
        outcome.report = "\n".join(failures + [printed[-4000:]])
    return outcome


def parse_incomplete_catch(results, printed, status):
    """Counts the test cases that passed before the executable crashed."""
    passed = len(re.findall(r'<OverallResult success="true"', results))
    failed = len(re.findall(r'<OverallResult success="false"', results))
    names = re.findall(r'<TestCase name="([^"]*)"', results)
    last = names[-1] if names else "before the first test"
    report = f"FAILED: crashed with status {status} in: {last} (later tests did not run)\n"
    return Outcome(passed, failed + 1, 0, report + printed[-8000:])


def junit_skips(suite):
    return [(case.get("name", ""), skip.get("message", ""))
            for case in suite.iter("testcase") for skip in case.iter("skipped")]


def parse_pytest(results, printed, status):
    try:
        suite = next(tree.fromstring(results).iter("testsuite"))
    except (tree.ParseError, StopIteration):
        return Outcome(0, 1, 0, f"FAILED: pytest ended with status {status}\n{printed[-8000:]}")
    failed = int(suite.get("failures")) + int(suite.get("errors"))
    skipped = int(suite.get("skipped"))
    passed = int(suite.get("tests")) - failed - skipped
    if status not in (0, NOTHING_COLLECTED) and failed == 0:
        failed = 1
    # Print what tests have measured also if all have passed.
    figures = [f"       {one.get('value')}" for one in suite.iter("property")
               if one.get("name") == "figure"]
    skips = junit_skips(suite)
    report = figures + sorted({f"       skipped: {reason}" for _, reason in skips})
    return Outcome(passed, failed, skipped, printed[-20000:] if failed else "\n".join(report),
                   skips)


def parse_vitest(results, printed, status):
    outcome = Outcome()
    if results:
        for suite in tree.fromstring(results).iter("testsuite"):
            failed = int(suite.get("failures")) + int(suite.get("errors"))
            skips = junit_skips(suite)
            outcome.failed += failed
            outcome.skipped += len(skips)
            outcome.skips += skips
            outcome.passed += int(suite.get("tests")) - failed - len(skips)
    if status != 0:
        outcome.failed = max(1, outcome.failed)
        outcome.report = f"FAILED: vitest ended with status {status}\n{printed[-8000:]}"
    return outcome


def parse_simulation(_, printed, status):
    """Counts each run as a test. The printed text contains the reports of the failed ones."""
    sums = re.search(r"^(\d+) passed, (\d+) failed\s*\Z", printed, flags=re.M)
    if not sums:
        return Outcome(0, 1, 0, f"FAILED: the simulation ended with {status}\n{printed[-8000:]}")
    passed, failed = map(int, sums.groups())
    if status != 0 and failed == 0:
        failed = 1
    return Outcome(passed, failed, 0, printed[-60000:] if failed else "")


def parse_planted_bug(first_seed, results, printed, status):
    """Also reports the seed that has caught the bug, unless it was the first one."""
    outcome = parse_simulation(results, printed, status)
    tried = re.search(r"\| (\d+) \| \d+ \|$", printed, flags=re.M)
    if not outcome.failed and tried and int(tried[1]) > 1:
        outcome.report = (f"       caught by seed {first_seed + int(tried[1]) - 1}: "
                          "note it in tests/simulation/planted_bugs.txt")
    return outcome
