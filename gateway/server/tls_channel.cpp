#include "gateway/server/tls_channel.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/socket.h>

#include <cerrno>

#include "base/check.hpp"

namespace resalehub {
namespace {

// A BIO of our own, because OpenSSL's socket BIO raises SIGPIPE when the client has disconnected.

int send_bytes(BIO* bio, const char* bytes, int size) {
  BIO_clear_retry_flags(bio);
  const auto socket = static_cast<int>(reinterpret_cast<std::intptr_t>(BIO_get_data(bio)));
  const auto count = ::send(socket, bytes, static_cast<std::size_t>(size), MSG_NOSIGNAL);
  if (count < 0 && (errno == EAGAIN || errno == EINTR)) BIO_set_retry_write(bio);
  return static_cast<int>(count);
}

int receive_bytes(BIO* bio, char* bytes, int capacity) {
  BIO_clear_retry_flags(bio);
  const auto socket = static_cast<int>(reinterpret_cast<std::intptr_t>(BIO_get_data(bio)));
  const auto count = ::recv(socket, bytes, static_cast<std::size_t>(capacity), 0);
  if (count < 0 && (errno == EAGAIN || errno == EINTR)) BIO_set_retry_read(bio);
  return static_cast<int>(count);
}

long handle_bio_control(BIO*, int command, long, void*) {
  return command == BIO_CTRL_FLUSH ? 1 : 0;
}

BIO_METHOD* socket_bio_method() {
  static BIO_METHOD* const method = [] {
    auto* made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "socket");
    BIO_meth_set_write(made, send_bytes);
    BIO_meth_set_read(made, receive_bytes);
    BIO_meth_set_ctrl(made, handle_bio_control);
    return made;
  }();
  return method;
}

}  // namespace

void tls_channel::deleter::operator()(ssl_st* session) const { SSL_free(session); }

tls_channel::tls_channel(ssl_ctx_st* context, int socket) : session_(SSL_new(context)) {
  auto* bio = BIO_new(socket_bio_method());
  check(session_ != nullptr && bio != nullptr, "OpenSSL creates a session");
  BIO_set_data(bio, reinterpret_cast<void*>(static_cast<std::intptr_t>(socket)));
  BIO_set_init(bio, 1);
  SSL_set_bio(session_.get(), bio, bio);
  SSL_set_accept_state(session_.get());
}

tls_channel::~tls_channel() = default;

tls_outcome tls_channel::to_tls_outcome(int outcome) {
  switch (SSL_get_error(session_.get(), outcome)) {
    case SSL_ERROR_NONE: return tls_outcome::done;
    case SSL_ERROR_WANT_READ: return tls_outcome::wants_read;
    case SSL_ERROR_WANT_WRITE: return tls_outcome::wants_write;
    case SSL_ERROR_ZERO_RETURN: return tls_outcome::ended;
    default: break;
  }
  has_failed_ = true;
  return tls_outcome::failed;
}

tls_outcome tls_channel::perform_handshake() {
  ERR_clear_error();
  return to_tls_outcome(SSL_do_handshake(session_.get()));
}

tls_outcome tls_channel::read(void* bytes, std::size_t capacity, std::size_t& count) {
  ERR_clear_error();
  count = 0;
  return to_tls_outcome(SSL_read_ex(session_.get(), bytes, capacity, &count));
}

tls_outcome tls_channel::write(const void* bytes, std::size_t size, std::size_t& count) {
  ERR_clear_error();
  count = 0;
  if (size == 0) return tls_outcome::done;
  return to_tls_outcome(SSL_write_ex(session_.get(), bytes, size, &count));
}

bool tls_channel::has_decrypted_bytes() const { return SSL_pending(session_.get()) > 0; }

void tls_channel::send_close_notify() {
  if (has_failed_ || SSL_in_init(session_.get())) return;
  ERR_clear_error();
  SSL_shutdown(session_.get());
}

}  // namespace resalehub
