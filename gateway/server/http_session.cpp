#include "gateway/server/http_session.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <exception>
#include <utility>

#include "base/text.hpp"
#include "cluster/network/as_error.hpp"
#include "gateway/server/client_address.hpp"
#include "gateway/server/request_target.hpp"
#include "gateway/server/websocket_handshake.hpp"
#include "gateway/server/websocket_session.hpp"

namespace resalehub {
namespace {

problem body_too_large_problem(std::uint64_t bytes_max) {
  constexpr std::uint64_t mib = 1 << 20;
  const auto limit = bytes_max % mib == 0 ? std::to_string(bytes_max / mib) + " MiB"
                                          : std::to_string(bytes_max) + " bytes";
  return problem{code::payload_too_large, "The body is too large: it may have up to " + limit + "."}
      .with("max_bytes", static_cast<std::int64_t>(bytes_max));
}

namespace asio = boost::asio;

/// Queued responses are written to the socket as soon as they exceed this size.
constexpr std::size_t queued_bytes_max = 64 * 1024;
constexpr std::size_t body_read_bytes = 32 * 1024;
/// Smaller buffers count only when a check of the timeouts finds them waiting.
constexpr std::size_t large_buffer_bytes = 64 * 1024;
/// The parsed head, and the coroutines of a session.
constexpr std::size_t request_overhead_bytes = 8 * 1024;
constexpr std::string_view continue_bytes = "HTTP/1.1 100 Continue\r\n\r\n";
constexpr std::string_view short_memory_detail =
    "The server is short of memory. Send fewer large requests at a time.";
constexpr std::string_view supported_methods = "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS";

}  // namespace

// -- the connection ---

http_session::http_session(std::shared_ptr<session_loop> loop, accepted_connection connection)
    : loop_(std::move(loop)),
      socket_(std::move(connection.socket)),
      remote_address_(std::move(connection.remote_address)),
      peer_caller_(std::move(connection.caller)),
      place_(std::move(connection.place)),
      buffers_(loop_->accounts()) {}

void http_session::start(std::shared_ptr<session_loop> loop, accepted_connection connection) {
  auto executor = loop->executor();
  const auto wait = connection.wait;
  auto self = std::make_shared<http_session>(std::move(loop), std::move(connection));
  asio::co_spawn(executor, self->run(self, wait), asio::detached);
}

void http_session::reject_as_overloaded(std::shared_ptr<session_loop> loop,
                                        accepted_connection connection) {
  auto executor = loop->executor();
  auto self = std::make_shared<http_session>(std::move(loop), std::move(connection));
  asio::co_spawn(executor, self->send_overloaded(self), asio::detached);
}

task<void> http_session::run(std::shared_ptr<http_session>, milliseconds wait) {
  loop_->add_session(*this);
  loop_->wake_on_revocation(*place_, weak_from_this());
  loop_->wake_on_revocation(buffers_, weak_from_this());
  if (loop_->stopping() || place_->is_revoked()) open_ = false;
  if (open_ && wait.count() > 0) {
    enter_phase(phase::idle, wait.count());  // its timeout ends the wait
    co_await socket_.async_wait(tcp_socket::wait_error, as_error);
    open_ = open_ && expired_;
  }
  if (open_ && socket_.is_tls()) co_await perform_tls_handshake();
  for (auto served = requests_; open_;) {
    enter_phase(phase::idle, loop_->limits().idle_ms);
    // Waiting costs system calls, and a busy client's next request arrives while others are served.
    if (std::exchange(served, requests_) != requests_)
      co_await asio::post(loop_->executor(), as_error);
    else if (std::get<0>(co_await socket_.async_wait(tcp_socket::wait_read, as_error))) break;
    if (expired_ || !open_) break;
    co_await serve_requests();
  }
  if (lingers_ && !place_->is_revoked()) co_await wait_for_client_close();
  boost::system::error_code ignored;
  socket_.close(ignored);
}

task<void> http_session::send_overloaded(std::shared_ptr<http_session>) {
  loop_->add_session(*this);
  workspace_ = loop_->borrow_workspace();
  // A reused workspace still contains another client's request.
  workspace_->request = http_request{};
  workspace_->request.remote_address = remote_address_;
  loop_->assign_request_id(workspace_->request.request_id);
  open_ = false;
  queue_response(to_response(problem{code::overloaded, "There are too many connections."},
                             workspace_->request));
  try_flush();
  loop_->return_workspace(std::move(workspace_));
  co_await wait_for_client_close();
}

/// Performs the TLS handshake. Closes the connection if it fails or takes too long.
task<void> http_session::perform_tls_handshake() {
  enter_phase(phase::tls_handshake, loop_->limits().header_ms);
  auto direction = tcp_socket::wait_read;
  boost::system::error_code error;
  for (socket_.perform_handshake(direction, error); error == asio::error::would_block;
       socket_.perform_handshake(direction, error)) {
    auto [failed] = co_await socket_.async_wait(direction, as_error);
    if (failed || expired_) break;
  }
  if (!error) co_return;
  loop_->metrics().handshakes_failed.fetch_add(1, std::memory_order_relaxed);
  open_ = false;
}

/// Serves requests until the connection is idle or ends.
task<void> http_session::serve_requests() {
  workspace_ = loop_->borrow_workspace();
  for (bool more = true; more && receive();) {
    while (open_) {
      auto step = parse();
      if (step == parse_step::need_more) break;
      if (step == parse_step::handshake) co_await upgrade();
      if (step == parse_step::request) co_await respond();
      if (workspace_->out.size() > queued_bytes_max || !workspace_->static_out.empty())
        co_await flush();
    }
    if (!try_flush()) co_await flush();
    more = open_ && workspace_->has_begun_request();
    if (more) more = co_await await_rest_of_request();
  }
  loop_->return_workspace(std::move(workspace_));
  release_request();
}

/// Waits until the client has read the last response and closed the connection, but at most
/// limits.linger_ms. Closing a socket that has unread bytes resets the connection, and the client
/// would lose the response.
task<void> http_session::wait_for_client_close() {
  boost::system::error_code error;
  socket_.shutdown_send(error);
  enter_phase(phase::lingering, loop_->limits().linger_ms);
  std::array<char, 4096> unread;
  while (!error || error == asio::error::would_block) {
    auto [failed] = co_await socket_.async_wait(tcp_socket::wait_read, as_error);
    if (failed || expired_) co_return;
    do socket_.read_some(asio::buffer(unread), error);
    while (!error && loop_->now_us() < deadline_us_);
  }
}

// -- receiving a request ---

/// Reads the bytes that have arrived on the socket. Returns false if the client has closed the
/// connection.
bool http_session::receive() {
  auto buffer = workspace_->in.prepare(workspace_->in_body ? body_read_bytes : 1);
  boost::system::error_code error;
  auto count = socket_.read_some(asio::buffer(buffer.data(), buffer.size()), error);
  if (error == asio::error::would_block) return true;
  if (error) {
    bool in_request = workspace_->in_body || workspace_->head.has_begun();
    if (in_request) loop_->metrics().aborted_requests.fetch_add(1, std::memory_order_relaxed);
    lingers_ = false;
    open_ = false;
    return false;
  }
  workspace_->in.commit(count);
  workspace_->received_bytes += count;
  return true;
}

/// Waits for the rest of a request. Returns false if it does not arrive in time or the connection
/// fails.
task<bool> http_session::await_rest_of_request() {
  auto& work = *workspace_;
  phase_ = work.in_body ? phase::body : phase::head;
  deadline_us_ =
      work.in_body ? work.body_deadline_us : work.started_us + 1000 * loop_->limits().header_ms;
  expired_ = work.buffer_bytes() > large_buffer_bytes && !hold_buffers();
  boost::system::error_code error;
  if (!expired_) std::tie(error) = co_await socket_.async_wait(tcp_socket::wait_read, as_error);
  if (expired_) {
    if (buffers_.is_revoked()) refuse({code::overloaded, short_memory_detail});
    else if (open_) queue_timeout_response();
    try_flush();
    co_return false;
  }
  if (error) open_ = false;
  co_return !error;
}

http_session::parse_step http_session::parse() {
  auto& work = *workspace_;
  if (work.in_body) return parse_body();
  if (work.in.empty()) return parse_step::need_more;
  if (!work.head.has_begun()) {
    work.started_us = 0;
    work.received_bytes = work.in.bytes().size();
  }
  switch (work.head.read(work.in.bytes())) {
    case head_outcome::need_more:
      if (work.started_us == 0) work.started_us = loop_->now_us();
      return parse_step::need_more;
    case head_outcome::refused: return refuse(work.head.refusal());
    case head_outcome::complete: break;
  }
  copy_head_to_request();
  const auto& head = work.head.head();
  work.body.start(head);
  work.in.consume(head.size);  // the head's views stay valid until the next receive()
  if (!head.has_body()) return classify_request_or_handshake();
  work.in_body = true;
  work.body_deadline_us = loop_->now_us() + 1000 * loop_->limits().body_grace_ms;
  work.is_body_admitted = false;
  if (head.content_length > large_buffer_bytes) {
    const auto why = loop_->application().check_large_body(work.request, head.content_length);
    if (why && head.content_length > loop_->limits().body_bytes)
      return refuse({why->code, why->detail});
    work.is_body_admitted = !why;
    work.request.body.reserve(head.content_length);
    phase_ = phase::body;
    if (!hold_buffers()) return refuse({code::overloaded, short_memory_detail});
  }
  if (head.expects_continue) work.out += continue_bytes;
  return parse_body();
}

http_session::parse_step http_session::parse_body() {
  auto& work = *workspace_;
  const auto size_before = work.request.body.size();
  auto [outcome, count] = work.body.read(work.in.bytes(), work.request.body);
  work.in.consume(count);
  switch (outcome) {
    case body_outcome::need_more:
      extend_deadline(work.body_deadline_us, work.request.body.size() - size_before,
                      loop_->limits().body_grace_ms);
      return parse_step::need_more;
    case body_outcome::refused: return refuse(work.body.refusal());
    case body_outcome::complete: break;
  }
  work.in_body = false;
  return classify_request_or_handshake();
}

http_session::parse_step http_session::classify_request_or_handshake() {
  request_complete_us_ = loop_->now_us();
  const auto& request = workspace_->request;
  bool handshake =
      request.method == http_method::get && loop_->application().is_websocket_path(request.path);
  return handshake ? parse_step::handshake : parse_step::request;
}

/// Copies the head into the request. The previous request's values are overwritten, not replaced,
/// so that they keep their memory.
void http_session::copy_head_to_request() {
  const auto& head = workspace_->head.head();
  auto& request = workspace_->request;
  caller_.clear();
  request.method = head.method;
  request.path.assign(head.target.path);
  request.query.assign(head.target.query);
  request.fields.resize(head.fields.size());
  for (std::size_t i = 0; i < head.fields.size(); ++i) {
    request.fields[i].first = lowercased(head.fields[i].name);
    // The host of an absolute target replaces the Host header (RFC 9112 section 3.2.2).
    const bool overridden = !head.target.authority.empty() && request.fields[i].first == "host";
    request.fields[i].second.assign(overridden ? head.target.authority : head.fields[i].value);
  }
  request.body.clear();
  request.trace.clear();
  request.remote_address.assign(remote_address_);
  request.uses_tls = socket_.is_tls();
  apply_proxy_headers(loop_->limits().proxies, request);
  loop_->assign_request_id(request.request_id);
}

/// Responds with an error to a request that the parsers or a timeout refused.
http_session::parse_step http_session::refuse(const request_refusal& refusal) {
  auto& work = *workspace_;
  auto& request = work.request;
  request_complete_us_ = loop_->now_us();
  if (!work.in_body) {  // copy_head_to_request() has not run: copy what the parser has read
    request = {};
    request.method = work.head.head().method;
    request.remote_address = remote_address_;
    for (const auto& [name, value] : work.head.head().fields)
      if (equal_ignoring_case(name, "origin")) request.fields.emplace_back("origin", value);
    loop_->assign_request_id(request.request_id);
  }
  problem why{refusal.code, std::string(refusal.detail)};
  // Only a PUT may exceed this limit, and its route names its own.
  if (why.code == code::payload_too_large && request.method != http_method::put)
    why = body_too_large_problem(loop_->limits().body_bytes);
  auto response = to_response(why, request);
  response.close = refusal.close;
  if (refusal.code == code::method_not_allowed)
    response.fields.emplace_back("Allow", supported_methods);
  if (!refusal.close) work.in.consume(work.head.head().size);
  queue_response(std::move(response));
  return parse_step::refused;
}

// -- responding ---

task<void> http_session::respond() {
  if (workspace_->head.head().target.form == target_form::asterisk) {  // OPTIONS *
    queue_response({.status = 204, .fields = {{"Allow", std::string(supported_methods)}}});
    co_return;
  }
  if (!try_flush()) co_await flush();
  if (!open_) co_return;
  phase_ = phase::responding;
  std::optional<http_response> response;
  try {
    // In the product this is request_dispatcher::respond (gateway/routing/).
    response = co_await loop_->application().respond(workspace_->request);
  } catch (const std::exception&) {
    response = to_response(problem{code::internal, "The request could not be completed."},
                           workspace_->request);
  }
  if (workspace_->request.method != http_method::head) stream_ = response->stream;
  const bool is_chunked = workspace_->head.head().version_minor > 0;
  queue_response(std::move(*response));
  if (stream_) co_await stream_body(is_chunked);
}

task<void> http_session::stream_body(bool is_chunked) {
  hold_buffers();
  give_way();
  if (loop_->stopping()) stream_->end();
  // The client has nothing more to send, so a readable socket means that it has gone.
  socket_.async_wait(tcp_socket::wait_read,
                     [weak = std::weak_ptr{stream_}](boost::system::error_code) {
                       if (const auto stream = weak.lock()) stream->end();
                     });
  // A failed write clears `lingers_`.
  for (bool has_more = true; has_more && lingers_;) {
    phase_ = phase::responding;
    const auto part = co_await stream_->next();
    has_more = !part.empty();
    if (!has_more && stream_->is_cut_short()) break;
    if (is_chunked) append_chunk(workspace_->out, part);
    else workspace_->out += part;
    co_await flush();
  }
  std::exchange(stream_, nullptr)->end();
}

task<void> http_session::upgrade() {
  auto& work = *workspace_;
  if (auto refused = check_websocket_handshake(work.head.head(), work.request)) {
    queue_response(std::move(*refused));
    co_return;
  }
  if (!try_flush()) co_await flush();
  if (!open_) co_return;
  phase_ = phase::responding;
  std::optional<upgrade_result> outcome;
  try {
    outcome = co_await loop_->application().upgrade(work.request);
  } catch (const std::exception&) {
    outcome =
        to_response(problem{code::internal, "The request could not be completed."}, work.request);
  }
  if (auto* refused = std::get_if<http_response>(&*outcome)) {
    queue_response(std::move(*refused));
    co_return;
  }
  open_ = lingers_ = false;  // the connection belongs to the WebSocket session now
  auto& accepted = std::get<websocket_accepted>(*outcome);
  const auto caller = accepted.user.empty() ? client_limit_key(work.request) : accepted.user;
  start_websocket(loop_,
                  {.socket = std::move(socket_),
                   .remote_address = remote_address_,
                   .caller = caller,
                   .place = std::exchange(place_, std::make_unique<holding>(loop_->accounts()))},
                  {std::move(accepted), std::move(work.request), std::string(work.in.bytes())});
}

connection_header http_session::connection_header_of_response() const {
  if (!open_) return connection_header::close;
  return workspace_->head.head().version_minor == 0 ? connection_header::keep_alive
                                                    : connection_header::none;
}

/// Appends the response to the output, which try_flush() or flush() writes, and resets the parsers
/// for the next request.
void http_session::queue_response(http_response&& response) {
  auto& work = *workspace_;
  loop_->application().add_common_headers(work.request, response);
  if (loop_->limits().has_strict_transport && socket_.is_tls())
    response.fields.emplace_back("Strict-Transport-Security", "max-age=31536000");
  const auto& head = work.head.head();
  ++requests_;
  if (response.close || response.stream || !head.keeps_alive || loop_->stopping() ||
      place_->is_revoked() || buffers_.is_revoked() ||
      requests_ >= loop_->limits().requests_per_connection)
    open_ = false;
  lingers_ = !open_;
  auto size_before = work.out.size();
  const auto& request = work.request;
  work.static_out = append_response(work.out, response,
                                    {.date = loop_->date_header(),
                                     .request_id = request.request_id,
                                     .method = request.method,
                                     .connection = connection_header_of_response(),
                                     .is_chunked = head.version_minor > 0});
  loop_->application().on_response({
      .method = request.method,
      .path = request.path,
      .route = response.route,
      .request_id = request.request_id,
      .trace = request.trace,
      .remote_address = request.remote_address,
      .status = response.status,
      .received_bytes = work.received_bytes - work.in.bytes().size(),
      .sent_bytes = work.out.size() - size_before + work.static_out.size(),
      .took_us = loop_->now_us() - request_complete_us_,
  });
  if (request.body.capacity() > large_buffer_bytes) std::string{}.swap(work.request.body);
  work.head.restart();
  work.in_body = false;
}

void http_session::queue_timeout_response() {
  loop_->metrics().timed_out.fetch_add(1, std::memory_order_relaxed);
  refuse({code::request_timeout, "The request did not arrive in time."});
}

/// Writes queued output without waiting. Returns true if nothing is left to write or the connection
/// has failed.
bool http_session::try_flush() {
  auto& work = *workspace_;
  boost::system::error_code error;
  const auto write = [&](std::string_view bytes) {
    std::size_t written = 0;
    while (written < bytes.size() && !error)
      written += socket_.write_some(asio::buffer(bytes.substr(written)), error);
    return written;
  };
  work.sent_of_out += write(std::string_view{work.out}.substr(work.sent_of_out));
  work.static_out.remove_prefix(write(work.static_out));
  if (error == asio::error::would_block) return false;
  if (error) open_ = lingers_ = false;
  work.clear_output();
  return true;
}

task<void> http_session::flush() {
  auto& work = *workspace_;
  enter_phase(phase::writing, loop_->limits().write_ms);
  for (auto unsent = work.unsent_bytes(); !try_flush(); unsent = work.unsent_bytes()) {
    extend_deadline(deadline_us_, unsent - work.unsent_bytes(), loop_->limits().write_ms);
    if (hold_buffers()) {
      auto [error] = co_await socket_.async_wait(tcp_socket::wait_write, as_error);
      if (!error && !expired_) continue;
    }
    if (expired_ && !buffers_.is_revoked() && !place_->is_revoked())
      loop_->metrics().write_timeouts.fetch_add(1, std::memory_order_relaxed);
    open_ = lingers_ = false;
    work.clear_output();
    socket_.reset();  // otherwise the kernel would go on offering its part of the response
  }
  if (work.out.capacity() > large_buffer_bytes) std::string{}.swap(work.out);
}

// -- the accounts of callers ---

/// Makes the connection count for the caller of the request whose head has been read.
void http_session::identify_caller() {
  if (!caller_.empty()) return;
  caller_ = loop_->application().find_user(workspace_->request, loop_->executor());
  is_caller_known_ = !caller_.empty();
  if (!is_caller_known_) caller_ = client_limit_key(workspace_->request);
  if (place_->amount() > 0) place_->hold(held_resource::connections, caller_, 1);
}

/// Returns false if the request must end, because its caller gives way.
bool http_session::hold_buffers() {
  const auto& work = *workspace_;
  const bool has_head = phase_ != phase::head;
  if (has_head) identify_caller();
  const bool is_known = has_head && (!work.in_body || work.is_body_admitted || is_caller_known_);
  const auto bytes = work.buffer_bytes() + request_overhead_bytes +
                     (phase_ == phase::writing ? blocked_socket_bytes : 0);
  if (bytes == buffers_.amount()) return !buffers_.is_revoked();
  return buffers_.hold(is_known ? held_resource::buffers : held_resource::unknown_bodies,
                       has_head ? caller_ : peer_caller_, bytes);
}

void http_session::release_request() {
  if (buffers_.amount() == 0 && caller_.empty()) return;
  buffers_.release();
  caller_.clear();
  if (open_ && !place_->hold(held_resource::connections, peer_caller_, 1)) open_ = false;
}

/// A request that the application has begun still gets its response.
void http_session::give_way() {
  if (!place_->is_revoked() && !buffers_.is_revoked()) return;
  if (stream_) stream_->end();
  else if (phase_ == phase::responding) return;
  if (stream_ || place_->is_revoked()) return close_now();
  expired_ = true;
  boost::system::error_code ignored;
  socket_.cancel(ignored);
}

// -- timeouts and shutdown, called by the loop ---

void http_session::enter_phase(phase next, std::int64_t limit_ms) {
  phase_ = next;
  deadline_us_ = loop_->now_us() + limit_ms * 1000;
  expired_ = false;
}

/// Each byte earns its time at the minimum rate, but no more than `limit_ms` can be saved up. So a
/// fast start does not buy a long silence.
void http_session::extend_deadline(std::int64_t& deadline_us, std::size_t moved_bytes,
                                   std::int64_t limit_ms) const {
  const auto rate = std::max<std::int64_t>(loop_->limits().body_bytes_per_second_min, 1);
  deadline_us = std::min(deadline_us + static_cast<std::int64_t>(moved_bytes) * 1'000'000 / rate,
                         loop_->now_us() + limit_ms * 1000);
}

void http_session::check_timeouts(std::int64_t now_us) {
  if (stream_ || phase_ == phase::head || phase_ == phase::body) hold_buffers();
  give_way();
  // While the application responds, its own timeouts apply.
  if (phase_ == phase::responding || expired_ || now_us < deadline_us_) return;
  expired_ = true;
  boost::system::error_code ignored;
  socket_.cancel(ignored);
}

void http_session::drain() {
  if (stream_) stream_->end();
  if (phase_ != phase::idle && phase_ != phase::tls_handshake) return;
  open_ = false;
  boost::system::error_code ignored;
  socket_.cancel(ignored);
}

void http_session::close_now() {
  open_ = lingers_ = false;
  expired_ = true;
  boost::system::error_code ignored;
  socket_.close(ignored);
}

}  // namespace resalehub
