"""Judges and plots the measurements of a soak. A sample is a dictionary with the key "time" and one
key for each series."""

import statistics
from dataclasses import dataclass

MIB = 1 << 20


@dataclass
class Series:
    key: str
    title: str
    unit: int = 1
    growth_max: float = 0.1  # as a share of the earlier mean
    noise: float = 0  # growth in units that is allowed in addition
    is_history: bool = False  # it grows with the purchases, and must not grow faster


def last_quarters(samples):
    """Leaves out the first half, in which caches fill and the first deadlines pass."""
    quarter = len(samples) // 4
    assert quarter >= 2, "the soak is too short for a verdict"
    return samples[-2 * quarter:-quarter], samples[-quarter:]


def judge(series, samples):
    """Returns whether the series has passed, and its figures as a text."""
    def value(one):
        return one[series.key] / (one["purchases"] * 1024 if series.is_history else series.unit)

    before, after = (statistics.fmean(map(value, part)) for part in last_quarters(samples))
    passed = after <= before * (1 + series.growth_max) + series.noise
    figures = f"{before:,.1f}, then {after:,.1f}"
    if series.is_history:
        return passed, f"{'history' if passed else 'ACCELERATES'}: {figures} KiB per purchase"
    return passed, f"{'flat' if passed else 'GROWS'}: {figures}"


def plot(all_series, samples, caption, path):
    import matplotlib  # here, because it takes a second to load
    from matplotlib.figure import Figure

    matplotlib.rcParams.update({"svg.hashsalt": "soak", "svg.fonttype": "none", "font.size": 9})
    rows = (len(all_series) + 1) // 2
    image = Figure(figsize=(9, 0.3 + 1.8 * rows), layout="constrained")
    for number, series in enumerate(all_series, 1):
        passed, figures = judge(series, samples)
        values = [one[series.key] / series.unit for one in samples]
        axes = image.add_subplot(rows, 2, number)
        axes.axvspan(0, last_quarters(samples)[0][0]["time"], color="#f1f3f4")
        axes.plot([one["time"] for one in samples], values, linewidth=1,
                  color="#1f6f5c" if passed else "#b3261e")
        axes.set_title(f"{series.title}\n{figures}", loc="left", fontsize=9)
        axes.set(xlim=(0, samples[-1]["time"]), ylim=(0, 1.15 * max(values) or 1))
        axes.spines[["top", "right"]].set_visible(False)
    image.supxlabel(caption, fontsize=9)
    image.savefig(path, metadata={"Date": None})
