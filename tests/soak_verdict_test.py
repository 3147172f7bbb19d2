"""The verdict of the soak tells a leak from a full cache, and from history."""

import pytest

from soak.verdict import Series, judge


@pytest.mark.parametrize("value_at, is_history, passes", [
    (lambda time: min(time, 40), False, True),
    (lambda time: time % 5, False, True),
    (lambda time: 100 + time, False, False),
    (lambda time: 100 + time, True, True),
    (lambda time: time * time, True, False),
], ids=["cache", "sawtooth", "leak", "history", "quadratic history"])
def test_verdict(value_at, is_history, passes):
    samples = [{"time": time, "purchases": time, "used": value_at(time)} for time in range(100)]
    assert judge(Series("used", "Used", is_history=is_history), samples)[0] == passes
