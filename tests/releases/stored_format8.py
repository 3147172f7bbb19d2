"""Adds the kinds of data of format 8 to the market of stored_market.py. The compatibility test
finishes their open work with tests/process/releases/format8_work.py."""

import base64
import re
from typing import Any

from harness import advertising, auctions, books, codes, invoices, parcels, payouts, pictures
from harness.fake_stripe import FakeStripe
from harness.market import change_market
from harness.sellers import declare
from harness.story import CARD, DECLINED_CARD, Person, euros
from harness.waiting import wait_until
from stored_market import LAST_DAY, StoredMarket, post, scan, small_photo

Json = dict[str, Any]

ANNOUNCED_DAY = "2026-04-15T00:00:00Z"
SHORT_AUCTION_S = 900  # such an auction ends when the recorder moves the clock
EXTRA_PRICE = euros(190)
SAFEGUARDS = {"staff_second_factor": False, "forms_per_hour": 10_000, "credit": 7000}


def session_of(person: Person) -> Json:
    return {"email": person.email, "session": person.session}


class StoredFormat8:
    """The node's option `stripe.url` must lead to `stripe`. `open_work` has what a test needs to
    continue, and `paths` adds to `StoredMarket.paths`."""

    def __init__(self, stored: StoredMarket, stripe: FakeStripe) -> None:
        self.stored, self.node, self.market = stored, stored.node, stored.market
        self.seller, self.buyer, self.staff = stored.seller, stored.buyer, stored.staff
        self.open_work: Json = {}
        self.paths = {
            "/v1/admin/vat-records.csv": [f"/v1/admin/vat-records.csv?year={LAST_DAY[:4]}"],
            "/v1/quote": [f"/v1/quote?listing_id={stored.parcel['id']}"]}
        self.add_staff_access()
        self.add_connection(stripe)
        self.add_auctions()
        self.add_extras()
        self.add_order_changes()
        self.add_vat_record()
        self.add_trouble()
        self.add_safeguards()
        self.add_corrections()
        self.add_announcements()
        self.add_membership()
        advertising.advertise(self.seller, self.seller.sell(title="Advertised bicycle"))

    def add_staff_access(self) -> None:
        key, recovery_codes = codes.add_app(self.staff, self.node.clock.now())
        post(self.staff.api, "/v1/auth/second-factor/code", code=recovery_codes[0])
        email = "support@example.org"
        url = post(self.staff.api, "/v1/admin/staff-invitations", email=email,
                   role="support")["url"]
        self.open_work |= {"app_key": key, "used_recovery_code": recovery_codes[0],
                           "recovery_code": recovery_codes[1],
                           "staff_invitation": {"email": email, "token": url.partition("#")[2]}}

    def add_connection(self, stripe: FakeStripe) -> None:
        """A market in the sandbox stores Stripe's keys without using them, so tests need no
        imitation of Stripe. Any other service would replace its sandbox."""
        outcome = self.staff.api.put("/v1/admin/market/connections/stripe", {
            "publishable_key": stripe.publishable_key, "secret_key": stripe.key}).expect(200)
        assert outcome["check"]["passed"], outcome
        # The API shows this key only when a bucket for backups is connected.
        [key] = re.findall(rb"[0-9a-f]{64}", (self.node.data / "keys" / "connections").read_bytes())
        self.open_work["credentials_key"] = key.decode()

    def add_auctions(self) -> None:
        change_market(self.node, auctions={"shortest_s": SHORT_AUCTION_S, "reminder_s": 300})
        running = auctions.start_auction(self.seller, duration_s=3 * auctions.DAY_S)
        won = auctions.start_auction(self.seller, duration_s=SHORT_AUCTION_S)
        unsold = auctions.start_auction(self.seller, duration_s=SHORT_AUCTION_S,
                                        reserve=euros(8000), buy_now_price=euros(9000))
        for listing in running, won, unsold:
            auctions.bid(self.stored.other, listing, 2000)
            auctions.bid(self.buyer, listing, 5000)
        self.open_work["auctions"] = {"running": running["id"], "won": won["id"],
                                      "unsold": unsold["id"]}

    def buy_extra(self, kind: str, status: str = "granted", card: str = CARD, **more: str) -> str:
        extra = post(self.seller.api, "/v1/extras", kind=kind, payment_method=card,
                     expected_price=EXTRA_PRICE, starts_at_once=True, **more)["id"]
        payouts.wait_for(lambda: self.seller.api.get(f"/v1/extras/{extra}").json["status"], status)
        return extra

    def add_extras(self) -> None:
        """Only books have prices, so other listings stay free. Only one listing is featured,
        because a search draws among several by chance."""
        prices = dict.fromkeys(("bump", "featured", "pass"), EXTRA_PRICE)
        change_market(self.node, extras={
            "on": True, "prices": [prices | {"category": "books", "free_listings": 1}]})
        atlas = self.seller.sell(title="Cycling atlas", category="books")["id"]
        self.buy_extra("featured", "failed", DECLINED_CARD, listing_id=atlas)
        refunded = self.buy_extra("pass", category="books")
        post(self.staff.api, f"/v1/admin/extras/{refunded}/refund")
        books.verify(self.node.admin)
        self.buy_extra("featured", listing_id=atlas)
        self.buy_extra("bump", listing_id=atlas)
        self.open_work["pass"] = self.buy_extra("pass", category="books")
        self.paths["/v1/extras/offers"] = [f"/v1/extras/offers?listing_id={atlas}"]

    def labelled_parcel(self) -> parcels.Parcel:
        parcel = parcels.Parcel(self.seller, self.buyer).request_label()
        parcel.wait_for("ready")
        return parcel

    def add_order_changes(self) -> None:
        unwanted, moved = self.labelled_parcel(), self.labelled_parcel()
        post(self.buyer.api, f"{unwanted.path}/request-cancellation", reason="mistake")
        post(self.buyer.api, f"{moved.path}/change-address",
             **parcels.RECIPIENT | {"line1": "Ringstrasse 7"})
        refused = parcels.Parcel(self.seller, self.buyer,
                                 parcels.RECIPIENT | {"postal_code": "00000"}).request_label()
        refused.wait_for("failed")
        self.open_work["orders"] = {"cancellation_requested": unwanted.order_id,
                                    "address_changed": moved.order_id,
                                    "address_refused": refused.order_id}

    def add_vat_record(self) -> None:
        self.stored.change_duties(vat_records={"on": True})
        abroad = self.market.seller("Margaux")
        invoices.declare(abroad).expect(200)
        self.staff.api.put(f"/v1/admin/users/{abroad.id}/vat-confirmation",
                           {"declaration": 1, "is_valid": True}).expect(200)
        payouts.deliver(abroad, self.buyer)

    def add_trouble(self) -> None:
        """The payout stays failed, so the trouble does not end during a test."""
        unpaid = self.market.seller("Uwe")
        declare(unpaid)
        codes.confirm(unpaid, "verify_email")
        payouts.onboard(unpaid, "refuses")
        payouts.earn(unpaid, self.buyer)
        payouts.pay_out(unpaid, "failed")
        wait_until(lambda: self.staff.api.get("/v1/admin/market/troubles").expect(200)["data"],
                   "the owner is warned")

    def add_safeguards(self) -> None:
        """Turns the safeguards off again, because with them a restore ends the recorded sessions.
        Checkouts and orders keep the safeguards of their start."""
        listing, newcomer = self.stored.listing, self.market.person("Nina")
        change_market(self.node, safeguards=SAFEGUARDS | {"on": True})
        leased = newcomer.reserve(newcomer.check_out(listing, 2))
        # The provider's fee for a cancelled order and a return label use credit.
        post(self.buyer.api, f"/v1/orders/{self.buyer.buy(listing)['order_ids'][0]}/cancel")
        returned = self.labelled_parcel()
        scan(returned, "accepted", "delivered")
        returned.wait_for_order("delivered")
        returned.request_return_label().wait_for("ready")
        newcomer.send_message(newcomer.open_room(listing), "Pay at https://pay-here.com/bicycle")
        books.verify(self.node.admin)
        change_market(self.node, safeguards=SAFEGUARDS | {"on": False})
        self.open_work |= {"newcomer": session_of(newcomer), "leased_checkout": leased["id"]}
        self.open_work["orders"]["return_on_credit"] = returned.order_id

    def add_corrections(self) -> None:
        listing = self.seller.sell(title="BELL!!!", category="music")
        self.staff.api.patch(f"/v1/admin/listings/{listing['id']}", {"title": "Bell"}).expect(204)
        self.staff.api.post("/v1/admin/listing-moves", {"from": "music", "to": "bikes"}).expect(200)

    def add_announcements(self) -> None:
        change_market(self.node, next_fees={"starts_at": ANNOUNCED_DAY,
                                            "fees": [{"percent_bp": 1250}]})
        post(self.staff.api, "/v1/admin/legal", page="terms", text={"en": "Be **very** fair."},
             markdown=True, requires_consent=False, starts_at=ANNOUNCED_DAY)
        self.open_work["announced_day"] = ANNOUNCED_DAY

    def add_membership(self) -> None:
        """Everybody may still look and join, and the earlier people keep all rights."""
        staff, invitations = self.staff.api, "/v1/admin/member-invitations"
        removed = self.market.person("Rolf")
        auctions.bid(removed, {"id": self.open_work["auctions"]["running"]}, 3000)
        change_market(self.node, membership={
            "on": True, "buy": "invited", "list": "approved", "mail_domains": ["example.edu"],
            "members_before": removed.me()["created_at"]})
        post(staff, f"/v1/admin/members/{removed.id}/remove")
        revoked, valid = (post(staff, invitations, label=label, uses_max=2, days=30)
                          for label in ("Flyer", "Cycling club"))
        staff.delete(f"{invitations}/{revoked['id']}").expect(204)
        applicant, token = self.market.person("Ida"), valid["url"].partition("#")[2]
        post(applicant.api, "/v1/member-invitations/accept", invitation=token)
        post(applicant.api, "/v1/membership/request", note="I repair old racers.")
        self.open_work |= {"applicant": session_of(applicant), "member_invitation": token}

    def add_signed_tokens(self) -> None:
        """Starts an upload and takes an ad's token. An upload address lasts ten minutes at most,
        so call this shortly before the node stops."""
        file = small_photo(5)
        hits = self.buyer.api.get("/v1/search?sponsored=true").expect(200)["hits"]
        [ad_token] = [one["ad_token"] for one in hits if one["ad_token"]]
        self.open_work |= {"upload": pictures.start_upload(self.seller, file),
                           "upload_file": base64.b64encode(file).decode(), "ad_token": ad_token}
