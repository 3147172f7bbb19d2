// The workload "webhooks": a seller with a webhook endpoint changes listings in several partitions,
// and now and then disables and enables the endpoint. The receiver often fails. Checks that it
// accepts each event in the end, that it sees no event before it has accepted the previous one of
// the same listing, and that a repeated event is identical.

#include <map>

#include "actors/catalog/listing/listing.hpp"
#include "actors/integration/event_view.hpp"
#include "actors/integration/webhook_endpoint.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class webhook_workload final : public client_workload {
 public:
  explicit webhook_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "webhooks", .pause_ms = 400, .actions_max = 40}) {
    cluster.webhook_receiver().respond = [this](const auto& key, const auto& request) {
      return receive(key, request);
    };
  }

  void check() override {
    if (!has_endpoint_) return;
    int polls = 0;
    check_eventually("webhooks", 2 * delivery_limit_ns, [&]() -> std::string {
      // A node whose clock had jumped ahead may have scheduled a retry many minutes from now.
      if (++polls % 30 == 0) advance_clocks(std::chrono::minutes{10});
      const auto response = response_of(
          1, query_of<webhook_endpoint::query>(endpoint_, owner_, webhook_endpoint::read{}));
      if (!response || !*response) return "reading the endpoint was " + describe_outcome(response);
      const auto shown = *decode_any_format<webhook_endpoint::view>((*response)->bytes);
      if (shown.status == webhook_endpoint::phase::disabled)
        response_of(1, endpoint_command(webhook_endpoint::enable{}, fresh_key()));
      for (const auto& [id, one] : listings_)
        if (one.accepted_version < one.acknowledged_version)
          return "an event of " + to_text(id) + " was not delivered";
      return shown.open_deliveries == 0 ? "" : "deliveries are still open";
    });
  }

 private:
  /// Each command of this workload adds one version to a listing, and one public event.
  struct watched_listing {
    std::uint64_t acknowledged_version = 0;
    std::uint64_t accepted_version = 0;
  };
  struct received_webhook {
    std::string body;
    int attempts = 0;
  };

  request_envelope endpoint_command(webhook_endpoint::command what, const std::string& key) const {
    return command_of<webhook_endpoint::command>(endpoint_, owner_, std::move(what), key);
  }

  void act(std::uint32_t client) override {
    using namespace webhook_endpoint;
    if (!has_endpoint_) return change_endpoint(client, create{{"https://a.example", {"*"}}}, "new");
    const auto dice = random_.below(100);
    if (dice < 2) return change_endpoint(client, disable{}, fresh_key());
    if (dice < 4) return change_endpoint(client, enable{}, fresh_key());
    change_listing(client);
  }

  void change_endpoint(std::uint32_t client, webhook_endpoint::command what,
                       const std::string& key) {
    send(endpoint_command(std::move(what), key), [this, client](const client_response& response) {
      if (response && !*response)
        report_violation("A1", "a command to a webhook endpoint was " + describe_outcome(response));
      if (response) has_endpoint_ = true;
      schedule_next(client);
    });
  }

  void change_listing(std::uint32_t client) {
    const auto name = "listing with webhooks " + std::to_string(client);
    const listing_id id{derive_slot(name), derive_ulid(name)};
    const money price{1000, *currency::from_text("EUR")};
    const listing::create first{{{"A thing", "", "webhooks", listing::condition::good, price}, 1},
                                {owner_, true}};
    auto request = listings_[id].acknowledged_version == 0
                       ? command_of<listing::command>(id, owner_, first, "new")
                       : command_of<listing::command>(
                             id, owner_, listing::adjust_stock{{1, {}, {}}}, fresh_key());
    send(std::move(request), [this, client, id](const client_response& response) {
      if (response && !*response)
        report_violation("A1", "a command to a listing was " + describe_outcome(response));
      if (response && *response) listings_[id].acknowledged_version = (*response)->version;
      schedule_next(client);
    });
  }

  result<std::string> receive(const std::string& key, const std::string& packed_request) {
    webhook::request request{};
    resalehub::check(unpack(packed_request, request), "a webhook can be read");
    const auto source = decode_any_format<event_view>(request.body)->entity;
    auto& accepted = listings_[listing_id{source.id}].accepted_version;
    auto& received = received_.try_emplace(key, received_webhook{request.body}).first->second;
    if (received.body != request.body) report_violation("webhooks", key + " has two bodies");
    if (source.version > accepted + 1)
      report_violation("webhooks", key + " has overtaken an event of " + to_text(source.id));

    ++cluster_.counts()["webhook attempts"];
    const auto dice = ++received.attempts > 3 || stopped() ? 100 : random_.below(100);
    if (dice < 5) return problem{code::overloaded, "no connection is free"};
    webhook::outcome outcome{.attempt = {.started_at = {}, .response_status = 500},
                             .first_retry_ms = 5};
    if (dice < 8) {
      outcome.attempt.response_status = 429;
      outcome.retry_after_ms = 2000;
    } else if (dice >= 25) {
      outcome.attempt.response_status = 200;
      accepted = std::max(accepted, source.version);
    }
    return packed(outcome);
  }

  const user_id owner_{derive_slot("owner of webhooks"), derive_ulid("owner of webhooks")};
  const webhook_endpoint::endpoint_id endpoint_{owner_.slot, derive_ulid("endpoint")};
  bool has_endpoint_ = false;
  std::map<listing_id, watched_listing> listings_;
  std::map<std::string, received_webhook> received_;  ///< by the id of the event
};

}  // namespace

std::unique_ptr<workload> make_webhook_workload(simulated_cluster& cluster) {
  return std::make_unique<webhook_workload>(cluster);
}

}  // namespace resalehub::simulation
