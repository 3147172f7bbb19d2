"""The program names the version and the commit from which it was built."""

import json
import re

from harness import releases
from harness.operating import metric, run_with_options


def test_the_log_the_metrics_and_doctor_name_the_same_commit(start_node):
    version = re.fullmatch(r"(\d+\.\d+\.\d+)\n", releases.output_of("--version"))[1]
    node = start_node({"cluster.partitions": 1})
    # The log is written in the background, so a line for the operator may precede it.
    first = json.loads(next(one for one in node.log_text().splitlines() if one.startswith("{")))
    assert (first["event"], first["version"]) == ("starting", version)
    commit = first["commit"]
    if (releases.ROOT / ".git").exists():
        assert re.fullmatch("[0-9a-f]{8,}", commit)
    else:
        assert commit == "unknown"
    assert metric(node, f'resalehub_build_info{{commit="{commit}"}}') == 1
    assert node.stop() == 0
    assert f"version {version}, commit {commit}\n" in run_with_options(node, "doctor")[1]
