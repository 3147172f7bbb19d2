#pragma once
/// The server's side of one TLS connection, over a non-blocking socket. `client_transport` owns the
/// socket and waits for it; this class only encrypts and decrypts. Used on the connection's loop.

#include <cstddef>
#include <memory>

struct ssl_st;
struct ssl_ctx_st;

namespace resalehub {

/// The result of a TLS operation. `wants_read` and `wants_write`: repeat the call when the socket
/// can be read or written. `ended`: the client has closed the connection properly.
enum class tls_outcome : unsigned char { done, wants_read, wants_write, ended, failed };

class tls_channel {
 public:
  tls_channel(ssl_ctx_st* context, int socket);
  ~tls_channel();
  tls_channel(const tls_channel&) = delete;
  tls_channel& operator=(const tls_channel&) = delete;

  tls_outcome perform_handshake();
  /// `count` is the number of bytes read or written if the result is `done`, else 0. The next write
  /// must begin with the first byte that was not written.
  tls_outcome read(void* bytes, std::size_t capacity, std::size_t& count);
  tls_outcome write(const void* bytes, std::size_t size, std::size_t& count);
  /// Returns whether `read` can return bytes without reading from the socket.
  bool has_decrypted_bytes() const;
  void send_close_notify();

 private:
  tls_outcome to_tls_outcome(int outcome);

  struct deleter {
    void operator()(ssl_st* session) const;
  };
  std::unique_ptr<ssl_st, deleter> session_;
  bool has_failed_ = false;  ///< after an error, OpenSSL allows no further call
};

}  // namespace resalehub
