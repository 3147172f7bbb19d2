#include "tests/simulation/kit/test_market.hpp"

#include "actors/ports/webhook.hpp"
#include "config/load.hpp"
#include "gateway/gateway_settings.hpp"
#include "tests/support/authenticator_app.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

constexpr milliseconds story_step_max = 5min;

market::settings_copy load_settings(options& set, const market_options& given) {
  const char* no_variables = nullptr;
  if (const auto fault =
          load_all_options(set, {.config_file = {}, .given = given.options}, &no_variables))
    throw cluster_failure(*fault);
  return market::settings_copy{*default_settings_of(set),
                               true,
                               {.is_on_by_default = *set.safeguards_enabled}};
}

const json& value_at(const route_response& response, const std::string& pointer) {
  if (!pointer.starts_with('/') || !response.body.contains(json::json_pointer{pointer}))
    throw cluster_failure(response.request + " has nothing at the JSON pointer " + pointer +
                          " in " + response.body.dump());
  return response.body.at(json::json_pointer{pointer});
}

}  // namespace

std::string route_response::at(const std::string& pointer) const {
  const auto& value = value_at(*this, pointer);
  return value.is_string() ? value.get<std::string>() : value.dump();
}

const route_response& route_response::expect(const std::string& pointer, const json& value) const {
  if (const auto& found = value_at(*this, pointer); found != value)
    throw cluster_failure(request + " has " + found.dump() + " at " + pointer + ", not " +
                          value.dump());
  return *this;
}

// -- clients --------------------------------------------------------------------------------------

route_response market_client::get(const std::string& path) {
  return call(http_method::get, path, {});
}
route_response market_client::post(const std::string& path, const json& body) {
  return call(http_method::post, path, body);
}
route_response market_client::put(const std::string& path, const json& body) {
  return call(http_method::put, path, body);
}
route_response market_client::patch(const std::string& path, const json& body) {
  return call(http_method::patch, path, body);
}
route_response market_client::remove(const std::string& path) {
  return call(http_method::del, path, {});
}

market_client& market_client::having_seen(std::uint64_t version) {
  seen_version_ = version;
  return *this;
}

route_response market_client::call(http_method method, const std::string& path, const json& body) {
  auto response = finish(start(method, path, body));
  // A route that ignores the key refuses a step which an earlier attempt has made already.
  const bool may_be_done =
      response.was_retried &&
      (response.status == 409 || (response.status == 404 && method == http_method::del));
  if (response.status >= 300 && !may_be_done)
    throw cluster_failure(response.request + " is refused: " + response.body.dump());
  if (method != http_method::get) market_->come_to_rest();
  return response;
}

void market_client::use_session(const route_response& session) {
  id = session.at("/user/id");
  token_ = session.at("/access_token");
  signed_in_at_ = market_->cluster().now_at(1);
}

void market_client::add_second_factor() {
  const auto offer = post("/v1/me/authenticator-key");
  app_key_ = offer.at("/key");
  const auto code = testing::app_code_at(app_key_, market_->cluster().now_at(1));
  post("/v1/me/authenticator", {{"token", offer.at("/token")}, {"code", code}});
}

void market_client::sign_in_again() {
  use_session(market_->visitor().post("/v1/auth/login", credentials_));
  if (app_key_.empty()) return;
  // No code works twice: the present one may have added the app, and a retry may be refused.
  const auto code = testing::app_code_at(app_key_, market_->cluster().now_at(1) + 30s);
  const auto seen = std::exchange(seen_version_, {});
  finish(start(http_method::post, "/v1/auth/second-factor/code", {{"code", code}}));
  seen_version_ = seen;
  market_->come_to_rest();
}

std::shared_ptr<const route_response> market_client::start(http_method method,
                                                           const std::string& path,
                                                           const json& body) {
  market_->start_cluster();
  if (!token_.empty() && market_->cluster().now_at(1) > signed_in_at_ + story_step_max)
    sign_in_again();
  http_request request;
  request.method = method;
  const auto mark = path.find('?');
  request.path = path.substr(0, mark);
  if (mark != std::string::npos) request.query = path.substr(mark + 1);
  request.remote_address = network_address;
  request.request_id = "req_" + std::to_string(++market_->keys_);
  request.fields = {{"idempotency-key", request.request_id}};
  if (!token_.empty()) request.fields.emplace_back("authorization", "Bearer " + token_);
  if (const auto seen = std::exchange(seen_version_, {}))
    request.fields.emplace_back("if-match", "\"v" + std::to_string(*seen) + '"');
  if (!body.is_null()) {
    request.body = body.dump();
    request.fields.emplace_back("content-type", "application/json");
    request.fields.emplace_back("content-length", std::to_string(request.body.size()));
  }
  auto response = std::make_shared<route_response>();
  response->request = std::string{resalehub::name_of(method)} + " " + path;
  market_->attempt(request, response);
  return response;
}

