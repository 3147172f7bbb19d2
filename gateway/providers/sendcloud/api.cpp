#include "gateway/providers/sendcloud/api.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/log.hpp"
#include "gateway/providers/response_reading.hpp"

namespace resalehub::sendcloud {
namespace {

constexpr std::size_t response_bytes_max = 4 << 20;
constexpr milliseconds pause_min{1000};
constexpr milliseconds pause_max{60'000};
/// Sendcloud allows 1,000 GET requests and 100 others in a minute.
constexpr double reads_per_write = 10;

request_budget_options budget_of(const options& set, const provider_parts& parts, double factor) {
  const auto per_s = static_cast<double>(*set.sendcloud_writes_per_min) * factor / 60;
  return {
      .rate = [per_s, count = parts.count_nodes] { return per_s / static_cast<double>(count()); },
      .waiting_max = set.providers_queue,
      .wait_max = *set.sendcloud_timeout_ms};
}

}  // namespace

std::string measures_of(const carrier_port::parcel& parcel) {
  return nlohmann::json{{"weight", {{"value", std::to_string(parcel.weight_grams)}, {"unit", "g"}}},
                        {"dimensions",
                         {{"length", std::to_string(parcel.length_cm)},
                          {"width", std::to_string(parcel.width_cm)},
                          {"height", std::to_string(parcel.height_cm)},
                          {"unit", "cm"}}}}
      .dump();
}

std::string if_printable(std::string value, std::size_t bytes_max) {
  return validate_text(value, 1, bytes_max, text_form::printable_ascii) ? "" : value;
}

connection::connection(const options& given, const provider_parts& given_parts)
    : set(given),
      parts(given_parts),
      reads(budget_of(given, given_parts, reads_per_write), given_parts.clock),
      writes(budget_of(given, given_parts, 1), given_parts.clock) {}

void port_call::send(const api_request& request, on_response next) const {
  client_request made{
      .method = request.method,
      .url = request.url,
      .fields = {request.wants_pdf ? "Accept: application/pdf" : "Accept: application/json"},
      .body = request.body,
      .timeout = *set().sendcloud_timeout_ms,
      .response_bytes_max = response_bytes_max,
      .user = *set().sendcloud_public_key,
      .password = *set().sendcloud_secret};
  if (request.method == "POST") made.fields.emplace_back("Content-Type: application/json");
  auto& budget = request.method == "GET" ? connection_.reads : connection_.writes;
  const auto take = [*this, &budget, is_optional = request.is_optional,
                     next = std::move(next)](const result<client_response>& got) {
    take_response(budget, is_optional, got, next);
  };
  // A call that has started goes first. Otherwise, under load, each would expire halfway.
  budget.wait_for_turn(
      std::exchange(state_->is_urgent, true),
      [*this, take, made = std::move(made)](const result<done>& turn) mutable {
        made.timeout = time_left();
        if (turn) connection_.parts.client.send(made, take);
        else take(turn.problem());
      },
      time_left());
}

milliseconds port_call::time_left() const {
  const milliseconds timeout = *set().sendcloud_timeout_ms;
  const auto now = connection_.parts.clock.steady_now();
  return std::min(timeout, state_->deadline.value_or(now + timeout) - now);
}

void port_call::take_response(request_budget& budget, bool is_optional,
                              const result<client_response>& response,
                              const on_response& next) const {
  if (!response) return fail(response.problem().detail);
  const int status = response->status;
  if (status == 429)
    budget.pause(std::clamp(requested_pause(*response, now()), pause_min, pause_max));
  // All other errors, such as 401 and 429, say nothing about an earlier attempt of the call.
  const bool is_refusal = status == 400 || status == 404 || status == 409 || status == 422 ||
                          (status == 403 && is_optional);
  if (status / 100 != 2 && !is_refusal) return fail("status " + std::to_string(status));
  const api_response read{
      .status = status,
      .bytes = response->body,
      .body = foreign_json::parse(response->body),
      .links = response->fields.contains("link") ? response->fields.at("link") : ""};
  // Sendcloud's sentence is not logged, because it may quote an address.
  if (is_refusal)
    log_event(status == 409 ? log_level::info : log_level::warning, "sendcloud_refused",
              {{"call", key()},
               {"reason", std::to_string(status) + ' ' + read.body.text("/errors/0/code")},
               {"parameter", read.body.text("/errors/0/source/pointer")}});
  next(read);
}

void port_call::fail(const std::string& reason) const {
  log_event(log_level::warning, "sendcloud_outcome_unknown", {{"call", key()}, {"reason", reason}});
  state_->done(problem{code::provider_error, reason});
}

}  // namespace resalehub::sendcloud
