"""Draws the year: its events, purchases, waiting times and money."""

import datetime
import itertools

GREEN, RED, GREY = "#1f6f5c", "#b3261e", "#5f6368"
VERSIONS = (False, GREY, "previous version"), (True, GREEN, "this version")


def draw(year, caption, path):
    import matplotlib  # here, because it takes a second to load
    from matplotlib.figure import Figure

    matplotlib.rcParams.update({"svg.hashsalt": "soak", "svg.fonttype": "none", "font.size": 9})
    image = Figure(figsize=(10, 7.5), layout="constrained")
    nodes, sales, waits, money = rows = image.subplots(4, sharex=True)
    samples = year.samples
    days = [one.day for one in samples]

    def since_last(name):
        counts = [0, *(getattr(one, name) for one in samples)]
        return [after - before for before, after in itertools.pairwise(counts)]

    for is_upgraded, colour, name in VERSIONS:
        nodes.fill_between(days, [one.nodes * (one.is_upgraded == is_upgraded) for one in samples],
                           step="post", color=colour, alpha=0.35, linewidth=0, label=name)
    nodes.set(ylim=(0, 10), yticks=[1, 3, 5])
    sales.bar(days, since_last("purchases"), 2.4, color=GREEN, label="acknowledged purchases")
    sales.plot(days, [one or None for one in since_last("refusals")], "x", color=RED,
               label="refusals with 503 overloaded")
    sales.set(yscale="log", ylim=(0.8, None))
    for name, colour in ("slowest", RED), ("median", GREEN):
        waits.plot(days, [getattr(one, f"{name}_s") or None for one in samples], color=colour,
                   linewidth=1, label=name)
    waits.set(yscale="log")
    for axes in sales, waits:
        axes.yaxis.set_major_formatter("{x:g}")
    money.plot(days, [one.funds / 100 for one in samples], color=GREEN, linewidth=1,
               label="balance at Stripe")
    closings = [(datetime.datetime.fromisoformat(one["closed_at"]) - year.start).days
                for one in year.office.closed_months()]
    money.plot(closings, [0] * len(closings), "^", color=GREY, label="a month is closed")
    for restore in year.records.restores:
        span = [(one - year.start.timestamp()) / 86_400 for one in (restore.backup_at, restore.at)]
        nodes.axvspan(*span, ymax=0.5, color=RED, alpha=0.25, linewidth=0, label="lost data")

    titles = "Running nodes", "Purchases", "Seconds until a final response, with retries", "Euros"
    for axes, title in zip(rows, titles, strict=True):
        axes.set_title(title, loc="left", fontsize=9)
        axes.legend(loc="upper right", frameon=False)
        axes.spines[["top", "right"]].set_visible(False)
        for event in year.plan:
            axes.axvline(event.day, color=GREY, linewidth=0.4, zorder=0)
    for number, event in enumerate(year.plan):
        nodes.text(event.day + 1.5, 9 - 1.5 * (number % 3), event.title, fontsize=8)
    firsts = [year.start.replace(month=one) for one in range(1, 13)]
    money.set_xticks([(one - year.start).days for one in firsts], [f"{one:%b}" for one in firsts])
    sales.text(370, 1.2, "nobody buys, and the deals end", fontsize=8)
    money.set_xlim(0, days[-1])
    image.supxlabel(caption, fontsize=9)
    image.savefig(path, metadata={"Date": None})
