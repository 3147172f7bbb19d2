"""The course of the year: days of trade, the events, and the months in which all deals end."""

import concurrent.futures
import contextlib
import datetime
import functools
import pathlib
import random
import statistics
import tempfile
import threading
import time
from dataclasses import dataclass

from harness.shims import ShiftedClock

from .balancer import Balancer, MarketIsDown
from .deals import Deals
from .fleet import Fleet
from .office import Office
from .providers import Providers
from .records import Records
from .shop import Shop
from .troubles import make_plan

DAY_S = 86_400
TRADING_DAYS, ENDING_DAYS = 365, 120
STEP_DAYS, ENDING_STEP_DAYS = 3, 6
VISITS = 4  # on an ordinary day of trade
SHOPPERS, SHOPPER_PAUSE_S = 2, 0.7  # during an event
CROWD_PURCHASES, CROWD_STOCK = 18, 150  # of each buyer; of each of three listings


@dataclass
class Sample:
    day: float
    nodes: int
    is_upgraded: bool
    purchases: int
    refusals: int
    median_s: float
    slowest_s: float
    funds: int


class Year(contextlib.ExitStack):
    def __init__(self, seed, first_program, program, folder):
        """Without `program`, the market stays on `first_program`."""
        super().__init__()
        self.program, self.random = program, random.Random(seed)
        self.plan, self.samples = make_plan(seed, bool(program)), []
        # Certificates are made at the machine's real time, so the year must lie after that.
        next_year = datetime.date.today().year + 1
        self.start = datetime.datetime(next_year, 1, 1, 10, tzinfo=datetime.UTC)
        self.clock = self.enter_context(ShiftedClock(self.start))
        self.balancer, self.records = Balancer(), Records()
        scratch = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory("-resalehub-year")))
        self.providers = self.enter_context(Providers(self.balancer, self.clock, scratch))
        options = self.providers.node_options() | {"backup.location": scratch / "backups"}
        self.fleet = self.enter_context(
            Fleet(first_program, options, self.clock, self.balancer, folder))
        self.shop = Shop(self.balancer, self.providers, self.clock, self.records, seed)
        self.deals = Deals(self.fleet, self.providers.stripe, self.clock, self.records)
        self.office = Office(self.fleet, self.clock, self.records)
        self.pool = concurrent.futures.ThreadPoolExecutor(4)
        self.buying, self.buyers_leave = [], threading.Event()

    @property
    def day(self):
        return (self.clock.now() - self.start.timestamp()) / DAY_S

    def run(self):
        self.fleet.found()
        self.office.open_market(self.shop.new_person())
        self.shop.sign_up()
        self.deals.people = {one.id: one for one in self.shop.buyers}
        coming = list(self.plan)
        while self.day < TRADING_DAYS:
            self.trade()
            if coming and coming[0].day <= self.day:
                self.undergo(coming.pop(0))
            self.pass_days(STEP_DAYS)
        assert not coming, coming
        print(f"day {self.day:3.0f}: nobody buys any more, and the open deals end", flush=True)
        while self.day < TRADING_DAYS + ENDING_DAYS:
            self.follow_up()
            self.pass_days(ENDING_STEP_DAYS)

    def in_parallel(self, function, values):
        list(self.pool.map(function, values))

    def follow_up(self):
        self.in_parallel(lambda one: self.deals.follow_up(one, "buyer"), self.shop.buyers)
        self.in_parallel(lambda one: self.deals.follow_up(one, "seller"), self.shop.sellers)
        self.deals.let_the_banks_decide()
        self.office.do_daily_work()

    def trade(self):
        self.follow_up()
        self.in_parallel(self.shop.pay_for_wins, self.shop.take_bidders())
        self.shop.do_a_chore()
        self.in_parallel(lambda _: self.shop.visit(), range(VISITS))
        self.deals.let_the_banks_decide()

    def pass_days(self, days):
        self.fleet.check_processes()
        self.providers.stripe.wait_until_quiet()
        self.take_sample()
        self.clock.advance(days * DAY_S)
        self.providers.catch_up()

    def take_sample(self):
        waits_s, self.balancer.waits_s = self.balancer.waits_s or [0], []
        running = self.fleet.running()
        self.samples.append(Sample(
            self.day, len(running), self.fleet.program == self.program,
            sum(one.total is not None for one in self.records.purchases), self.balancer.refusals,
            statistics.median(waits_s), max(waits_s), self.providers.stripe.funds()))

    # -- events ------------------------------------------------------------------------------------

    def undergo(self, event):
        event.day = self.day
        print(f"day {event.day:3.0f}: {event.title}", flush=True)
        steps = [(self.shop.visit, SHOPPER_PAUSE_S)] * SHOPPERS
        if event.has_crowd:
            on_sale = []
            while len(on_sale) < 3:
                listing = self.shop.sell_to_a_crowd(CROWD_STOCK)
                if listing and listing["status"] == "published":
                    on_sale.append(listing)
            steps += [(functools.partial(self.shop.buy_at_once, one, random.choice(on_sale)), None)
                      for one in self.shop.buyers * CROWD_PURCHASES]
        with concurrent.futures.ThreadPoolExecutor(len(steps)) as pool:
            self.buyers_leave.clear()
            self.buying = [pool.submit(self.keep_buying, *one) for one in steps]
            try:
                event.run(self)
                self.wait_for_buyers()
            except BaseException:
                self.buyers_leave.set()
                self.balancer.addresses = []  # ends the buyers' retries
                raise

    def keep_buying(self, step, pause_s):
        """Without a pause, the buyer comes once, in the first seconds."""
        with contextlib.suppress(MarketIsDown):
            if pause_s is None:
                time.sleep(random.uniform(1, 3))
                step()
            while pause_s and not self.buyers_leave.wait(pause_s):
                step()

    def wait_for_buyers(self):
        self.buyers_leave.set()
        for one in self.buying:
            one.result()
