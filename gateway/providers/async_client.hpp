#pragma once
/// Sends HTTP requests without blocking the caller; any thread may call `send`. One thread drives
/// all connections of a client through libcurl's multi interface. Each external port has a client
/// of its own, so a slow service delays no other one, and a customer's URL never reuses a
/// connection to a private address.

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include "base/ports.hpp"
#include "base/result.hpp"
#include "gateway/providers/public_address.hpp"
#include "gateway/server/client_request.hpp"

namespace resalehub {

struct async_client_options {
  std::size_t connections_max;  ///< requests that run at the same time
  std::size_t queued_max;       ///< requests that wait for a connection
  address_policy addresses;
};

class async_client {
 public:
  using callback = std::function<void(result<client_response>)>;

  async_client(const async_client_options& limits, const clock_port& clock);
  ~async_client();

  /// Calls `done` exactly once, on the client's thread or before returning. `done` must not block,
  /// and may call `send`. It gets the response, whatever its status is, or one of these problems:
  /// - provider_error: there is no complete response. The server may have processed the request.
  /// - forbidden: the address policy allows no address of the host. Nothing was sent.
  /// - overloaded: the queue is full, the request has waited there for its timeout (which starts
  ///   again when it leaves the queue), or the client was stopped.
  void send(client_request request, callback done);

  /// Fails all unfinished and all later requests, and ends the thread.
  void stop();

 private:
  struct queued_request {
    client_request request;
    callback done;
    steady_instant expires_at;
  };
  struct running_request;

  void run();
  bool is_stopped();
  std::optional<queued_request> take_from_queue(steady_instant now);
  void start_queued_requests();
  void finish_ended_requests();
  void fail_unfinished_requests();

  const async_client_options options_;
  const clock_port& clock_;
  std::unique_ptr<void, void (*)(void*)> multi_;  ///< the libcurl handle (a CURLM*)
  /// By their libcurl handle. Only the client's thread uses them.
  std::map<void*, std::unique_ptr<running_request>> running_;
  std::mutex mutex_;  ///< guards the next two members
  std::deque<queued_request> queue_;
  bool is_stopped_ = false;
  std::thread thread_;
};

}  // namespace resalehub
