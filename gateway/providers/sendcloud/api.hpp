#pragma once
/// Requests to Sendcloud's API, for the driver in this folder. A request has one of three outcomes:
/// a success, a definite refusal, or an unknown outcome. The driver sees only the first two. An
/// unknown outcome ends the call of the port with a retryable problem, and the outbox repeats the
/// call from its start. A call starts on any thread and continues on the client's.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/ports/carrier.hpp"
#include "gateway/providers/foreign_json.hpp"
#include "gateway/providers/payment_provider.hpp"
#include "gateway/providers/request_budget.hpp"

namespace resalehub::sendcloud {

struct api_request {
  std::string method;
  std::string url;
  std::string body = {};
  bool wants_pdf = false;
  bool is_optional = false;  ///< the status 403 is a refusal, too: the account may lack the feature
};
/// Its status is 2xx, or that of a definite refusal: 400, 404, 409 or 422. It is valid during the
/// callback.
struct api_response {
  int status = 0;
  std::string_view bytes;
  foreign_json body;
  std::string links = {};  ///< the header Link, which names the next page of a list

  bool is_refusal() const { return status >= 400; }
};

/// The options, HTTP client and rate limits of all calls to Sendcloud. Any thread may use it.
struct connection {
  connection(const options& given, const provider_parts& given_parts);

  const options& set;
  const provider_parts parts;
  request_budget reads;
  request_budget writes;
};

/// One call of the port, which may take several requests. Copy it into callbacks.
class port_call {
 public:
  using on_response = std::function<void(const api_response&)>;

  /// An urgent call gets its turn first. Each request may take `sendcloud.timeout_ms`, or the time
  /// until the deadline if that is shorter.
  port_call(connection& to, std::string key, bool is_urgent, std::optional<steady_instant> deadline,
            external_port::callback done)
      : connection_(to),
        state_(
            std::make_shared<state>(state{std::move(key), std::move(done), is_urgent, deadline})) {}

  const std::string& key() const { return state_->key; }
  const options& set() const { return connection_.set; }
  instant now() const { return connection_.parts.clock.now(); }
  std::string url(const std::string& path) const { return *set().sendcloud_url + path; }

  /// Either calls `next` or ends the call with a problem.
  void send(const api_request& request, on_response next) const;
  void finish(const carrier_port::outcome& outcome) const { state_->done(packed(outcome)); }
  /// Ends the call with a retryable problem, and logs the reason.
  void fail(const std::string& reason) const;

 private:
  struct state {
    std::string key;
    external_port::callback done;
    bool is_urgent;
    std::optional<steady_instant> deadline;
  };

  milliseconds time_left() const;
  void take_response(request_budget& budget, bool is_optional,
                     const result<client_response>& response, const on_response& next) const;

  connection& connection_;
  std::shared_ptr<state> state_;
};

// Each of these ends the call exactly once.
void perform(const port_call& call, const carrier_port::find_rate& c);
void perform(const port_call& call, const carrier_port::check_parcel& c);
void perform(const port_call& call, const carrier_port::find_pickup_points& c);
void perform(const port_call& call, const carrier_port::create_label& c);
void perform(const port_call& call, const carrier_port::read_label& c);
void perform(const port_call& call, const carrier_port::cancel_label& c);
void perform(const port_call& call, const carrier_port::read_document& c);
void perform(const port_call& call, const carrier_port::list_labels& c);

/// Returns a JSON object with the members `weight` and `dimensions`.
std::string measures_of(const carrier_port::parcel& parcel);
/// Returns an empty text in place of one that is too long or not printable ASCII.
std::string if_printable(std::string value, std::size_t bytes_max);

}  // namespace resalehub::sendcloud
