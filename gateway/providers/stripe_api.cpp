#include "gateway/providers/stripe_api.hpp"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>

#include "base/log.hpp"
#include "base/text.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub::stripe {
namespace {

constexpr auto version_field = "Stripe-Version: 2026-08-26.dahlia";
constexpr std::size_t response_bytes_max = 2 << 20;
constexpr std::size_t listed_objects_max = 10'000;
constexpr std::chrono::seconds pause_max{60};

/// Returns 0 if the text is not a number.
std::int64_t to_number(const std::string& text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

void add_values(const nlohmann::json& value, const std::string& path,
                std::map<std::string, std::string>& values) {
  if (value.is_string()) values[path] = value.get<std::string>();
  if (value.is_number() || value.is_boolean()) values[path] = value.dump();
  if (value.is_structured())
    for (const auto& one : value.items()) add_values(one.value(), path + one.key() + '/', values);
}

}  // namespace

// -- objects and parameters -----------------------------------------------------------------------

api_object api_object::parse(std::string_view json) {
  api_object parsed;
  add_values(nlohmann::json::parse(json, nullptr, false), "", parsed.values_);
  return parsed;
}

std::string api_object::text(const std::string& path) const {
  const auto found = values_.find(path.empty() ? path : path + '/');
  return found == values_.end() ? "" : found->second;
}

std::int64_t api_object::number(const std::string& path) const { return to_number(text(path)); }

api_object api_object::member(const std::string& path) const {
  const auto prefix = path + '/';
  api_object found;
  for (auto at = values_.lower_bound(prefix); at != values_.end() && at->first.starts_with(prefix);
       ++at)
    found.values_.emplace(at->first.substr(prefix.size()), at->second);
  return found;
}

std::vector<api_object> api_object::items(const std::string& path) const {
  std::vector<api_object> found;
  while (true) {
    auto next = member(path + '/' + std::to_string(found.size()));
    if (next.values_.empty()) return found;
    found.push_back(std::move(next));
  }
}

std::string api_object::error_code(const std::string& path) const {
  for (const auto* name : {"/decline_code", "/code", "/type"})
    if (auto found = text(path + name); !found.empty()) return found;
  return "unknown";
}

entity_id api_object::owner() const {
  return entity_id_from_text(text("metadata/resalehub_id")).value_or(entity_id{});
}

form::value_type owner_parameter(const entity_id& owner) {
  return {"metadata[resalehub_id]", to_text(owner)};
}

form with_amount(const money& amount, form parameters) {
  parameters["amount"] = std::to_string(amount.amount);
  parameters["currency"] = lowercased(amount.currency.text());
  return parameters;
}

// -- the port -------------------------------------------------------------------------------------

void api_port::perform(const std::string& key, const std::string& request, steady_instant,
                       callback done) {
  if (clock_.steady_now() < paused_until_.load())
    return done(problem{code::provider_error, "Stripe has asked for a pause"});
  handle_(port_call{*this, key, std::move(done)}, request);
}

client_request api_port::make_request(const char* method, const api_request& request) const {
  client_request made{.method = method,
                      .url = settings_.api_url + request.path,
                      .fields = {"Authorization: Bearer " + settings_.api_key, version_field},
                      .body = {},
                      .timeout = settings_.timeout,
                      .response_bytes_max = response_bytes_max};
  if (!request.idempotency_key.empty())
    made.fields.push_back("Idempotency-Key: " + request.idempotency_key);
  if (!request.connected_account.empty())
    made.fields.push_back("Stripe-Account: " + request.connected_account);
  std::string encoded;
  for (const auto& [name, value] : request.parameters)
    encoded += (encoded.empty() ? "" : "&") + percent_encode(name) + '=' + percent_encode(value);
  if (made.method == "POST") made.body = std::move(encoded);
  else if (!encoded.empty()) made.url += '?' + encoded;
  return made;
}

result<api_object> api_port::read_response(const result<client_response>& response) {
  if (!response) return problem{code::provider_error, response.problem().detail};
  const auto status = response->status;
  auto body = api_object::parse(response->body);
  if (status == 200 && !body.text("object").empty()) return body;
  // All other errors, such as 401, 409 and 429, say nothing about an earlier attempt of this call.
  if ((status == 400 || status == 402 || status == 404) && body.is_refusal() &&
      body.text("error/type") != "idempotency_error" && body.error_code() != "rate_limit")
    return body;
  if (const auto field = response->fields.find("retry-after"); field != response->fields.end())
    paused_until_ = clock_.steady_now() +
                    std::clamp(std::chrono::seconds{to_number(field->second)}, {}, pause_max);
  // Stripe's message is left out, because it may quote a part of the key.
  return problem{code::provider_error, std::to_string(status) + ' ' + body.error_code()};
}

// -- one call -------------------------------------------------------------------------------------

void port_call::send(const char* method, const api_request& request, on_object next) const {
  port_.client_.send(port_.make_request(method, request),
                     [*this, path = request.path, next = std::move(next)](const auto& response) {
                       const auto outcome = port_.read_response(response);
                       if (outcome) next(*outcome);
                       else fail(path, outcome.problem());
                     });
}

void port_call::fail(const std::string& path, problem why) const {
  log_event(log_level::warning, "stripe_outcome_unknown",
            {{"call", key_}, {"path", path}, {"reason", why.detail}});
  finish(std::move(why));
}

void port_call::list(api_request request, on_list next, std::vector<api_object> found) const {
  request.parameters["limit"] = "100";
  if (!found.empty()) request.parameters["starting_after"] = found.back().text("id");
  get(request, [*this, request, next, found = std::move(found)](const api_object& page) mutable {
    if (page.text("object") != "list")
      return fail(request.path, {code::provider_error, page.error_code()});
    const auto items = page.items("data");
    found.insert(found.end(), items.begin(), items.end());
    if (!page.is_true("has_more")) return next(found);
    if (items.empty() || found.size() >= listed_objects_max)
      return fail(request.path, {code::provider_error, "the list is too long"});
    list(request, next, std::move(found));
  });
}

void port_call::create_once(api_request request, form filter, on_object next) const {
  request.parameters["metadata[resalehub_key]"] = request.idempotency_key;
  list({.path = request.path,
        .parameters = std::move(filter),
        .connected_account = request.connected_account},
       [*this, request, next](const std::vector<api_object>& existing) {
         for (const auto& one : existing)
           if (one.key() == request.idempotency_key) return next(one);
         post(request, next);
       });
}

}  // namespace resalehub::stripe
