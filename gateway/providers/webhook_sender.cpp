#include "gateway/providers/webhook_sender.hpp"

#include "actors/ports/webhook.hpp"
#include "gateway/auth/webhook_secret.hpp"
#include "gateway/providers/response_reading.hpp"

namespace resalehub {
namespace {

constexpr std::size_t webhook_response_bytes_max = 256;

class webhook_sender final : public external_port {
 public:
  webhook_sender(const webhook_sender_options& settings, async_client& client,
                 const clock_port& clock)
      : options_(settings), client_(client), clock_(clock) {}

  /// Ignores the deadline of the outbox, because receivers are promised `webhooks.timeout_ms`.
  void perform(const std::string& key, const std::string& request, steady_instant,
               callback done) override {
    webhook::request call{};
    if (!unpack(request, call))
      return done(problem{code::malformed_request, "the webhook cannot be read"});
    client_.send(
        make_signed_request(key, std::move(call)),
        [this, started_at = clock_.now(), started = clock_.steady_now(),
         done = std::move(done)](result<client_response> response) {
          const auto duration = clock_.steady_now() - started;
          done(make_outcome({.started_at = started_at, .duration_ms = duration.count()}, response));
        });
  }

 private:
  client_request make_signed_request(const std::string& id, webhook::request call) const {
    const auto timestamp = std::to_string(clock_.now().unix_ms / 1000);
    std::string signatures = "webhook-signature:";
    for (const auto version : call.secret_versions) {
      const webhook_secret secret(options_.keys, call.endpoint, version);
      signatures += ' ' + secret.sign(id, timestamp, call.body);
    }
    return {.method = "POST",
            .url = std::move(call.url),
            .fields = {"Content-Type: application/json", "User-Agent: ResaleHub-Webhooks",
                       "webhook-id: " + id, "webhook-timestamp: " + timestamp, signatures},
            .body = std::move(call.body),
            .timeout = options_.timeout,
            .response_bytes_max = webhook_response_bytes_max,
            .truncates_response = true};
  }

  result<std::string> make_outcome(webhook::attempt timed,
                                   const result<client_response>& response) const {
    // This is not the receiver's failure: the outbox repeats the call, and no attempt is counted.
    if (!response && response.problem().code == code::overloaded) return response.problem();
    webhook::outcome outcome{.attempt = std::move(timed),
                             .first_retry_ms = options_.first_retry.count()};
    if (response) {
      outcome.attempt.response_status = response->status;
      outcome.attempt.response_body = to_printable_ascii(response->body);
      outcome.retry_after_ms = requested_pause(*response, clock_.now()).count();
    } else {
      outcome.attempt.error = response.problem().detail;
    }
    return packed(outcome);
  }

  const webhook_sender_options options_;
  async_client& client_;
  const clock_port& clock_;
};

}  // namespace

std::unique_ptr<external_port> make_webhook_sender(const webhook_sender_options& settings,
                                                   async_client& client, const clock_port& clock) {
  return std::make_unique<webhook_sender>(settings, client, clock);
}

}  // namespace resalehub
