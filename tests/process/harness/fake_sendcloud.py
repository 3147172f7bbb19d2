"""An imitation of the parts of Sendcloud that the marketplace uses. It has state: shipments with
their unique references, statuses, signed webhooks, and failures that a test chooses. It follows
Sendcloud's documents, and has never been compared with Sendcloud itself. Where they leave a rule to
the carrier, such as the need for a house number, it takes the strict choice."""

import base64
import dataclasses
import datetime
import hmac
import http.client
import http.server
import json
import re
import threading
import time
import urllib.parse
import uuid

PUBLIC_KEY, SECRET = "public-example", "secret-example"
PDF = b"%PDF-1.4\n%\xe2\xe3\xcf\xd3\x00\n"
PAGE_SIZE_MAX = 2  # so that the driver follows pages
CARRIERS = {"dhl_de": "DHL", "dpd": "DPD", "sendcloud": "Sendcloud"}
COUNTRIES = {"DE", "FR", "ES", "AT", "NL"}  # that have a service
LENGTHS = {"name": 50, "address_line_1": 60, "address_line_2": 60, "house_number": 8, "city": 30,
           "phone_number": 20, "email": 64}
CONTACTS = {"to_email": "email", "to_telephone": "phone_number"}
# The code and the detail of the event that a status adds to a parcel's history.
EVENTS = {"PICKED_UP_BY_DRIVER": ("accepted", "none"), "TO_SORTING": ("in_transit", "none"),
          "SORTED": ("sorted", "none"), "DRIVER_ON_ROUTE": ("in_delivery", "none"),
          "AWAITING_CUSTOMER_PICKUP": ("pup", "none"), "DELIVERED": ("delivered", "none"),
          "COLLECTED_BY_CUSTOMER": ("delivered", "none"), "DELIVERY_FAILED": ("attempted", "none"),
          "REFUSED_BY_RECIPIENT": ("in_delivery", "refused"),
          "RETURNED_TO_SENDER": ("in_transit", "returned_sender")}


@dataclasses.dataclass
class Request:
    method: str
    target: str
    headers: dict
    body: bytes

    def __post_init__(self):
        self.path, _, query = self.target.partition("?")
        self.query = dict(urllib.parse.parse_qsl(query))
        self.json = json.loads(self.body) if self.body else None
        self.at = time.monotonic()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        response = self.server.respond(Request(self.command, self.path, self.headers, body))
        if response is None:
            self.close_connection = True
            self.connection.recv(1)  # until the node gives up
            return
        status, content, *fields = response
        is_pdf = isinstance(content, bytes)
        content = content if is_pdf else json.dumps(content).encode()
        head = [f"HTTP/1.1 {status} Status", f"Content-Length: {len(content)}",
                f"Content-Type: application/{'pdf' if is_pdf else 'json'}", *fields, "", ""]
        self.wfile.write("\r\n".join(head).encode() + content)

    do_GET = do_PATCH = do_POST


