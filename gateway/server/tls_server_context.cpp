#include "gateway/server/tls_server_context.hpp"

#include <openssl/ssl.h>

#include <utility>

namespace resalehub {
namespace {

constexpr const char* tls_1_2_ciphers = "ECDHE+AESGCM:ECDHE+CHACHA20";

/// Accepts HTTP/1.1 among the protocols that the client offers (ALPN), and refuses the handshake of
/// a client that offers only others.
int select_http_1(SSL*, const unsigned char** chosen, unsigned char* size,
                  const unsigned char* offered, unsigned int offered_size, void*) {
  static constexpr unsigned char supported[] = "\x08http/1.1";
  unsigned char* found = nullptr;
  const int outcome =
      SSL_select_next_proto(&found, size, supported, sizeof supported - 1, offered, offered_size);
  *chosen = found;
  return outcome == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_ALERT_FATAL;
}

result<done> configure_https_context(SSL_CTX* context) {
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_cipher_list(context, tls_1_2_ciphers);
  SSL_CTX_set_options(
      context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION | SSL_OP_CIPHER_SERVER_PREFERENCE);
  // Free the buffers of idle connections. Allow the rest of a partial write to be at another
  // address.
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ENABLE_PARTIAL_WRITE |
                                SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  // The server stores no TLS sessions: clients keep session tickets instead.
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  // A resumed session would skip the check of the client's certificate.
  if (SSL_CTX_get_verify_mode(context) != SSL_VERIFY_NONE) {
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET);
    SSL_CTX_set_num_tickets(context, 0);
  }
  SSL_CTX_set_alpn_select_cb(context, select_http_1, nullptr);
  return done{};
}

}  // namespace

reloadable_tls_context make_http_tls_context(tls_files files) {
  return {std::move(files), configure_https_context};
}

}  // namespace resalehub
