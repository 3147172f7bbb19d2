#include "tests/support/gateway_fixture.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <catch2/catch.hpp>
#include <optional>

#include "gateway/gateway_settings.hpp"
#include "tests/support/authenticator_app.hpp"

namespace resalehub::testing {
namespace {

http_method method_of(const std::string& name) {
  for (const auto one : {http_method::get, http_method::head, http_method::post, http_method::put,
                         http_method::patch, http_method::del, http_method::options})
    if (name_of(one) == name) return one;
  return http_method::other;
}

received_response to_received(const http_response& response) {
  received_response out{.status = response.status,
                        .text = response.body + std::string{response.static_body}};
  for (const auto& [name, value] : response.fields) {
    out.fields.emplace(name, value);
    if (name != "Set-Cookie") continue;
    const auto equals = value.find('=');
    out.cookies[value.substr(0, equals)] = value.substr(equals + 1);
  }
  const bool is_json = response.content_type.find("json") != std::string::npos;
  if (is_json && !out.text.empty() && !out.fields.contains("Content-Encoding"))
    out.body = json::parse(out.text);
  return out;
}

}  // namespace

void counted_entropy::fill_with_random_bytes(void* bytes, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i)
    static_cast<unsigned char*>(bytes)[i] = static_cast<unsigned char>(next() >> 32);
}

gateway_options gateway_fixture::fast_test_options() {
  static const resalehub::options defaults;
  auto options = gateway_options_of(defaults);
  options.passwords = {.passes = 1, .memory_kib = 8, .threads = 1, .queue_max = 64};
  options.rates = {};
  return options;
}

gateway_fixture::gateway_fixture(gateway_options options)
    : settings(*default_settings_of(*options.set)), options_(std::move(options)) {
  market.settings = &settings;
  create_gateway();
}

void gateway_fixture::switch_to_other_node() {
  run_ready_work();
  create_gateway();
}

void gateway_fixture::create_gateway() {
  secret_key secret;
  secret.fill(9);
  tested_gateway =
      std::make_unique<gateway>(options_, gateway_ports{market, clock, entropy, node, settings},
                                secret, std::vector<loop_executor>{loop.get_executor()});
  market.pushes = &tested_gateway->pushes();
}

gateway_fixture::~gateway_fixture() = default;

template <class Answer>
Answer gateway_fixture::run(task<Answer> work) {
  std::optional<Answer> out;
  auto guard = boost::asio::make_work_guard(loop);
  boost::asio::co_spawn(loop.get_executor(), std::move(work),
                        [&](std::exception_ptr thrown, Answer answered) {
                          if (thrown) std::rethrow_exception(thrown);
                          out = std::move(answered);
                        });
  loop.restart();
  while (!out) loop.run_one();
  return *std::move(out);
}

void gateway_fixture::run_ready_work() {
  loop.restart();
  loop.poll();
}

http_request gateway_fixture::request_of(const std::string& method, const std::string& target,
                                         const request_parts& with) {
  http_request out;
  out.method = method_of(method);
  const auto mark = target.find('?');
  out.path = target.substr(0, mark);
  if (mark != std::string::npos) out.query = target.substr(mark + 1);
  out.remote_address = with.address;
  out.uses_tls = with.uses_tls;
  out.request_id = "req_test";
  if (!with.token.empty()) out.fields.emplace_back("authorization", "Bearer " + with.token);
  if (!with.key.empty()) out.fields.emplace_back("idempotency-key", with.key);
  out.body = with.body.is_discarded() ? with.raw_body : with.body.dump();
  if (!out.body.empty()) {
    out.fields.emplace_back("content-length", std::to_string(out.body.size()));
    if (!with.fields.contains("content-type"))
      out.fields.emplace_back("content-type", "application/json");
  }
  for (const auto& field : with.fields) out.fields.push_back(field);
  return out;
}

received_response gateway_fixture::call(const std::string& method, const std::string& target,
                                        request_parts with) {
  auto request = request_of(method, target, with);
  auto response = run(tested_gateway->public_application().respond(request));
  tested_gateway->public_application().add_common_headers(request, response);
  return to_received(response);
}

