#include "gateway/server/client_address.hpp"

#include <algorithm>
#include <atomic>
#include <optional>

#include "base/log.hpp"
#include "base/text.hpp"
#include "gateway/server/request_target.hpp"

namespace resalehub {
namespace {

namespace ip = boost::asio::ip;

ip::address_v6 to_v6(const ip::address& address) {
  if (address.is_v6()) return address.to_v6();
  return ip::make_address_v6(ip::v4_mapped, address.to_v4());
}

bool is_in_network(const ip::address_v6& address, const ip::address_v6& first, int prefix_bits) {
  const auto given = address.to_bytes();
  const auto wanted = first.to_bytes();
  for (std::size_t i = 0; i < given.size() && prefix_bits > 0; ++i, prefix_bits -= 8) {
    const int mask = prefix_bits >= 8 ? 0xFF : 0xFF << (8 - prefix_bits);
    if (((given[i] ^ wanted[i]) & mask) != 0) return false;
  }
  return true;
}

/// Appends the parts of a list such as "a, b;c" that stand between separators.
void split_list_into(std::string_view list, char separator, std::vector<std::string_view>& out) {
  while (!list.empty()) {
    const auto end = std::min(list.find(separator), list.size());
    if (const auto part = trimmed(list.substr(0, end)); !part.empty()) out.push_back(part);
    list.remove_prefix(std::min(end + 1, list.size()));
  }
}

/// Reads an address as proxies write it: 192.0.2.1, 192.0.2.1:80, "[2001:db8::1]:80".
std::optional<ip::address> read_address(std::string_view text) {
  if (text.size() >= 2 && text.front() == '"' && text.back() == '"')
    text = text.substr(1, text.size() - 2);
  if (text.starts_with('[')) text = text.substr(1, text.find(']') - 1);
  else if (std::count(text.begin(), text.end(), ':') == 1) text = text.substr(0, text.find(':'));
  boost::system::error_code error;
  auto address = ip::make_address(std::string{text}, error);
  if (error) return std::nullopt;
  if (address.is_v6() && address.to_v6().is_v4_mapped())
    return ip::make_address_v4(ip::v4_mapped, address.to_v6());
  return address;
}

/// The contents of the Forwarded or X-Forwarded-* headers: the addresses that the request passed,
/// the client's first, and the protocol between client and first proxy.
struct forwarding_chain {
  std::vector<std::string_view> addresses;
  std::string_view protocol;
};

forwarding_chain read_forwarded(const http_request& request) {
  forwarding_chain out;
  std::vector<std::string_view> elements;
  for (const auto& [name, value] : request.fields)
    if (name == "forwarded") split_list_into(value, ',', elements);
  for (const auto element : elements) {
    std::vector<std::string_view> pairs;
    split_list_into(element, ';', pairs);
    for (const auto pair : pairs) {
      const auto equals = std::min(pair.find('='), pair.size());
      const auto name = pair.substr(0, equals);
      const auto value = pair.substr(std::min(equals + 1, pair.size()));
      if (equal_ignoring_case(name, "for")) out.addresses.push_back(value);
      if (equal_ignoring_case(name, "proto")) out.protocol = value;
    }
  }
  return out;
}

forwarding_chain read_x_forwarded(const http_request& request) {
  forwarding_chain out;
  for (const auto& [name, value] : request.fields) {
    if (name == "x-forwarded-for") split_list_into(value, ',', out.addresses);
    if (name == "x-forwarded-proto") out.protocol = trimmed(value);
  }
  return out;
}

/// Returns the last address in the list that is not a trusted proxy: the entries before it may be
/// invented by the client. Returns nullopt if there is no such address.
std::optional<ip::address> last_untrusted_address(const trusted_proxies& proxies,
                                                  const std::vector<std::string_view>& addresses) {
  for (auto at = addresses.rbegin(); at != addresses.rend(); ++at) {
    auto address = read_address(*at);
    if (!address) return std::nullopt;
    if (!proxies.contains(*address)) return address;
  }
  return std::nullopt;
}

}  // namespace

result<trusted_proxies> trusted_proxies::parse(const std::vector<std::string>& entries,
                                               proxy_header_style headers) {
  trusted_proxies out;
  out.headers_ = headers;
  for (const auto& entry : entries) {
    problem invalid{code::validation_failed,
                    "http.trusted_proxies: " + entry +
                        " is not an address or a network; write it like 10.0.0.7 or "
                        "10.0.0.0/8"};
    const auto slash = std::min(entry.find('/'), entry.size());
    boost::system::error_code error;
    const auto address = ip::make_address(entry.substr(0, slash), error);
    if (error) return invalid;
    const int bits_max = address.is_v4() ? 32 : 128;
    const int bits =
        slash < entry.size() ? parse_number<int>(entry.substr(slash + 1)).value_or(-1) : bits_max;
    if (bits < 0 || bits > bits_max) return invalid;
    out.networks_.push_back({.first = to_v6(address), .prefix_bits = bits + 128 - bits_max});
  }
  return out;
}

bool trusted_proxies::contains(const ip::address& address) const {
  const auto wanted = to_v6(address);
  return std::any_of(networks_.begin(), networks_.end(), [&](const network& one) {
    return is_in_network(wanted, one.first, one.prefix_bits);
  });
}

namespace {

/// Behind a proxy that is not trusted, all visitors share one address and its rate limits.
void log_first_ignored_header(const http_request& request) {
  static std::atomic<bool> is_logged{false};
  if (is_logged.load(std::memory_order_relaxed)) return;
  if (!request.field("x-forwarded-for") && !request.field("forwarded")) return;
  if (is_logged.exchange(true)) return;
  log_event(log_level::warning, "forwarded_header_ignored",
            {{"detail",
              "A request names its client in a header, but does not come from an address in "
              "http.trusted_proxies. If it came through your proxy, add the proxy's address."}});
}

}  // namespace

void apply_proxy_headers(const trusted_proxies& proxies, http_request& request) {
  const auto peer = proxies.empty() ? std::nullopt : read_address(request.remote_address);
  if (!peer || !proxies.contains(*peer)) return log_first_ignored_header(request);
  const auto chain = proxies.headers() == proxy_header_style::forwarded ? read_forwarded(request)
                                                                        : read_x_forwarded(request);
  if (const auto client = last_untrusted_address(proxies, chain.addresses))
    request.remote_address = client->to_string();
  if (!chain.protocol.empty()) request.uses_tls = equal_ignoring_case(chain.protocol, "https");
}

std::string client_limit_key(const ip::address& address) {
  if (address.is_v4()) return address.to_string();
  const auto v6 = address.to_v6();
  if (v6.is_v4_mapped()) return ip::make_address_v4(ip::v4_mapped, v6).to_string();
  auto bytes = v6.to_bytes();
  std::fill(bytes.begin() + 8, bytes.end(), std::uint8_t{0});
  return ip::address_v6(bytes).to_string();
}

std::string client_limit_key(const http_request& request) {
  if (request.remote_address.find(':') == std::string::npos) return request.remote_address;
  const auto address = read_address(request.remote_address);
  return address ? client_limit_key(*address) : request.remote_address;
}

std::string network_of_client(std::string_view key) {
  const auto address = read_address(key);
  if (!address) return std::string{key};
  if (address->is_v4())
    return ip::address_v4{address->to_v4().to_uint() & ~0xFFU}.to_string() + "/24";
  auto bytes = address->to_v6().to_bytes();
  std::fill(bytes.begin() + 6, bytes.end(), std::uint8_t{0});
  return ip::address_v6(bytes).to_string() + "/48";
}

}  // namespace resalehub
