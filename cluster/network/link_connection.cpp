#include "cluster/network/link_connection.hpp"

#include <netinet/tcp.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <boost/asio/buffer.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <charconv>
#include <tuple>
#include <utility>

#include "cluster/network/as_error.hpp"
#include "cluster/network/certificates.hpp"

namespace resalehub {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

/// Limit on the bytes that the kernel has accepted but not sent. Urgent messages have to wait for
/// these bytes, so the limit is low.
constexpr int kernel_unsent_bytes_max = 128 * 1024;
constexpr std::size_t batch_bytes_kept = 256 * 1024;

std::string remote_address_of(const link_socket& socket) {
  error_code error;
  const auto peer = socket.remote_endpoint(error);
  return error ? std::string{} : peer.address().to_string() + ":" + std::to_string(peer.port());
}

/// Splits `host:port` or `[IPv6 address]:port`.
bool split_address(const std::string& address, std::string& host, std::string& port) {
  const auto colon = address.rfind(':');
  if (colon == std::string::npos || colon == 0) return false;
  host = address.substr(0, colon);
  port = address.substr(colon + 1);
  if (host.front() == '[' && host.back() == ']') host = host.substr(1, host.size() - 2);
  return !host.empty() && !port.empty();
}

/// Translates a TLS error. If a certificate was refused, `session` contains the reason.
link_fault tls_fault(const error_code& error, const SSL* session) {
  switch (ERR_GET_REASON(static_cast<unsigned long>(error.value()))) {
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE: return link_fault::no_certificate;
    case SSL_R_CERTIFICATE_VERIFY_FAILED: break;
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_TLSV1_ALERT_DECRYPT_ERROR: return link_fault::refused_by_peer;
    default: return link_fault::protocol_error;
  }
  const auto verified = SSL_get_verify_result(session);
  const bool is_expired =
      verified == X509_V_ERR_CERT_HAS_EXPIRED || verified == X509_V_ERR_CERT_NOT_YET_VALID;
  return is_expired ? link_fault::expired : link_fault::foreign_authority;
}

}  // namespace

link_connection::link_connection(link_socket socket, ssl_ctx_st* tls, clock_port& clock,
                                 link_metrics& metrics)
    : socket_(std::move(socket)),
      clock_(clock),
      metrics_(metrics),
      is_incoming_(socket_.is_open()),
      address_(is_incoming_ ? remote_address_of(socket_) : std::string{}),
      last_received_us_(clock.monotonic_us()) {
  if (tls == nullptr) return;
  auto* session = SSL_new(tls);  // the session keeps this context, even after a reload
  check(session != nullptr, "OpenSSL creates a session");
  tls_.emplace(socket_, session);
}

// -- handshake ------------------------------------------------------------------------------------

link_task<std::vector<tcp::endpoint>> link_connection::resolve(std::string address) {
  std::vector<tcp::endpoint> endpoints;
  std::string host, port;
  if (!split_address(address, host, port)) co_return endpoints;
  error_code not_numeric;
  const auto numeric = asio::ip::make_address(host, not_numeric);
  if (!not_numeric) {  // a numeric address needs no name server
    std::uint16_t number = 0;
    std::from_chars(port.data(), port.data() + port.size(), number);
    endpoints.emplace_back(numeric, number);
    co_return endpoints;
  }
  asio::ip::basic_resolver<tcp, link_executor> resolver(socket_.get_executor());
  auto [error, found] = co_await resolver.async_resolve(host, port, as_error);
  for (const auto& entry : found) endpoints.push_back(entry.endpoint());
  co_return endpoints;
}

link_task<link_fault> link_connection::connect(std::string address) {
  address_ = address;
  const auto endpoints = co_await resolve(std::move(address));
  error_code error = asio::error::host_not_found;
  for (const auto& endpoint : endpoints) {
    if (is_closed_) co_return link_fault::handshake_timeout;
    error_code ignored;
    socket_.close(ignored);
    std::tie(error) = co_await socket_.async_connect(endpoint, as_error);
    if (!error) break;
  }
  if (error || is_closed_) co_return link_fault::unreachable;
  auto fault = co_await start_tls(asio::ssl::stream_base::client);
  co_return fault;
}

link_task<link_fault> link_connection::start_tls_as_server() {
  return start_tls(asio::ssl::stream_base::server);
}

link_task<link_fault> link_connection::start_tls(asio::ssl::stream_base::handshake_type side) {
  const auto unsuitable = configure_socket();
  if (unsuitable != link_fault::none || !tls_) co_return unsuitable;
  auto [error] = co_await tls_->async_handshake(side, as_error);
  if (error) co_return fault_from_error(error);
  last_received_us_ = clock_.monotonic_us();
  co_return link_fault::none;
}

