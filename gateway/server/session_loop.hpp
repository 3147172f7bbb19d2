#pragma once
/// Serves all connections that one http_server has on one event loop: lists them, checks their
/// timeouts and ends them at shutdown. It checks them four times a second, which costs less than a
/// timer for each. All functions are called on the loop's thread, except the constructor and
/// start().

#include <array>
#include <atomic>
#include <boost/asio/steady_timer.hpp>
#include <boost/intrusive/list.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/ports.hpp"
#include "config/metric.hpp"
#include "gateway/server/caller_accounts.hpp"
#include "gateway/server/http_application.hpp"
#include "gateway/server/http_limits.hpp"
#include "gateway/server/request_workspace.hpp"

namespace resalehub {

struct http_server_metrics {
  metric_list all;
  counter accepted{all, "resalehub_connections_accepted_total", "Connections of clients."};
  counter rejected{all, "resalehub_connections_rejected_total",
                   "Connections that were refused because of a limit."};
  counter aborted_requests{all, "resalehub_requests_aborted_total",
                           "Clients that disconnected while they sent a request."};
  counter timed_out{all, "resalehub_requests_timed_out_total",
                    "Requests that took too long to arrive."};
  counter handshakes_failed{all, "resalehub_tls_handshakes_failed_total",
                            "TLS handshakes that failed."};
  counter write_timeouts{all, "resalehub_client_write_timeouts_total",
                         "Clients that did not read their response in time."};
  counter websockets{all, "resalehub_websockets_opened_total",
                     "WebSocket connections that were opened."};
  counter slow_consumers{
      all, "resalehub_slow_websockets_closed_total",
      "WebSocket connections that were closed because the client read too slowly."};
};

/// State that an http_server shares with all its sessions. Application, clock and entropy must
/// outlive the server.
struct http_server_context {
  http_application& application;
  clock_port& clock;
  entropy_port& entropy;
  http_limits limits;
  http_server_metrics metrics = {};
  caller_accounts accounts{limits, clock, metrics.all};
};

using session_list_hook =
    boost::intrusive::list_base_hook<boost::intrusive::link_mode<boost::intrusive::auto_unlink>>;

/// An HTTP or WebSocket connection, as session_loop sees it. Its functions must not destroy the
/// session before they return.
class server_session : public session_list_hook {
 public:
  virtual ~server_session() = default;
  virtual void check_timeouts(std::int64_t now_us) = 0;
  virtual void drain() = 0;  ///< ends the session after the running request
  virtual void close_now() = 0;
  virtual void give_way() = 0;  ///< ends the session soon if one of its holdings is revoked
};

class session_loop : public std::enable_shared_from_this<session_loop> {
 public:
  session_loop(std::shared_ptr<http_server_context> context, loop_executor executor);

  /// Drains all sessions and closes those that are left after `within`. Then calls `drained` on
  /// this loop.
  void stop(milliseconds within, std::function<void()> drained);
  bool stopping() const { return stopping_; }

  /// Timeouts are checked only while the loop has sessions, so an unused loop never wakes.
  void add_session(server_session& session);
  /// Makes the loop call `give_way` of the holder.
  void wake_on_revocation(holding& held, std::weak_ptr<server_session> holder) const;
  std::unique_ptr<request_workspace> borrow_workspace();
  void return_workspace(std::unique_ptr<request_workspace> work);

  loop_executor executor() const { return executor_; }
  const http_limits& limits() const { return context_->limits; }
  http_application& application() const { return context_->application; }
  http_server_metrics& metrics() const { return context_->metrics; }
  std::shared_ptr<caller_accounts> accounts() const { return {context_, &context_->accounts}; }
  std::int64_t now_us() const { return context_->clock.monotonic_us(); }
  std::string_view date_header();  ///< value of the Date header
  /// Sets `id` to a new, unique request id of 32 hexadecimal digits.
  void assign_request_id(std::string& id);

 private:
  using session_list =
      boost::intrusive::list<server_session, boost::intrusive::constant_time_size<false>>;

  void schedule_timeout_check(milliseconds after);
  void check_timeouts();
  void finish_stop();

  std::shared_ptr<http_server_context> context_;
  loop_executor executor_;
  boost::asio::basic_waitable_timer<
      std::chrono::steady_clock, boost::asio::wait_traits<std::chrono::steady_clock>, loop_executor>
      timer_;
  session_list sessions_;
  std::vector<std::unique_ptr<request_workspace>> spare_workspaces_;
  std::string date_;
  std::int64_t date_second_ = -1;
  std::array<std::uint64_t, 2> id_seed_{};
  std::uint64_t ids_given_ = 0;
  bool is_check_scheduled_ = false;
  bool stopping_ = false;
  bool closed_sessions_ = false;  ///< the last timeout check has closed the remaining sessions
  std::int64_t close_deadline_us_ = 0;
  std::function<void()> drained_;
};

}  // namespace resalehub
