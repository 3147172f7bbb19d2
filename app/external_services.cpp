#include "app/external_services.hpp"

#include <atomic>
#include <utility>

#include "actors/modules/module.hpp"
#include "actors/ports/carrier.hpp"
#include "actors/ports/payout.hpp"
#include "actors/ports/picture_download.hpp"
#include "actors/ports/psp.hpp"
#include "actors/ports/webhook.hpp"
#include "actors/sandbox/sandbox_ports.hpp"
#include "app/backup/money_pause.hpp"
#include "config/carrier_choice.hpp"
#include "gateway/gateway.hpp"
#include "gateway/providers/s3_bucket.hpp"
#include "gateway/providers/sandbox_post/port.hpp"
#include "gateway/providers/webhook_sender.hpp"
#include "gateway/server/copy_guard.hpp"

namespace resalehub {

void external_services::start(entity_router& entities, const cluster_admin& cluster,
                              const secret_key& cluster_secret) {
  const auto count_nodes = [&cluster] {
    const auto view = cluster.local_view();
    std::size_t count = 1;
    for (const auto& other : view->connected) count += other.second ? 1 : 0;
    return count;
  };
  provider_ = *load_payment_provider(options_);
  provider_ports money_ports;
  if (provider_) {
    money_ports = provider_->start({.client = add_client(),
                                    .clock = clock_,
                                    .bank_key = derive_secrets(cluster_secret).bank,
                                    .count_nodes = count_nodes});
  } else {
    money_ports = {.payments = make_sandbox_payment_port(entities),
                   .payouts = make_sandbox_payout_port(entities)};
    if (*options_.payments_provider == "sandbox")
      for (const auto port : std::initializer_list<std::string_view>{psp::port, payout_port::name})
        mark_as_sandbox(port);
  }
  attach(psp::port, pause_refunds_after_restore(std::move(money_ports.payments), cluster));
  attach(payout_port::name, pause_payouts_after_restore(std::move(money_ports.payouts), cluster));
  carrier_ = *load_carrier_provider(options_);
  if (carrier_of(options_) == "sandbox") {
    mark_as_sandbox(carrier_port::name);
    attach(carrier_port::name, sandbox_post::make_port(entities));
  } else if (carrier_) {
    attach(
        carrier_port::name,
        carrier_->start(
            {.client = add_client(), .clock = clock_, .bank_key = {}, .count_nodes = count_nodes}));
  }
  if (!options_.s3_url->empty()) {
    bucket_ = make_s3_bucket(options_, add_client(), clock_, *options_.limits_request_deadline_ms);
    attach(bucket_port, make_bucket_port(*bucket_));
  }
  attach(webhook::port, make_webhook_sender({.keys = derive_secrets(cluster_secret),
                                             .timeout = *options_.webhooks_timeout_ms,
                                             .first_retry = *options_.webhooks_first_retry_ms},
                                            add_client_for_customers(), clock_));
  for (const auto channel : messaging::port_channels) {
    const auto name = name_of(channel);
    const auto keys = derive_secrets(cluster_secret);
    if (uses_messaging_sandbox(options_, channel)) mark_as_sandbox(name);
    if (uses_messaging_sandbox(options_, channel))
      attach(name, make_sandbox_messaging_port(entities));
    else if (channel == messaging::channel::email) attach(name, messaging_.make_mail_port(keys));
    else if (channel == messaging::channel::sms)
      attach(name, messaging_.make_http_port(add_client(), keys));
    else attach(name, messaging_.make_http_port(add_client_for_customers(), keys));
  }
}

void external_services::connect_gateway(gateway& receiver) {
  messaging_.start(receiver.make_fact_finder());
  attach(picture_download::port, receiver.make_picture_download_port(std::bind_front(
                                     &async_client::send, &add_client_for_customers())));
}

std::vector<money> external_services::charge_minimums() const {
  return provider_ ? provider_->charge_minimums() : std::vector<money>{};
}

std::function<void(client_request, async_client::callback)>
external_services::make_sign_in_client() {
  if (options_.signup_hook_url->empty() && options_.oidc_issuer->empty()) return {};
  return std::bind_front(&async_client::send, &add_client());
}

/// Passes calls from the node's actors to a driver that is attached while they already run. In a
/// copy the calls stay in the outbox, so that they use up none of their attempts.
class external_services::port_forwarder final : public external_port {
 public:
  void attach(std::unique_ptr<external_port> driver) {
    driver_ = std::move(driver);
    is_attached_ = true;
  }
  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override {
    if (serves_copy && !is_sandbox) done(problem{code::provider_error, copy_refusal});
    else if (is_attached_) driver_->perform(key, request, deadline, std::move(done));
    else done(problem{code::provider_error, "the external service is not available yet"});
  }
  std::optional<request_envelope> as_entity_request(const std::string& key,
                                                    const std::string& request) override {
    return is_attached_ ? driver_->as_entity_request(key, request) : std::nullopt;
  }

  std::atomic<bool> is_sandbox{false};

 private:
  std::unique_ptr<external_port> driver_;
  std::atomic<bool> is_attached_{false};
};

external_services::external_services(const options& set, clock_port& clock, entropy_port& entropy,
                                     const settings_source& settings)
    : options_(set), clock_(clock), messaging_(set, clock, entropy, settings) {
  for (const auto& area : area_modules())
    for (const auto name : area.ports) ports_[name] = std::make_unique<port_forwarder>();
}

external_services::~external_services() { stop(); }

void external_services::add_provider_to(gateway_options& settings) const {
  if (carrier_of(options_) != "none") settings.carrier = ports_.at(carrier_port::name).get();
  if (carrier_) settings.carrier_webhooks = carrier_->webhook_reader();
  if (!provider_) return;
  settings.psp_webhooks = provider_->webhook_reader();
  settings.payment_form = provider_->form();
}

std::map<std::string, external_port*> external_services::ports() const {
  std::map<std::string, external_port*> all;
  for (const auto& [name, port] : ports_) all.emplace(name, port.get());
  return all;
}

void external_services::stop() {
  if (provider_) provider_->stop();
  if (carrier_) carrier_->stop();
  messaging_.stop();
  for (const auto& client : clients_) client->stop();
}

void external_services::attach(std::string_view port, std::unique_ptr<external_port> driver) {
  ports_.at(port)->attach(std::move(driver));
}

void external_services::mark_as_sandbox(std::string_view port) {
  ports_.at(port)->is_sandbox = true;
}

async_client& external_services::add_client(address_policy addresses) {
  const async_client_options limits{.connections_max = options_.providers_connections,
                                    .queued_max = options_.providers_queue,
                                    .addresses = addresses};
  return *clients_.emplace_back(std::make_unique<async_client>(limits, clock_));
}

async_client& external_services::add_client_for_customers() {
  return add_client(*options_.providers_allow_private_addresses ? address_policy::any
                                                                : address_policy::public_only);
}

}  // namespace resalehub