/// Sets the socket's options. Refuses a connection without TLS unless both ends are on this
/// machine.
link_fault link_connection::configure_socket() {
  error_code error;
  socket_.set_option(tcp::no_delay(true), error);
  using unsent_bytes = asio::detail::socket_option::integer<IPPROTO_TCP, TCP_NOTSENT_LOWAT>;
  if (!error) socket_.set_option(unsent_bytes(kernel_unsent_bytes_max), error);
  const auto local = error ? tcp::endpoint{} : socket_.local_endpoint(error);
  const auto remote = error ? tcp::endpoint{} : socket_.remote_endpoint(error);
  if (error) return link_fault::connection_lost;
  const bool is_loopback = local.address().is_loopback() && remote.address().is_loopback();
  return tls_ || is_loopback ? link_fault::none : link_fault::not_loopback;
}

std::optional<std::string> link_connection::peer_certificate_name() const {
  if (!tls_) return std::nullopt;
  auto* session = const_cast<link_connection*>(this)->tls_->native_handle();
  const auto* certificate = SSL_get0_peer_certificate(session);
  return certificate == nullptr ? std::string{} : node_name_in_certificate(certificate);
}

void link_connection::move_to(const link_executor& thread) {
  if (thread == socket_.get_executor()) return;
  error_code error;
  const auto protocol = socket_.local_endpoint(error).protocol();
  const auto descriptor = socket_.release(error);
  socket_ = link_socket(thread);
  socket_.assign(protocol, descriptor, error);
  if (error) ::close(descriptor);
}

link_fault link_connection::fault_from_error(const error_code& error) {
  if (tls_ && error.category() == asio::error::get_ssl_category())
    return tls_fault(error, tls_->native_handle());
  return link_fault::connection_lost;
}

// -- receiving ------------------------------------------------------------------------------------

link_task<link_fault> link_connection::read_frame(std::string_view& payload) {
  for (;;) {
    if (const auto frame = incoming_.take()) {
      payload = *frame;
      co_return link_fault::none;
    }
    auto fault = co_await receive();
    if (fault != link_fault::none) co_return fault;
  }
}

link_task<link_fault> link_connection::receive() {
  if (incoming_.exceeds_limit())
    co_return !tls_ && incoming_.begins_like_tls() ? link_fault::unexpected_tls
                                                   : link_fault::large_frame;
  const auto space = incoming_.receive_buffer();
  const auto buffer = asio::buffer(space.data(), space.size());
  error_code error;
  std::size_t count = 0;
  if (tls_) std::tie(error, count) = co_await tls_->async_read_some(buffer, as_error);
  else std::tie(error, count) = co_await socket_.async_read_some(buffer, as_error);
  if (error) co_return fault_from_error(error);
  last_received_us_ = clock_.monotonic_us();
  incoming_.on_bytes_received(count);
  metrics_.bytes_received.fetch_add(count, std::memory_order_relaxed);
  co_return link_fault::none;
}

// -- sending --------------------------------------------------------------------------------------

link_task<link_fault> link_connection::write(std::string_view frames) {
  last_sent_us_ = clock_.monotonic_us();
  const auto buffer = asio::buffer(frames.data(), frames.size());
  error_code error;
  std::size_t count = 0;
  if (tls_) std::tie(error, count) = co_await asio::async_write(*tls_, buffer, as_error);
  else std::tie(error, count) = co_await asio::async_write(socket_, buffer, as_error);
  metrics_.bytes_sent.fetch_add(count, std::memory_order_relaxed);
  co_return error ? fault_from_error(error) : link_fault::none;
}

void link_connection::start_sending(link_queue& queue) {
  queue_ = &queue;
  state = phase::established;
  send_queued_messages();
}

void link_connection::send_queued_messages() {
  if (state != phase::established || is_closed_) return;
  if (std::exchange(is_sending_, true)) return;
  asio::co_spawn(socket_.get_executor(), send_batches(shared_from_this()), asio::detached);
}

void link_connection::send_heartbeat() {
  if (is_sending_) return;
  heartbeat_due_ = true;
  send_queued_messages();
}

/// `self` keeps the connection alive until the last write has ended.
link_task<void> link_connection::send_batches(std::shared_ptr<link_connection> self) {
  while (!self->is_closed_) {
    std::size_t count = 0;
    batch_.clear();
    if_open([&] { count = queue_->take_batch(batch_); });
    if (count == 0 && !heartbeat_due_) break;
    if (count == 0) append_frame(batch_, {});
    heartbeat_due_ = false;
    auto fault = co_await write(batch_);
    if (fault != link_fault::none) break;  // the pending read fails, too, and reports the fault
    metrics_.messages_sent.fetch_add(count, std::memory_order_relaxed);
    if (batch_.capacity() > batch_bytes_kept) std::string().swap(batch_);
  }
  is_sending_ = false;
}

void link_connection::close(link_fault reason) {
  if (close_reason_ == link_fault::none) close_reason_ = reason;
  if_open([this] { is_closed_ = true; });
  asio::dispatch(socket_.get_executor(), [self = shared_from_this(), reason] {
    error_code ignored;
    // A silent peer may still receive. An orderly close would wait behind the bytes that it has not
    // acknowledged, but a reset tells it at once.
    if (reason == link_fault::heartbeat_timeout)
      self->socket_.set_option(tcp::socket::linger(true, 0), ignored);
    self->socket_.close(ignored);
  });
}

}  // namespace resalehub
