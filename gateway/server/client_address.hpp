#pragma once
/// Finds the client behind reverse proxies. A proxy names it in the header Forwarded (RFC 7239) or
/// X-Forwarded-For. Anybody can send these headers, so only those of the proxies in the option
/// http.trusted_proxies count.

#include <boost/asio/ip/address.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

/// The headers that the proxies write. The other kind is ignored, because a proxy passes it on as
/// the client sent it.
enum class proxy_header_style { x_forwarded, forwarded };

class trusted_proxies {
 public:
  /// Reads entries such as "10.0.0.7", "10.0.0.0/8" and "fd00::/8". Fails with a problem that names
  /// the first invalid one.
  static result<trusted_proxies> parse(
      const std::vector<std::string>& entries,
      proxy_header_style headers = proxy_header_style::x_forwarded);

  bool empty() const { return networks_.empty(); }
  proxy_header_style headers() const { return headers_; }
  bool contains(const boost::asio::ip::address& address) const;

 private:
  struct network {
    boost::asio::ip::address_v6 first;  ///< an IPv4 address is stored as ::ffff:a.b.c.d
    int prefix_bits;
  };
  std::vector<network> networks_;
  proxy_header_style headers_ = proxy_header_style::x_forwarded;
};

/// Replaces `remote_address` and `uses_tls` of a request by what trusted proxies say about the
/// client. Does nothing if the request does not come from a trusted proxy.
void apply_proxy_headers(const trusted_proxies& proxies, http_request& request);

/// Returns the key under which a client's connections and requests are counted: an IPv4 address, or
/// the first 64 bits of an IPv6 address, because a client can choose the rest.
std::string client_limit_key(const boost::asio::ip::address& address);
std::string client_limit_key(const http_request& request);

/// Shortens such a key to its first 24 bits, or 48 for IPv6, which name no person. Returns any
/// other text unchanged.
std::string network_of_client(std::string_view key);

}  // namespace resalehub
