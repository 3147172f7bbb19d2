#pragma once
/// Requests to Stripe's API, for the two drivers of stripe.hpp. A request has one of three
/// outcomes: an object, a definite refusal, or an unknown outcome. The drivers see only the first
/// two. An unknown outcome ends the call of the port with a retryable problem, and the outbox
/// repeats the call from its start. A call starts on an actor's thread and continues on the
/// client's.

#include <atomic>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/request.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/providers/async_client.hpp"

namespace resalehub::stripe {

struct account_settings {
  std::string api_url;
  std::string api_key;
  bool is_live;
  std::string webhook_secret;
  std::string connect_webhook_secret;
  std::string site_url;
  milliseconds timeout;
  secret_key bank_key = {};  ///< `secrets::bank`, which is known only after the node has started
};

/// A JSON value from Stripe. A path is like "error/code". A missing or null value reads as empty.
class api_object {
 public:
  static api_object parse(std::string_view json);

  std::string text(const std::string& path = {}) const;
  std::int64_t number(const std::string& path) const;
  bool is_true(const std::string& path) const { return text(path) == "true"; }
  api_object member(const std::string& path) const;
  std::vector<api_object> items(const std::string& path) const;

  bool is_refusal() const { return !text("error/type").empty(); }
  /// Returns the most specific code of the error at this path.
  std::string error_code(const std::string& path = "error") const;
  /// Returns the entity for which we created this object (`owner_parameter`), or none.
  entity_id owner() const;
  /// Returns the key with which `create_once` created this object, or an empty text.
  std::string key() const { return text("metadata/resalehub_key"); }

 private:
  /// Strings, numbers and booleans as text, by their path with a slash at its end.
  std::map<std::string, std::string> values_;
};

using form = std::map<std::string, std::string>;
form::value_type owner_parameter(const entity_id& owner);
/// Returns the parameters with `amount` and `currency` added.
form with_amount(const money& amount, form parameters);

struct api_request {
  std::string path;
  form parameters = {};
  std::string idempotency_key = {};
  std::string connected_account = {};  ///< empty: the marketplace's own account
};

class port_call;

/// An external port that passes each call to a function.
class api_port final : public external_port {
 public:
  using handler = void (*)(const port_call& call, const std::string& request);
  api_port(handler handle, account_settings settings, async_client& client, const clock_port& clock)
      : handle_(handle), settings_(std::move(settings)), client_(client), clock_(clock) {}

  /// Ignores the deadline: each request of the call has the time `stripe.timeout_ms`.
  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override;

 private:
  friend class port_call;
  client_request make_request(const char* method, const api_request& request) const;
  result<api_object> read_response(const result<client_response>& response);

  const handler handle_;
  const account_settings settings_;
  async_client& client_;
  const clock_port& clock_;
  /// No call starts before this time, which comes from a Retry-After header.
  std::atomic<steady_instant> paused_until_{steady_instant{}};
};

/// One call of a port, which may take several requests. Each function either calls `next` or ends
/// the call with a problem. Copy it into callbacks.
class port_call {
 public:
  using on_object = std::function<void(const api_object&)>;
  using on_list = std::function<void(const std::vector<api_object>&)>;

  port_call(api_port& port, std::string key, external_port::callback done)
      : port_(port), key_(std::move(key)), done_(std::move(done)) {}

  const std::string& key() const { return key_; }
  const std::string& site_url() const { return port_.settings_.site_url; }
  const secret_key& bank_key() const { return port_.settings_.bank_key; }

  /// `next` gets the object or a refusal.
  void get(const api_request& request, on_object next) const {
    send("GET", request, std::move(next));
  }
  void post(const api_request& request, on_object next) const {
    send("POST", request, std::move(next));
  }
  /// Reads all pages of a list. A refusal counts as an unknown outcome.
  void list(api_request request, on_list next, std::vector<api_object> found = {}) const;
  /// Posts the request unless the list at its path, filtered by `filter`, has an object with its
  /// idempotency key. The key alone is not enough: Stripe forgets it after a day, and repeats a
  /// status 500 for it even if the request has taken effect.
  void create_once(api_request request, form filter, on_object next) const;
  void finish(result<std::string> outcome) const { done_(std::move(outcome)); }

 private:
  void send(const char* method, const api_request& request, on_object next) const;
  void fail(const std::string& path, problem why) const;

  api_port& port_;
  std::string key_;
  external_port::callback done_;
};

}  // namespace resalehub::stripe
