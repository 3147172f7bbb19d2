#include "gateway/providers/sendcloud/api.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/log.hpp"
#include "gateway/providers/response_reading.hpp"

namespace resalehub::sendcloud {
namespace {

constexpr std::size_t response_bytes_max = 4 << 20;
constexpr std::size_t detail_bytes_max = 300;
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

carrier_port::refused refusal_in(const foreign_json& object,
                                 carrier_port::refusal_reason otherwise) {
  const auto field = object.text("/errors/0/source/pointer");
  const bool is_address =
      field.find("_address") != std::string::npos || field.find("postal_code") != std::string::npos;
  const auto detail = (field.empty() ? "" : field + ": ") + object.text("/errors/0/detail");
  return {.reason = is_address ? carrier_port::refusal_reason::invalid_address : otherwise,
          .detail = to_printable_ascii(detail.substr(0, detail_bytes_max))};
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
  const auto take = [*this, &budget, next = std::move(next)](const result<client_response>& got) {
    take_response(budget, got, next);
  };
  // A call that has started goes first. Otherwise, under load, each would expire halfway.
  budget.wait_for_turn(
      std::exchange(state_->is_urgent, true),
      [&client = connection_.parts.client, take, made = std::move(made)](const result<done>& turn) {
        if (turn) client.send(made, take);
        else take(turn.problem());
      });
}

void port_call::take_response(request_budget& budget, const result<client_response>& response,
                              const on_response& next) const {
  if (!response) return fail(response.problem().detail);
  const int status = response->status;
  if (status == 429)
    budget.pause(std::clamp(requested_pause(*response, now()), pause_min, pause_max));
  // All other errors, such as 401 and 429, say nothing about an earlier attempt of the call.
  const bool is_refusal = status == 400 || status == 404 || status == 409 || status == 422;
  if (status / 100 != 2 && !is_refusal) return fail("status " + std::to_string(status));
  const api_response read{.status = status,
                          .bytes = response->body,
                          .body = foreign_json::parse(response->body)};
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