class Service(http.server.ThreadingHTTPServer):
    """A server on loopback in the place of Sendcloud. `respond` returns the status, the content and
    further header fields, or None to stay silent."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def handle_error(self, request, client_address):
        """Tests kill nodes in the middle of requests."""

    def node_options(self):
        return {"shipping.carrier": "sendcloud", "sendcloud.url": self.url,
                "sendcloud.points_url": self.url, "sendcloud.public_key": PUBLIC_KEY,
                "sendcloud.secret": SECRET, "sendcloud.writes_per_min": 100_000}


def error(status, code, detail, pointer=None):
    source = {"source": {"pointer": pointer}} if pointer else {}
    return status, {"errors": [{"status": str(status), "code": code, "detail": detail} | source]}


def faulty_field(address, required=()):
    """Returns the first field that is missing, too long or unknown."""
    missing = [one for one in ("house_number", *required) if not address.get(one)]
    too_long = [one for one, limit in LENGTHS.items() if len(address.get(one, "")) > limit]
    is_known = not address["postal_code"].startswith("9999")
    return next(iter(missing + too_long), None if is_known else "postal_code")


def option(code, price, currency="EUR", needs=(), **functionalities):
    carrier = code.split(":")[0]
    functionalities = {"tracked": True, "returns": False, "first_mile": "dropoff",
                       "last_mile": "home_delivery"} | functionalities
    return {"code": code, "carrier": {"code": carrier, "name": CARRIERS[carrier]},
            "contract": {"id": 60}, "functionalities": functionalities,
            "requirements": {
                "fields": needs, "export_documents": False,
                "is_service_point_required": functionalities["last_mile"] != "home_delivery"},
            "quotes": [{"price": {"total": {"value": price, "currency": currency}}}]}


# Each service that is cheaper than dhl_de:paket is unfit for a door without a phone number.
OPTIONS = [option("dpd:classic", "6.20"), option("dhl_de:paket", "5.491"),
           option("dpd:shop", "4.5", needs=["to_email"], last_mile="service_point"),
           option("dhl_de:filiale", "4.20", last_mile="service_point"),
           option("dhl_de:packstation", "4.10", last_mile="locker"),
           option("dpd:locker", "3", needs=["to_email", "to_telephone"], last_mile="locker"),
           option("dpd:collect", "2.00", first_mile="pickup"),
           option("dpd:predict", "2.00", needs=["to_telephone"]),
           option("dpd:qr", "2.00", labelless=True), option("dpd:uk", "2.00", "GBP"),
           option("dhl_de:brief", "1.80", tracked=False), option("dhl_de:own", "0"),
           option("dhl_de:retoure", "1.00", returns=True), option("sendcloud:letter", "0.01")]


def point(number, name, distance, **other):
    return {"id": number, "code": str(number), "is_active": True, "extra_data": {}, "name": name,
            "general_shop_type": "servicepoint", "street": "Torstraße", "house_number": "12",
            "postal_code": "10119", "city": "Berlin", "country": "DE", "carrier": "dpd",
            "latitude": "52.5", "longitude": "13.4", "email": "", "phone": "", "homepage": "",
            "formatted_opening_times": {str(day): ["09:00 - 12:00", "14:00 - 18:00"] * (day < 6)
                                        for day in range(7)},
            "open_tomorrow": True, "open_upcoming_week": True, "distance": distance} | other


POINTS = [point(2, "Box 7", 800, general_shop_type="locker"), point(1, "Späti", 120.5),
          point(3, "Closed", 10, open_upcoming_week=False), point(4, "Line\nbreak", 20)]
PACKSTATION = point(5, "Packstation 142", 900, general_shop_type="locker", carrier="dhl_de")
LAST_MILES = {"1": "service_point", "2": "locker", "5": "locker"}  # of the open points


def post_webhook(node, body, secret=SECRET):
    """Returns the status of the response."""
    content = json.dumps(body).encode()
    connection = http.client.HTTPConnection(node.http, timeout=30)
    try:
        connection.request("POST", "/v1/hooks/carrier/sendcloud", content, {
            "Sendcloud-Signature": hmac.new(secret.encode(), content, "sha256").hexdigest(),
            "Content-Type": "application/json"})
        return connection.getresponse().status
    finally:
        connection.close()


class FakeSendcloud(Service):
    def __init__(self, read_clock=time.time):
        self.read_clock = read_clock
        self.lock = threading.Lock()
        self.requests = []
        self.shipments = {}
        self.histories = {}  # the events of each tracking number
        # For the last part of a path: functions that handle the next requests. Each gets a
        # function that carries the request out, and returns the response.
        self.faults = {}
        self.queues_cancellations = False
        self.integration = {"id": 4242, "webhook_active": False, "webhook_url": None}
        super().__init__()

    def now(self):
        return datetime.datetime.fromtimestamp(self.read_clock(), datetime.UTC)

    # -- for tests ---------------------------------------------------------------------------------

    def bought_for(self, shipment_id):
        """Returns all shipments that Sendcloud charges or has charged for."""
        with self.lock:
            return [one for one in self.shipments.values()
                    if one["order_number"] == shipment_id and not one["errors"]]

    def set_status(self, shipment, code):
        """Returns the webhook, which the test delivers as it likes."""
        parcel = shipment["parcels"][0]
        now = self.now()
        parcel |= {"status": {"code": code, "message": code}, "updated_at": now.isoformat()}
        status, detail = EVENTS.get(code, ("announced", "none"))
        self.histories.setdefault(parcel["tracking_number"], []).append({
            "event_at": now.isoformat(), "event_type": "carrier" if code in EVENTS else "internal",
            "status_code": status, "sub_status_code": detail,
            "status_type": "success" if detail == "none" else "error"})
        return {"action": "parcel_status_changed", "timestamp": int(now.timestamp() * 1000),
                "parcel": {"id": parcel["id"], "order_number": shipment["order_number"],
                           "status": {"message": code}}}

    def failing_announcement(self, status, age_s=0):
        """Returns a fault: the carrier has answered Sendcloud with this status, so long ago."""
        def fail(run):
            response = run()
            made = response[1]["data"]
            self.set_status(made, "ANNOUNCEMENT_FAILED")
            made |= error(status, "parcel_announcement_error", "Service error.")[1]
            at = self.now() - datetime.timedelta(seconds=age_s)
            made["parcels"][0]["updated_at"] = at.isoformat()
            return response

        return fail

    # -- the API -----------------------------------------------------------------------------------

    def respond(self, request):
        self.requests.append(request)
        keys = base64.b64encode(f"{PUBLIC_KEY}:{SECRET}".encode()).decode()
        if request.headers.get("Authorization") != f"Basic {keys}":
            return error(401, "authentication_failed", "Invalid username/password.")
        faults = self.faults.get(request.path.split("/")[-1])
        return faults.pop(0)(lambda: self.route(request)) if faults else self.route(request)

    def route(self, request):
        routes = {"POST /(?:fetch-)?shipping-options": self.list_options,
                  "POST /addresses/validate": self.validate,
                  r"GET /parcels/tracking/(\w+)": self.track,
                  "GET /user/auth/metadata": lambda _: (
                      200, {"data": {"user_id": 7, "integration_id": self.integration["id"]}}),
                  f"GET /integrations/{self.integration['id']}": lambda _: (
                      200, {"data": self.integration}),
                  f"PATCH /integrations/{self.integration['id']}": self.change_integration,
                  "GET /service-points": self.list_points,
                  "POST /shipments/announce": self.announce,
                  "GET /shipments": self.list_shipments,
                  r"GET /shipments/([\w-]+)": lambda _, found: (200, {"data": found}),
                  r"POST /shipments/([\w-]+)/cancel": self.cancel,
                  r"GET /parcels/(\d+)/documents/label": lambda *_: (200, PDF)}
        with self.lock:
            objects = self.shipments | {str(one["parcels"][0][name]): one
                                        for one in self.shipments.values()
                                        for name in ("id", "tracking_number")}
            for pattern, handle in routes.items():
                match = re.fullmatch(pattern, f"{request.method} {request.path}")
                if match and all(name in objects for name in match.groups()):
                    return handle(request, *map(objects.get, match.groups()))
        return error(404, "not_found", "Not found")

    def change_integration(self, request):
        self.integration |= request.json
        return 200, {"data": self.integration}

    def list_points(self, request):
        country = request.query["country"]
        found = [one | {"country": country} for one in POINTS]
        return 200, found + [PACKSTATION] * (country == "DE")

    def list_options(self, request):
        wanted = request.json
        if wanted["to_country_code"] not in COUNTRIES:
            return 200, {"data": None}
        features = dict(wanted.get("functionalities", {}))
        if chosen := wanted.get("to_service_point"):
            if chosen["id"] not in LAST_MILES:
                return error(400, "invalid", "Service point not found.", "/to_service_point/id")
            features["last_mile"] = LAST_MILES[chosen["id"]]
        # The deprecated route always quotes. Spain has prices by zones.
        has_quotes = (wanted.get("calculate_quotes") or "fetch" in request.path) and (
            wanted["to_country_code"] != "ES" or "from_postal_code" in wanted)
        return 200, {"data": [
            one if has_quotes else one | {"quotes": []} for one in OPTIONS
            if features.items() <= one["functionalities"].items()
            and wanted.get("carrier_code") in (None, one["carrier"]["code"])]}

    def validate(self, request):
        if request.json.get("carrier_code") not in CARRIERS:
            return error(400, "required", "This field is required.", "/address/carrier_code")
        address = request.json["address"]
        field = faulty_field(address)
        reasons = {None: [], "address_line_1": ["ADDRESS_TOO_LONG"], "house_number": [
            f"HOUSE_NUMBER_TOO_{'LONG' if 'house_number' in address else 'SHORT'}"]}
        analysis = {"validation_result": {"is_valid": not field,
                                          "reasons": reasons.get(field, ["ADDRESS_NOT_VALID"])},
                    "invalid_attributes": [] if field in reasons else [field]}
        return 200, {"input_address_is_valid": not field, "results": [
            {"address": address, "recommended": not field, "analysis": analysis}]}

    def find(self, reference):
        return [one for one in self.shipments.values()
                if reference and one.get("external_reference_id") == reference]

    def list_shipments(self, request):
        query, found = request.query, list(reversed(self.shipments.values()))
        if "external_reference_id" in query:
            found = self.find(query["external_reference_id"])
        if "announced_after" in query:
            read = datetime.datetime.fromisoformat
            found = [one for one in found
                     if read(one["parcels"][0]["announced_at"]) > read(query["announced_after"])]
        size = min(int(query.get("page_size", 40)), PAGE_SIZE_MAX)
        start = int(base64.b64decode(query.get("cursor", "")).removeprefix(b"o=") or 0)
        links = []
        for relation, offset in ("prev", start - size), ("next", start + size):
            if 0 <= offset < len(found):
                cursor = base64.b64encode(b"o=%d" % offset)
                other = urllib.parse.urlencode(query | {"cursor": cursor})
                links.append(f'<{self.url}/shipments?{other}>; rel="{relation}"')
        fields = [f"Link: {', '.join(links)}"] if links else []
        return 200, {"data": found[start:start + size]}, *fields

    def announce(self, request):
        wanted = request.json
        code = wanted["ship_with"]["properties"]["shipping_option_code"]
        [chosen] = [one for one in OPTIONS if one["code"] == code]
        if chosen["requirements"]["is_service_point_required"] != ("to_service_point" in wanted):
            return error(400, "required", "This field is required.", "/to_service_point")
        required = [CONTACTS[one] for one in chosen["requirements"]["fields"]]
        if point_id := wanted.get("to_service_point", {}).get("id"):
            if LAST_MILES.get(point_id) != chosen["functionalities"]["last_mile"]:
                return error(400, "invalid", "Service point not found.", "/to_service_point/id")
            required += ["po_box"] * (point_id == str(PACKSTATION["id"]))
        for side, fields in ("to_address", required), ("from_address", ()):
            if field := faulty_field(wanted[side], fields):
                return error(400, "invalid", "Enter a valid value.", f"/{side}/{field}")
        if known := self.find(wanted.get("external_reference_id")):
            return 409, {"data": known[0]}
        number = 1000 + len(self.shipments)
        wanted.setdefault("order_number", "")
        made = wanted | {"id": str(uuid.uuid4()), "errors": [], "parcels": [wanted["parcels"][0] | {
            "id": number, "tracking_number": f"JVGL{number}",
            "announced_at": self.now().isoformat(),
            "tracking_url": f"https://tracking.example/{number}"}]}
        if chosen_point := made.get("to_service_point"):
            chosen_point["carrier_service_point_id"] = chosen_point["id"]
        self.set_status(made, "READY_TO_SEND")
        self.shipments[made["id"]] = made
        return 201, {"data": made}

    def track(self, _, shipment):
        events = self.histories[shipment["parcels"][0]["tracking_number"]]
        times = dict.fromkeys(["announced_at", "created_at", "updated_at"], events[0]["event_at"])
        return 200, times | {side: shipment[side] for side in ("from_address", "to_address")} | {
            "source_id": shipment["id"], "details": {}, "tracking_numbers": [], "events": events}

    def cancel(self, _, shipment):
        if shipment["parcels"][0]["status"]["code"] != "READY_TO_SEND":
            return error(409, "invalid", "This shipment is already being cancelled.")
        if self.queues_cancellations:
            self.set_status(shipment, "CANCELLING")
            return 202, {"data": {"status": "queued", "message": "Cancellation has been queued"}}
        self.set_status(shipment, "CANCELLED")
        return 200, {"data": {"status": "cancelled", "message": "Shipment has been cancelled"}}
