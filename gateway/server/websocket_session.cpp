#include "gateway/server/websocket_session.hpp"

#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/websocket/rfc6455.hpp>
#include <boost/beast/websocket/stream.hpp>
#include <utility>
#include <vector>

#include "base/utf8.hpp"
#include "cluster/network/as_error.hpp"
#include "gateway/server/websocket_transport.hpp"

namespace resalehub {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
using websocket = beast::websocket::stream<websocket_transport, false>;
using boost::system::error_code;

/// Queued messages are combined into one socket write until it has this size.
constexpr std::size_t write_bytes_max = 64 * 1024;
constexpr std::size_t idle_buffer_bytes_max = 4 * 1024;
constexpr std::uint16_t internal_error = 1011;
constexpr std::uint16_t service_restart = 1012;
constexpr std::uint16_t client_unresponsive = 4408;
constexpr std::uint16_t slow_consumer = 4430;

class websocket_session final : public websocket_sender,
                                public server_session,
                                public std::enable_shared_from_this<websocket_session> {
 public:
  websocket_session(std::shared_ptr<session_loop> loop, accepted_connection connection,
                    std::unique_ptr<websocket_handler> application)
      : loop_(std::move(loop)),
        caller_(std::move(connection.caller)),
        place_(std::move(connection.place)),
        buffers_(loop_->accounts()),
        handler_(std::move(application)),
        stream_(std::move(connection.socket), loop_) {}

  task<void> run(std::shared_ptr<websocket_session> self, websocket_handover start);

  void send(std::shared_ptr<const std::string> text) override;
  void close(std::uint16_t code, std::string_view reason) override;
  loop_executor executor() const override { return loop_->executor(); }

  void check_timeouts(std::int64_t now_us) override;
  void drain() override;
  void close_now() override;
  void give_way() override;

 private:
  /// The phases follow each other in this order; some may be skipped.
  enum class phase : std::uint8_t { handshake, open, close_requested, closing, over };

  task<bool> accept_handshake(websocket_handover start);
  task<void> read_messages();
  task<void> pass_to_handler(std::string_view text);
  task<void> flush_and_close();
  void schedule_flush();
  void flush();
  void await_writable();
  void encode_queued_messages();
  void start_close();
  void release_idle_buffers();
  void hold_buffers();
  void append_close_frame(const protocol_violation& violation);

  std::shared_ptr<session_loop> loop_;
  std::string caller_;
  std::unique_ptr<holding> place_;
  holding buffers_;
  std::unique_ptr<websocket_handler> handler_;
  websocket stream_;
  beast::flat_buffer received_;
  std::vector<std::shared_ptr<const std::string>> queue_;  ///< messages that are not encoded yet
  std::size_t queued_bytes_ = 0;
  phase phase_ = phase::handshake;
  bool flush_scheduled_ = false;
  bool blocked_ = false;  ///< the socket's send buffer is full
  std::uint16_t close_code_ = 0;
  std::string close_reason_;
  std::int64_t pinged_us_ = 0;
  std::int64_t close_deadline_us_ = 0;  ///< when to close the socket; set when a close begins
};

// -- the connection ---

task<void> websocket_session::run(std::shared_ptr<websocket_session> self,
                                  websocket_handover start) {
  loop_->add_session(*this);
  loop_->wake_on_revocation(*place_, self);
  loop_->wake_on_revocation(buffers_, self);
  if (!place_->hold(held_resource::connections, caller_, 1)) co_return;
  bool accepted = co_await accept_handshake(std::move(start));
  if (!accepted) co_return;
  loop_->metrics().websockets.fetch_add(1, std::memory_order_relaxed);
  phase_ = phase::open;
  handler_->opened(self);
  if (loop_->stopping()) drain();
  co_await read_messages();
  phase_ = phase::over;
  queue_.clear();
  handler_->closed();
  co_await flush_and_close();
}

/// Lets Beast answer the client's handshake. http_session has already parsed the request, so Beast
/// gets an equivalent one. Returns false if the connection has failed.
task<bool> websocket_session::accept_handshake(websocket_handover start) {
  beast::http::request<beast::http::empty_body> handshake{beast::http::verb::get, "/", 11};
  handshake.set(beast::http::field::host, "localhost");
  handshake.set(beast::http::field::connection, "Upgrade");
  handshake.set(beast::http::field::upgrade, "websocket");
  handshake.set(beast::http::field::sec_websocket_version, "13");
  handshake.set(beast::http::field::sec_websocket_key,
                std::string(start.request.field("sec-websocket-key").value_or("")));
  stream_.set_option(
      beast::websocket::stream_base::decorator([&](beast::websocket::response_type& response) {
        response.set(beast::http::field::date, std::string(loop_->date_header()));
        response.set("Request-Id", start.request.request_id);
        if (!start.accepted.subprotocol.empty())
          response.set(beast::http::field::sec_websocket_protocol, start.accepted.subprotocol);
      }));
  stream_.read_message_max(loop_->limits().websocket_message_bytes);
  stream_.auto_fragment(false);
  stream_.text(true);
  auto& transport = stream_.next_layer();
  transport.start(std::move(start.early_bytes));
  auto [error] = co_await stream_.async_accept(handshake, as_error);
  if (error) co_return false;
  stream_.set_option(
      beast::websocket::stream_base::decorator([](beast::websocket::response_type&) {}));
  // Remove Beast's Server header: attackers should not learn which library we use.
  auto& out = transport.outgoing_bytes();
  if (auto at = out.find("Server: "); at != std::string::npos)
    out.erase(at, out.find("\r\n", at) + 2 - at);
  transport.set_on_written([this] { schedule_flush(); });
  pinged_us_ = loop_->now_us();
  schedule_flush();
  co_return true;
}

task<void> websocket_session::read_messages() {
  auto& buffer = received_;
  for (;;) {
    auto [error, count] = co_await stream_.async_read(buffer, as_error);
    if (error) break;
    if (phase_ == phase::open)
      co_await pass_to_handler({static_cast<const char*>(buffer.data().data()), buffer.size()});
    buffer.clear();
    if (buffer.capacity() > idle_buffer_bytes_max) buffer.shrink_to_fit();
  }
  if (const auto& violation = stream_.next_layer().violation();
      violation && phase_ < phase::closing)
    append_close_frame(*violation);
}

task<void> websocket_session::pass_to_handler(std::string_view text) {
  bool threw = false;
  try {
    co_await handler_->receive(text);
  } catch (const std::exception&) {
    threw = true;
  }
  if (threw) close(internal_error, "internal");
}

/// Writes the remaining frames and gives the client time to read them before the socket is closed.
task<void> websocket_session::flush_and_close() {
  auto& socket = stream_.next_layer().socket();
  auto& out = stream_.next_layer().outgoing_bytes();
  close_deadline_us_ = loop_->now_us() + loop_->limits().websocket_close_ms * 1000;
  error_code error;
  flush();
  while (!out.empty() && socket.is_open()) {
    auto [late] = co_await socket.async_wait(tcp_socket::wait_write, as_error);
    if (late) break;
    blocked_ = false;
    flush();
  }
  socket.shutdown_send(error);
  std::array<char, 2048> unread;
  while (!error || error == asio::error::would_block) {
    auto [late] = co_await socket.async_wait(tcp_socket::wait_read, as_error);
    if (late) break;
    do socket.read_some(asio::buffer(unread), error);
    while (!error && loop_->now_us() < close_deadline_us_);
  }
  socket.close(error);
}

// -- sending ---

void websocket_session::send(std::shared_ptr<const std::string> text) {
  if (phase_ != phase::open) return;
  queued_bytes_ += text->size();
  queue_.push_back(std::move(text));
  if (queued_bytes_ + stream_.next_layer().outgoing_bytes().size() <=
      loop_->limits().websocket_queue_bytes)
    return schedule_flush();
  loop_->metrics().slow_consumers.fetch_add(1, std::memory_order_relaxed);
  std::vector<std::shared_ptr<const std::string>>().swap(queue_);
  queued_bytes_ = 0;
  close(slow_consumer, "slow consumer");
}

void websocket_session::close(std::uint16_t code, std::string_view reason) {
  if (phase_ != phase::open) return;
  phase_ = phase::close_requested;
  close_code_ = code;
  close_reason_ = utf8_prefix(reason, 123);
  close_deadline_us_ = loop_->now_us() + 1000 * (blocked_ ? loop_->limits().write_ms
                                                          : loop_->limits().websocket_close_ms);
  schedule_flush();
}

/// Flushes after the current handler, so that all messages that it sends go out in one write.
void websocket_session::schedule_flush() {
  if (std::exchange(flush_scheduled_, true)) return;
  asio::post(loop_->executor(), [self = shared_from_this()] {
    self->flush_scheduled_ = false;
    self->flush();
  });
}

void websocket_session::flush() {
  auto& out = stream_.next_layer().outgoing_bytes();
  while (!blocked_) {
    if (out.empty()) encode_queued_messages();
    if (out.empty()) return;
    error_code error;
    auto count = stream_.next_layer().socket().write_some(asio::buffer(out), error);
    out.erase(0, count);
    if (error == asio::error::would_block) return await_writable();
    if (error) return close_now();
  }
}

void websocket_session::await_writable() {
  blocked_ = true;
  if (phase_ == phase::over) return;  // flush_and_close() waits for the socket itself
  stream_.next_layer().socket().async_wait(tcp_socket::wait_write,
                                           [self = shared_from_this()](error_code error) {
                                             self->blocked_ = false;
                                             if (!error) self->flush();
                                           });
}

/// Encodes queued messages as frames, enough for one write. After the last message, starts the
/// close if one was requested.
void websocket_session::encode_queued_messages() {
  auto& out = stream_.next_layer().outgoing_bytes();
  if (out.capacity() > write_bytes_max) std::string().swap(out);
  if (phase_ != phase::open && phase_ != phase::close_requested) return;
  // Writing a frame calls schedule_flush(). Suppress that here, because the caller flushes anyway.
  auto scheduled = std::exchange(flush_scheduled_, true);
  std::size_t taken = 0;
  while (taken < queue_.size() && out.size() < write_bytes_max) {
    const auto& text = *queue_[taken++];
    error_code error;
    stream_.write(asio::buffer(text), error);
    queued_bytes_ -= text.size();
  }
  queue_.erase(queue_.begin(), queue_.begin() + static_cast<std::ptrdiff_t>(taken));
  flush_scheduled_ = scheduled;
  if (queue_.empty() && phase_ == phase::close_requested) start_close();
}

void websocket_session::start_close() {
  phase_ = phase::closing;
  beast::websocket::close_reason why(static_cast<beast::websocket::close_code>(close_code_),
                                     close_reason_);
  stream_.async_close(why, [self = shared_from_this()](error_code) {});
}

/// Appends the close frame that tells the client why frame_validator refused its frame. Beast
/// cannot do this, because it never received the refused frame.
void websocket_session::append_close_frame(const protocol_violation& violation) {
  auto& out = stream_.next_layer().outgoing_bytes();
  out += '\x88';
  out += static_cast<char>(2 + violation.reason.size());
  out += static_cast<char>(violation.code >> 8);
  out += static_cast<char>(violation.code & 0xFF);
  out += violation.reason;
}

// -- timeouts and shutdown, called by the loop ---

void websocket_session::check_timeouts(std::int64_t now_us) {
  const auto& limits = loop_->limits();
  hold_buffers();
  if (phase_ >= phase::close_requested) {
    if (now_us >= close_deadline_us_) close_now();
    return;
  }
  if (phase_ != phase::open) return;
  if (now_us - stream_.next_layer().last_received_us() >= limits.websocket_dead_ms * 1000)
    return close(client_unresponsive, "no answer");
  if (now_us - pinged_us_ < limits.websocket_ping_ms * 1000) return;
  pinged_us_ = now_us;
  release_idle_buffers();
  error_code error;
  stream_.ping({}, error);
}

/// Frees the send buffers of an idle connection.
void websocket_session::release_idle_buffers() {
  auto& out = stream_.next_layer().outgoing_bytes();
  if (out.empty()) std::string().swap(out);
  if (queue_.empty()) queue_.shrink_to_fit();
}

/// Counts the buffers while the client is slow to read, or to send a large message.
void websocket_session::hold_buffers() {
  auto bytes = received_.capacity() > idle_buffer_bytes_max ? received_.capacity() : 0;
  if (blocked_)
    bytes +=
        queued_bytes_ + stream_.next_layer().outgoing_bytes().capacity() + blocked_socket_bytes;
  if (bytes == buffers_.amount() || buffers_.is_revoked()) return;
  if (bytes == 0) buffers_.release();
  else if (!buffers_.hold(held_resource::buffers, caller_, bytes)) give_way();
}

void websocket_session::give_way() {
  if (place_->is_revoked() || buffers_.is_revoked()) stream_.next_layer().socket().reset();
}

void websocket_session::drain() {
  if (phase_ != phase::open) return;
  handler_->draining();
  close(service_restart, "restart");
}

void websocket_session::close_now() {
  error_code ignored;
  stream_.next_layer().socket().close(ignored);
}

}  // namespace

void start_websocket(std::shared_ptr<session_loop> loop, accepted_connection connection,
                     websocket_handover start) {
  auto executor = loop->executor();
  auto session = std::make_shared<websocket_session>(std::move(loop), std::move(connection),
                                                     std::move(start.accepted.session));
  asio::co_spawn(executor, session->run(session, std::move(start)), asio::detached);
}

}  // namespace resalehub
