#pragma once
/// One connection to another node: a TCP socket, TLS on top of it, and frames in both directions.
/// `link_loop` decides which nodes to connect to and what to send. It is used on the links' first
/// thread, except that it sends and receives on the thread of `move_to`. At most one read and one
/// write are pending at any time.

#include <atomic>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/basic_stream_socket.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/ports.hpp"
#include "cluster/network/link_frames.hpp"
#include "cluster/network/link_handshake.hpp"
#include "cluster/network/link_queue.hpp"

namespace resalehub {

using link_executor = boost::asio::io_context::executor_type;
template <class T>
using link_task = boost::asio::awaitable<T, link_executor>;
using link_socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, link_executor>;

class link_connection : public std::enable_shared_from_this<link_connection> {
 public:
  enum class phase : std::uint8_t { handshake, join_request, established };

  /// `socket` is either an accepted connection, or closed; then call `connect`. `tls` is null for a
  /// connection without TLS.
  link_connection(link_socket socket, ssl_ctx_st* tls, clock_port& clock, link_metrics& metrics);

  // -- handshake ---
  /// Connects to host:port and makes the TLS handshake as the client.
  link_task<link_fault> connect(std::string address);
  /// Makes the TLS handshake as the server.
  link_task<link_fault> start_tls_as_server();
  /// Returns the node name in the peer's certificate, after the TLS handshake; nothing without TLS.
  std::optional<std::string> peer_certificate_name() const;
  /// Call this while no read or write is pending. Closes the connection if it fails.
  void move_to(const link_executor& thread);

  // -- receiving ---
  void set_frame_bytes_max(std::size_t bytes_max) { incoming_.set_payload_bytes_max(bytes_max); }
  /// Waits for the next frame; its payload is valid until the next read.
  link_task<link_fault> read_frame(std::string_view& payload);
  /// Returns the next frame if it has been received already.
  std::optional<std::string_view> take_frame() { return incoming_.take(); }
  /// Waits until more bytes have arrived. `take_frame` may then return a frame.
  link_task<link_fault> receive();
  std::int64_t last_received_us() const { return last_received_us_; }
  /// Call after this process was suspended for `pause_us`: that time then does not count as silence
  /// of the peer.
  void discount_process_suspension(std::int64_t pause_us) { last_received_us_ += pause_us; }

  // -- sending ---
  /// Sends encoded frames. The bytes must stay valid until the write completes.
  link_task<link_fault> write(std::string_view frames);
  /// Starts to send the messages in `queue`, which must outlive the connection.
  void start_sending(link_queue& queue);
  /// Starts to send what is in the queue. Call when a message was added to the empty queue.
  void send_queued_messages();
  /// Sends an empty frame, unless other frames are being sent.
  void send_heartbeat();
  std::int64_t last_sent_us() const { return last_sent_us_; }

  // -- end ---
  /// Closes the socket, so that pending reads and writes fail. The first reason is kept.
  void close(link_fault reason);
  bool is_closed() const { return is_closed_; }
  /// Calls `act` unless the connection is closed. `close` waits for it, so an old connection cannot
  /// take or deliver messages after the next one has begun.
  void if_open(const auto& act) {
    const std::lock_guard lock(closing_mutex_);
    if (!is_closed_) act();
  }
  /// Returns the reason that was given to `close`. If there is none, returns `found`, the fault
  /// that an operation returned.
  link_fault end_reason(link_fault found) const {
    return close_reason_ == link_fault::none ? found : close_reason_;
  }

  const std::string& remote_address() const { return address_; }
  bool is_incoming() const { return is_incoming_; }

  link_hello hello;  ///< the peer's hello message, once received
  phase state = phase::handshake;
  /// A connection that is not established by this time is closed.
  std::int64_t deadline_us = 0;

 private:
  using endpoint = boost::asio::ip::tcp::endpoint;

  link_task<std::vector<endpoint>> resolve(std::string address);
  link_task<link_fault> start_tls(boost::asio::ssl::stream_base::handshake_type side);
  link_fault configure_socket();
  link_fault fault_from_error(const boost::system::error_code& error);
  link_task<void> send_batches(std::shared_ptr<link_connection> self);

  link_socket socket_;
  std::optional<boost::asio::ssl::stream<link_socket&>> tls_;
  clock_port& clock_;
  link_metrics& metrics_;
  const bool is_incoming_;
  std::string address_;
  std::mutex closing_mutex_;
  std::atomic<bool> is_closed_ = false;
  link_fault close_reason_ = link_fault::none;

  frame_reader incoming_{hello_bytes_max};
  std::atomic<std::int64_t> last_received_us_;

  link_queue* queue_ = nullptr;
  std::string batch_;
  std::atomic<std::int64_t> last_sent_us_ = 0;
  bool is_sending_ = false;
  bool heartbeat_due_ = false;
};

}  // namespace resalehub
