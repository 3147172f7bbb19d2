"""The events of the year, and the plan that a seed makes of them. Each event runs while people buy.
"""

import random
import time
from dataclasses import dataclass

from .records import Restore

FAULT_S = 12  # how long a disk hangs or a link is cut
WARNING_S = 3  # how long people buy before a blow


def grow_to_three(year):
    year.fleet.grow_to(3)


def grow_to_five(year):
    year.fleet.grow_to(5)


def upgrade(year):
    year.fleet.upgrade(year.program)


def open_the_format_gate(year):
    year.fleet.ctl("format", "--open")
    year.records.gate_opened_at = year.clock.now()


def hang_a_disk(year):
    disk = year.random.choice(year.fleet.running()).disk
    disk.hang()
    time.sleep(FAULT_S)
    disk.disarm()


def cut_a_link(year):
    with year.fleet.network.cut(*year.random.sample(year.fleet.running(), 2)):
        time.sleep(FAULT_S)


def serve_a_crowd(_year):
    time.sleep(FAULT_S)


def lose_power_for_a_week(year):
    """One machine returns three days after the others."""
    time.sleep(WARNING_S)
    year.fleet.cut_power()
    year.wait_for_buyers()
    year.pass_days(7)
    late = year.random.choice(year.fleet.machines)
    year.fleet.start(*(one for one in year.fleet.machines if one is not late))
    year.pass_days(3)
    year.trade()
    year.fleet.start(late)


def restore_an_old_backup(year):
    """All disks are lost, and so are the backups of the last weeks. The operator follows the
    manual, and refunds each charge whose order is lost."""
    fleet, count = year.fleet, len(year.fleet.machines)
    time.sleep(WARNING_S)
    fleet.cut_power()
    year.wait_for_buyers()
    year.pass_days(2)
    restore = Restore(fleet.restore(year.random.randint(10, 40)).timestamp(), year.clock.now())
    year.records.restores.append(restore)
    fleet.ctl("restore", "--confirm")
    year.office.refund_lost_orders()
    fleet.grow_to(count)


@dataclass
class Event:
    day: int
    title: str
    run: object
    has_crowd: bool = False


def make_plan(seed, upgrades):
    """The market grows to three nodes, and is upgraded. The seed orders the other events, and
    chooses one trouble that comes in a second crowd."""
    chance = random.Random(seed)
    troubles = [("a hanging disk", hang_a_disk), ("a cut link", cut_a_link),
                ("a week without power", lose_power_for_a_week),
                ("a restore", restore_an_old_backup)]
    later = [*troubles, ("a crowd", serve_a_crowd), ("five nodes", grow_to_five),
             ("the format gate", open_the_format_gate)]
    chance.shuffle(later)
    crowded = chance.choice(troubles)[1]
    events = [Event(30 + 35 * place + chance.randrange(15),
                    title + " in a crowd" * (run is crowded), run,
                    has_crowd=run in (crowded, serve_a_crowd))
              for place, (title, run) in enumerate(
                  [("three nodes", grow_to_three), ("the upgrade", upgrade), *later])]
    return [one for one in events if upgrades or one.run not in (upgrade, open_the_format_gate)]
