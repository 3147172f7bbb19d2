"""Steps of advertising and imports that several tests take."""

from harness.story import euros
from harness.waiting import wait_until


def advertise(seller, listing, bid=20, budget=1000):
    """Starts a campaign and returns its path."""
    body = {"listing_ids": [listing["id"]], "bid": euros(bid), "budget": euros(budget)}
    path = f"/v1/campaigns/{seller.api.post_with_key('/v1/campaigns', body).expect(201)['id']}"
    seller.api.post(f"{path}/start").expect(200)
    return path


def send_file(seller, file, query="", media="text/csv", **more):
    return seller.api.post_with_key(
        f"/v1/imports{query}", file if isinstance(file, bytes) else file.encode(),
        headers={"Content-Type": media}, **more)


def wait_for_job(seller, job):
    def read():
        found = seller.api.get(f"/v1/jobs/{job['id']}").expect(200)
        return found["status"] == "completed" and found

    return wait_until(read, "the import is completed", 120)