received_response gateway_fixture::admin(const std::string& method, const std::string& target,
                                         request_parts with) {
  auto request = request_of(method, target, with);
  return to_received(run(tested_gateway->admin_application().respond(request)));
}

received_response gateway_fixture::upgrade(const std::string& target, live_client& client,
                                           std::map<std::string, std::string> fields) {
  auto request = request_of("GET", target, {.fields = std::move(fields)});
  REQUIRE(tested_gateway->public_application().is_websocket_path(request.path));
  // run() needs a result that can be copied; an upgrade_result cannot.
  std::optional<upgrade_result> outcome;
  auto work = [](http_application& application, http_request& handshake,
                 std::optional<upgrade_result>& out) -> task<bool> {
    out.emplace(co_await application.upgrade(handshake));
    co_return true;
  };
  run(work(tested_gateway->public_application(), request, outcome));
  if (auto* refused = std::get_if<http_response>(&*outcome)) return to_received(*refused);
  client.session = std::move(std::get<websocket_accepted>(*outcome).session);
  client.sender = std::make_shared<recording_sender>(loop.get_executor());
  client.session->opened(client.sender);
  return {.status = 101};
}

void gateway_fixture::send(live_client& client, const json& message) {
  const auto text = message.is_string() ? message.get<std::string>() : message.dump();
  auto work = [](websocket_handler& connection, std::string_view received) -> task<bool> {
    co_await connection.receive(received);
    co_return true;
  };
  run(work(*client.session, text));
  run_ready_work();
}

std::string gateway_fixture::cookie_header(const received_response& response) {
  std::string out;
  for (const auto& [name, value] : response.cookies)
    out += (out.empty() ? "" : "; ") + name + "=" + value.substr(0, value.find(';'));
  return out;
}

gateway_fixture::account gateway_fixture::sign_up(const std::string& name) {
  const auto response = call("POST", "/v1/auth/signup",
                             {.key = fresh_key(),
                              .body = {{"email", name + "@example.com"},
                                       {"password", "a long password"},
                                       {"display_name", name}},
                              .address = "192.0.2." + std::to_string(1 + sign_ups_++ / 5)});
  CAPTURE(response.text);
  REQUIRE(response.status == 201);
  return {.id = response.body["user"]["id"],
          .token = response.body["access_token"],
          .refresh = response.body["refresh_token"],
          .email = name + "@example.com"};
}

void gateway_fixture::add_second_factor(const account& person) {
  const auto offer = call("POST", "/v1/me/authenticator-key", {.token = person.token});
  CAPTURE(offer.text);
  REQUIRE(offer.status == 200);
  const json body{{"token", offer.body["token"]},
                  {"code", app_code_at(offer.body["key"].get<std::string>(), clock.at)}};
  REQUIRE(call("POST", "/v1/me/authenticator", {.token = person.token, .body = body}).status ==
          201);
}

gateway_fixture::account gateway_fixture::sign_up_staff(const std::string& name,
                                                        const std::string& role) {
  auto made = sign_up(name);
  add_second_factor(made);
  const json body{{"roles", json::array({role})}};
  REQUIRE(admin("PUT", "/admin/users/" + made.id + "/roles", {.body = body}).status == 200);
  return made;
}

json gateway_fixture::sell(const account& seller, std::int64_t price, std::int64_t quantity,
                           const json& other) {
  REQUIRE(call("POST", "/v1/me/seller", {.token = seller.token}).status == 200);
  json body = {{"title", "A bicycle"},
               {"description", "It rides, " + std::to_string(keys_) + "."},
               {"category", "bikes"},
               {"condition", "good"},
               {"price", {{"amount", price}, {"currency", "EUR"}}},
               {"quantity", quantity}};
  body.update(other);
  const auto response =
      call("POST", "/v1/listings", {.token = seller.token, .key = fresh_key(), .body = body});
  CAPTURE(response.text);
  REQUIRE(response.status == 201);
  const auto published =
      call("POST", "/v1/listings/" + response.body["id"].get<std::string>() + "/publish",
           {.token = seller.token});
  CAPTURE(published.text);
  REQUIRE(published.status == 200);
  return published.body;
}

}  // namespace resalehub::testing
