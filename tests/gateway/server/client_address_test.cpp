#include <catch2/catch.hpp>

#include "gateway/server/client_address.hpp"

using namespace resalehub;

namespace {

using header_fields = std::vector<std::pair<std::string, std::string>>;

/// Returns the address that a request from `peer` with these headers is counted for. The proxies
/// 10.0.0.0/8 and fd00::1 are trusted.
http_request client_of(const std::string& peer, header_fields fields,
                       proxy_header_style headers = proxy_header_style::x_forwarded) {
  const auto proxies = trusted_proxies::parse({"10.0.0.0/8", "fd00::1"}, headers).value();
  http_request request;
  request.remote_address = peer;
  request.fields = std::move(fields);
  apply_proxy_headers(proxies, request);
  return request;
}

std::string address_of(const std::string& peer, header_fields fields,
                       proxy_header_style headers = proxy_header_style::x_forwarded) {
  return client_of(peer, std::move(fields), headers).remote_address;
}

}  // namespace

TEST_CASE("a trusted proxy names the client in Forwarded or X-Forwarded-For") {
  CHECK(address_of("10.0.0.7", {{"x-forwarded-for", "192.0.2.1"}}) == "192.0.2.1");
  CHECK(address_of("::ffff:10.0.0.7", {{"x-forwarded-for", "192.0.2.1:4711"}}) == "192.0.2.1");
  CHECK(address_of("fd00::1", {{"forwarded", "for=\"[2001:db8::1]:80\";proto=https"}},
                   proxy_header_style::forwarded) == "2001:db8::1");
  CHECK(address_of("10.0.0.7", {{"forwarded", "For=192.0.2.1, for=10.0.0.8"}},
                   proxy_header_style::forwarded) == "192.0.2.1");
}

TEST_CASE("a client cannot choose the address that it is counted for") {
  // Not behind a trusted proxy.
  CHECK(address_of("192.0.2.9", {{"x-forwarded-for", "198.51.100.1"}}) == "192.0.2.9");
  // The proxy appends the address that it sees to what the client has sent.
  CHECK(address_of("10.0.0.7", {{"x-forwarded-for", "198.51.100.1, 192.0.2.1"}}) == "192.0.2.1");
  CHECK(address_of("10.0.0.7", {{"x-forwarded-for", "198.51.100.1"},
                                {"x-forwarded-for", "192.0.2.1"}}) == "192.0.2.1");
  // The proxy sets one header and passes on the other one.
  const header_fields both{{"forwarded", "for=198.51.100.1;proto=http"},
                           {"x-forwarded-for", "192.0.2.1"},
                           {"x-forwarded-proto", "https"}};
  CHECK(address_of("10.0.0.7", both) == "192.0.2.1");
  CHECK(client_of("10.0.0.7", both).uses_tls);
  CHECK(address_of("10.0.0.7", both, proxy_header_style::forwarded) == "198.51.100.1");
  CHECK_FALSE(client_of("10.0.0.7", both, proxy_header_style::forwarded).uses_tls);
  CHECK(address_of("10.0.0.7", {{"x-forwarded-for", "192.0.2.1, unknown"}}) == "10.0.0.7");
  CHECK(address_of("10.0.0.7", {}) == "10.0.0.7");
}

TEST_CASE("a trusted proxy tells whether the client uses TLS") {
  CHECK(client_of("10.0.0.7", {{"x-forwarded-proto", "https"}}).uses_tls);
  CHECK_FALSE(client_of("10.0.0.7", {{"x-forwarded-proto", "http"}}).uses_tls);
  CHECK_FALSE(client_of("192.0.2.9", {{"x-forwarded-proto", "https"}}).uses_tls);
}

TEST_CASE("an entry of http.trusted_proxies must be an address or a network") {
  for (const std::string wrong :
       {"", "proxy", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/x", "::1/129"}) {
    const auto parsed = trusted_proxies::parse({"10.0.0.1", wrong});
    REQUIRE_FALSE(parsed.ok());
    CHECK(parsed.problem().detail.find(": " + wrong + " is not") != std::string::npos);
  }
  const auto all = trusted_proxies::parse({"0.0.0.0/0"}).value();
  CHECK(all.contains(boost::asio::ip::make_address("203.0.113.1")));
  CHECK_FALSE(all.contains(boost::asio::ip::make_address("2001:db8::1")));
}
