#pragma once
/// The gateway without sockets and nodes: requests are passed to it as values, and entities run in
/// memory (in_memory_entities.hpp). Use it for tests of routes, handlers and live channels. One
/// thread, and those that hash passwords.

#include <boost/asio/io_context.hpp>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "actors/market/settings_copy.hpp"
#include "gateway/gateway.hpp"
#include "tests/support/in_memory_entities.hpp"

namespace resalehub::testing {

using json = nlohmann::json;

class manual_clock final : public clock_port {
 public:
  instant at{1'800'000'000'000};
  instant now() const override { return at; }
  std::int64_t monotonic_us() const override { return at.unix_ms * 1000; }
};

class counted_entropy final : public entropy_port {
 public:
  std::uint64_t next() override { return ++count_ * 0x9e3779b97f4a7c15ULL; }
  void fill_with_random_bytes(void* bytes, std::size_t count) override;

 private:
  std::uint64_t count_ = 0;
};

class fake_node_status final : public node_status {
 public:
  bool is_ready = true;
  bool ready() const override { return is_ready; }
  std::string metrics_text() const override { return "resalehub_up 1\n"; }
  void count_request(std::string_view, std::string_view, int, std::int64_t) override {}
};

/// The parts of a request besides method and path.
struct request_parts {
  std::string token;
  std::string key;
  json body = json::value_t::discarded;  ///< discarded: send `raw_body`
  std::string raw_body;
  std::map<std::string, std::string> fields;
  std::string address = "192.0.2.1";  ///< the client's IP address
  bool uses_tls = false;
};

struct received_response {
  int status = 0;
  json body;
  std::map<std::string, std::string> fields;
  std::string text;
  /// The cookies that the response sets, with their attributes. A deleted one has an empty value.
  std::map<std::string, std::string> cookies;
  std::string code() const { return body.is_object() ? body.value("code", "") : ""; }
};

class recording_sender final : public websocket_sender {
 public:
  explicit recording_sender(loop_executor loop) : loop_(loop) {}
  void send(std::shared_ptr<const std::string> text) override {
    if (closed == 0) sent.push_back(json::parse(*text));
  }
  void close(std::uint16_t code, std::string_view) override {
    if (closed == 0) closed = code;
  }
  loop_executor executor() const override { return loop_; }

  std::vector<json> sent;
  std::uint16_t closed = 0;

 private:
  loop_executor loop_;
};

/// The client's end of a WebSocket connection.
struct live_client {
  std::unique_ptr<websocket_handler> session;
  std::shared_ptr<recording_sender> sender;
  /// The messages that came since the last call.
  std::vector<json> take_messages() { return std::exchange(sender->sent, {}); }
};

class gateway_fixture {
 public:
  explicit gateway_fixture(gateway_options options = fast_test_options());
  ~gateway_fixture();

  static gateway_options fast_test_options();

  received_response call(const std::string& method, const std::string& target,
                         request_parts with = {});
  received_response admin(const std::string& method, const std::string& target,
                          request_parts with = {});
  received_response upgrade(const std::string& target, live_client& client,
                            std::map<std::string, std::string> fields = {});
  void send(live_client& client, const json& message);
  /// Runs the tasks that are waiting on the loop.
  void run_ready_work();
  /// Replaces the gateway by a new one, as if the client were connected to another node now.
  void switch_to_other_node();

  /// Returns the header with which a browser sends the cookies of this response.
  static std::string cookie_header(const received_response& response);

  struct account {
    std::string id, token, refresh, email;
  };
  /// Five people share a network address, because a sixth would need a proof of work.
  account sign_up(const std::string& name);
  /// Gives the account an authenticator app, which its session has then proved.
  void add_second_factor(const account& person);
  account sign_up_staff(const std::string& name, const std::string& role);
  /// Creates and publishes a listing that repeats no other. `other` replaces fields of the request.
  json sell(const account& seller, std::int64_t price, std::int64_t quantity,
            const json& other = json::object());
  std::string fresh_key() { return "key-" + std::to_string(++keys_); }

  manual_clock clock;
  counted_entropy entropy;
  fake_node_status node;
  resalehub::market::settings_copy settings;
  in_memory_entities market{clock};
  boost::asio::io_context loop;
  std::unique_ptr<gateway> tested_gateway;

 private:
  void create_gateway();
  http_request request_of(const std::string& method, const std::string& target,
                          const request_parts& with);
  template <class Answer>
  Answer run(task<Answer> work);

  gateway_options options_;
  int keys_ = 0;
  int sign_ups_ = 0;
};

}  // namespace resalehub::testing
