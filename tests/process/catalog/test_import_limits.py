"""The worst workbook costs only its own import."""

import os
import pathlib
import resource
import shutil
import signal
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

from harness.imports import MAIN, OFFICE, RELATION, listings, preview, run_import, workbook
from harness.node import binary
from harness.story import Market
from harness.waiting import TIMEOUT_FACTOR, wait_until

ROWS = [["title", "category", "condition", "price"], ["Lamp", "home", "good", 5]]
HONEST = workbook({"A": ROWS})
SECRET = "0123456789abcdef" * 4


def long_target():
    """The library copies the target for each sheet: 1.8 GB."""
    sheets = "".join(f'<sheet name="{at}" sheetId="{at}" r:id="r0"/>' for at in range(30_000))
    return workbook({"A": ROWS}, parts={
        "xl/workbook.xml":
            f'<workbook {MAIN} xmlns:r="{RELATION}"><sheets>{sheets}</sheets></workbook>',
        "xl/_rels/workbook.xml.rels":
            f'<Relationships xmlns="{OFFICE}/package/2006/relationships"><Relationship Id="r0" '
            f'Type="{RELATION}/worksheet" Target="worksheets/{"x" * 60_000}"/></Relationships>'})


def long_format(code="0" * 60_000):
    """The library scans the format for each of 200,000 styles."""
    styles = '<xf numFmtId="164"/>' * 200_000
    return workbook({"A": ROWS}, parts={
        "xl/styles.xml":
            f'<styleSheet {MAIN}><numFmts><numFmt numFmtId="164" formatCode="{code}"/></numFmts>'
            f"<cellXfs>{styles}</cellXfs></styleSheet>"})


def disguised_format():
    """The quick check for long formats takes the "<" for the next tag."""
    return long_format("<" + "0" * 1_000_000)


@pytest.fixture
def small_node(start_node):
    node = start_node({"backup.secret": SECRET})
    if not os.environ.get("RESALEHUB_SANITIZE"):  # sanitizers map terabytes
        resource.prlimit(node.pid, resource.RLIMIT_DATA, (1 << 30, 1 << 30))
    return node


def readers_of(node):
    found = []
    for status in pathlib.Path("/proc").glob("[0-9]*/status"):
        with suppress(OSError):  # the process has ended
            if (f"\nPPid:\t{node.pid}\n" in status.read_text()
                    and b"read-workbook" in (status.parent / "cmdline").read_bytes()):
                found.append(int(status.parent.name))
    return found


def stop_reader(node):
    """Makes the file that is being read as slow as the test needs. Returns the reader's id."""
    [reader] = wait_until(lambda: readers_of(node), "a child process reads the workbook")
    wait_until(lambda: 0 < resource.prlimit(reader, resource.RLIMIT_CPU)[0] <= 10 * TIMEOUT_FACTOR,
               "the reader has limited its processor time")
    os.kill(reader, signal.SIGSTOP)
    return reader


@pytest.mark.parametrize("file, cause", [(long_target, "MiB of memory"),
                                         (long_format, "long number format")])
def test_a_costly_workbook_is_refused_with_the_cause(small_node, file, cause):
    seller, body = Market(small_node.http).seller(), file()
    started = time.monotonic()
    refusal = preview(seller, body).expect_problem(422, "limit_exceeded")
    assert time.monotonic() - started < 5 * TIMEOUT_FACTOR
    assert cause in refusal["detail"]
    assert readers_of(small_node) == []
    assert preview(seller, HONEST).expect(200)["counts"]["draft"] == 1


def test_another_seller_imports_while_a_slow_file_uses_up_its_time(small_node):
    market = Market(small_node.http)
    seller = market.seller()
    # Accounts that share the end of their slot take turns.
    slow = next(one for one in iter(market.seller, None) if one.id[6] != seller.id[6])
    with ThreadPoolExecutor(1) as threads:
        refused = threads.submit(preview, slow, disguised_format())
        reader = stop_reader(small_node)
        run_import(seller, HONEST)
        assert len(listings(seller)) == 1 and not refused.done()
        resource.prlimit(reader, resource.RLIMIT_CPU, (1, 10))  # shortens the test
        os.kill(reader, signal.SIGCONT)
        assert "processor time" in refused.result().expect_problem(422, "limit_exceeded")["detail"]


def test_a_reader_has_nothing_of_its_node_and_ends_with_it(small_node):
    def has_ended():
        with suppress(OSError):
            return "State:\tZ" in (process / "status").read_text()
        return True

    with ThreadPoolExecutor(1) as threads:
        threads.submit(preview, Market(small_node.http).seller(), disguised_format())
        try:
            process = pathlib.Path(f"/proc/{stop_reader(small_node)}")
            assert SECRET.encode() not in (process / "environ").read_bytes()
            assert sorted(one.name for one in (process / "fd").iterdir()) == ["0", "1", "2"]
        finally:
            small_node.kill()
    wait_until(has_ended, "the reader ends")


def test_a_node_reads_workbooks_after_its_program_was_replaced(start_node, tmp_path):
    program = pathlib.Path(shutil.copy(binary(), tmp_path))
    seller = Market(start_node(program=str(program)).http).seller()
    program.unlink()
    program.write_text("another version")
    assert preview(seller, HONEST).expect(200)["counts"]["draft"] == 1


def test_a_workbook_near_all_limits_is_read(small_node):
    """5,000 rows of 100 cells, with 60,000 shared texts and 10 MB in them."""
    texts = "".join(f"<si><t>{at} {'Oak, oiled. ' * 14}</t></si>" for at in range(60_000))
    rest = "<c><v>1.5</v></c>" * 96
    cells = "".join(f'<c t="inlineStr"><is><t>{one}</t></is></c>' for one in ROWS[1][1:3])
    header = "".join(f'<c t="inlineStr"><is><t>{one}</t></is></c>' for one in ROWS[0])
    rows = "".join(f'<row><c t="s"><v>{at}</v></c>{cells}<c><v>5</v></c>{rest}</row>'
                   for at in range(5_000))
    file = workbook({"A": f"<row>{header}</row>{rows}"},
                    parts={"xl/sharedStrings.xml": f"<sst {MAIN}>{texts}</sst>"})
    shown = preview(Market(small_node.http).seller(), file).expect(200)
    assert sum(shown["counts"].values()) == 5_000