route_response market_client::finish(const std::shared_ptr<const route_response>& response) {
  market_->run_until(
      response->request + " has a final response", [&] { return response->status != 0; },
      story_step_max);
  return *response;
}

// -- the market -----------------------------------------------------------------------------------

market_setup::market_setup(const market_options& given) : settings(load_settings(set, given)) {}

test_market::test_market(const market_options& given)
    : market_setup(given),
      test_cluster({.seed = given.seed,
                    .machines = given.machines,
                    .partitions = given.partitions,
                    .absent_machines = {},
                    .has_chains = given.has_chains,
                    .flaky = given.flaky,
                    .settings = &settings}) {
  if (given.gateways < 1 || given.gateways > given.machines)
    fail("a market needs a gateway, and at most one for each machine");
  for (machine_number home = 1; home <= given.gateways; ++home)
    gateways_.emplace_back(cluster(), set, settings, home);
  cluster().environment().has_watchers = true;
  cluster().webhook_receiver().respond = [](const std::string&, const std::string&) {
    webhook::outcome accepted{};
    accepted.attempt.response_status = 200;
    return packed(accepted);
  };
}

void test_market::attempt(const http_request& request,
                          const std::shared_ptr<route_response>& response) {
  gateways_[attempts_++ % gateways_.size()].send(request, [=, this](const http_response& got) {
    response->body = json::parse(got.body, nullptr, false);
    if (got.status < 400 ||
        (got.status < 500 && response->body["code"] != "idempotency_in_progress")) {
      response->status = got.status;
      return;
    }
    response->was_retried = true;
    cluster().time().after(500 * millisecond_ns, [=, this] { attempt(request, response); });
  });
}

market_client test_market::sign_up(const std::string& name) {
  if (++sign_ups_ == 6) set_safeguards(*this, {{"forms_per_hour", 1'000'000}});
  market_client person{*this};
  person.credentials_ = {{"email", name + "@example.org"}, {"password", story_password}};
  auto body = person.credentials_;
  body["display_name"] = name;
  person.use_session(person.post("/v1/auth/signup", body));
  return person;
}

void set_safeguards(test_market& market, const json& values) {
  auto settings = market.visitor().get("/admin/market").body;
  settings["safeguards"].update(values);
  market.visitor().put("/admin/market", settings);
}

bool test_market::is_at_rest() {
  auto& nodes = cluster();
  // The slowest simulated disk has committed a decision by then.
  if (nodes.time().now() < faults().busy_until() + 200 * millisecond_ns) return false;
  for (machine_number machine = 1; machine <= nodes.machines(); ++machine) {
    const auto& of = nodes.at(machine);
    if (of.down) continue;
    if (!nodes.is_up(machine) || !of.running->actors().ready() || of.running->log_pending() ||
        of.running->state_pending())
      return false;
  }
  return waiting_messages(10s).empty();
}

void test_market::come_to_rest() {
  run_until(
      "the market comes to rest in five minutes",
      [this] { return faults().is_blocking() || is_at_rest(); }, story_step_max);
  if (faults().is_blocking()) run_for(1s);
}

/// A late copy arrives first, because a client's key lasts only for a day.
void test_market::skip(milliseconds time) {
  if (time < 0s) fail("skip cannot go back; move_clock can");
  if (faults().release_copies()) come_to_rest();
  if (time > 0s)
    faults().add_record({.what = message_record::fate::noted,
                         .at_ms = cluster().time().now() / millisecond_ns,
                         .sender = "clock",
                         .receiver = "clock",
                         .type = "skip",
                         .outcome = std::to_string(time / 1s) + " s"});
  cluster().skip_time(time);
  run_for(1s);
  come_to_rest();
}

verify::verification test_market::verify() {
  skip({});
  if (faults().has_copy_waiting_for_days()) {
    skip(late_copy_days);
    run_for(3s);  // until the records are erased
    faults().release_copies(true);
    skip({});
  }
  verify::recording_verifier reader{cluster().partition_count(), cluster().now_at(1)};
  while (const auto* range = reader.next_scan())
    reader.add_page(list({.index = range->index,
                          .from = range->from,
                          .limit = range->limit,
                          .partition = range->partition}));
  verify::memory_scratch files;
  return *verify::check_invariants(reader.facts(), std::size_t{1} << 20, files);
}

}  // namespace resalehub::simulation
