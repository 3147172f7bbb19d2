#include "gateway/server/http_server_settings.hpp"

#include <sys/resource.h>

#include <algorithm>

#include "gateway/server/request_target.hpp"

namespace resalehub {
namespace {

/// Returns true for a scheme of RFC 3986 in lower case.
bool is_scheme(std::string_view text) {
  return !text.empty() && text.front() >= 'a' && text.front() <= 'z' &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789+-.") == text.npos;
}

/// Returns true if `text` is an origin as browsers write it (RFC 6454, 6.2): lower case, without a
/// path and without the default port. The web view of an app has a scheme of its own.
bool is_origin(std::string_view text) {
  constexpr std::string_view separator = "://";
  const auto scheme_end = text.find(separator);
  if (scheme_end == text.npos) return false;
  const auto scheme = text.substr(0, scheme_end);
  const auto authority = text.substr(scheme_end + separator.size());
  const bool has_default_port = (scheme == "https" && authority.ends_with(":443")) ||
                                (scheme == "http" && authority.ends_with(":80"));
  return is_scheme(scheme) && !has_default_port && host_of(authority) &&
         std::none_of(text.begin(), text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

std::size_t limit_of_open_files() {
  rlimit files{};
  return ::getrlimit(RLIMIT_NOFILE, &files) == 0 ? files.rlim_cur : SIZE_MAX;
}

}  // namespace

std::optional<problem> check_admin_options(const options& set) {
  const auto tls = admin_tls_files(set);
  if (!tls.empty() && (tls.certificate.empty() || tls.key.empty() || tls.authority.empty()))
    return problem{code::validation_failed,
                   "set admin.certificate, admin.key and admin.authority together"};
  constexpr std::size_t token_bytes_min = 16;
  const std::string& address = *set.admin_address;
  const std::string& token = *set.admin_token;
  const bool is_loopback = address.starts_with("127.") || address == "::1";
  if (token.empty() && is_loopback) return std::nullopt;
  if (token.empty())
    return problem{code::forbidden, "other machines can reach admin.address " + address +
                                        ": set admin.token, or use 127.0.0.1"};
  if (token.size() >= token_bytes_min && token.find_first_of(" \t\r\n,") == std::string::npos)
    return std::nullopt;
  return problem{code::validation_failed,
                 "admin.token must have at least 16 characters and no spaces or commas"};
}

tls_files admin_tls_files(const options& set) {
  return {.certificate = *set.admin_certificate,
          .key = *set.admin_key,
          .authority = *set.admin_authority};
}

std::optional<problem> check_origins(const options& set) {
  for (const auto& origin : *set.http_origins)
    if (!is_origin(origin))
      return problem{
          code::validation_failed,
          "http.origins: " + origin +
              " is not an origin; write it like https://shop.example or capacitor://localhost"};
  return std::nullopt;
}

std::optional<problem> check_trusted_proxies(const options& set) {
  auto parsed = trusted_proxies::parse(*set.http_trusted_proxies);
  if (parsed) return std::nullopt;
  return std::move(parsed).problem();
}

/// The admin listener gets a sixteenth of the files, and revoked connections an eighth of the
/// result. The stores, the links and the providers keep the rest.
std::size_t public_connections_within(std::size_t files) {
  constexpr std::size_t kept_files_max = 2048;
  return (files - files / 16 - std::min(files / 2, kept_files_max)) / 9 * 8;
}

http_limits public_http_limits(const options& set) {
  auto limits = admin_http_limits(set);
  limits.connections = std::min<std::size_t>(set.limits_connections,
                                             public_connections_within(limit_of_open_files()));
  limits.host_names = *set.http_names;
  // A developer's browser would refuse plain HTTP on every port of localhost.
  limits.has_strict_transport = *set.stage != "development";
  const auto headers =
      *set.http_use_forwarded ? proxy_header_style::forwarded : proxy_header_style::x_forwarded;
  // check_trusted_proxies() has refused invalid entries at start.
  if (auto parsed = trusted_proxies::parse(*set.http_trusted_proxies, headers))
    limits.proxies = *std::move(parsed);
  return limits;
}

http_limits admin_http_limits(const options& set) {
  return {.request_line_bytes = set.limits_request_line_bytes,
          .header_block_bytes = set.limits_header_bytes,
          .header_fields = set.limits_header_fields,
          .body_bytes = set.limits_body_bytes,
          .large_body_bytes = set.pictures_upload_bytes,
          .host_names = {},
          .logs_addresses = *set.log_personal_data,
          .header_ms = set.limits_header_ms->count(),
          .body_grace_ms = set.limits_body_grace_ms->count(),
          .body_bytes_per_second_min = *set.limits_body_bytes_per_s,
          .idle_ms = set.limits_idle_ms->count(),
          .write_ms = set.limits_write_ms->count(),
          .requests_per_connection = set.limits_requests_per_connection,
          .connections = std::min<std::size_t>(set.limits_connections, limit_of_open_files() / 16),
          .buffer_bytes = set.limits_buffer_bytes,
          .connections_per_second = set.limits_connections_per_s,
          .websocket_message_bytes = set.limits_websocket_message_bytes,
          .websocket_queue_bytes = set.limits_websocket_queue_bytes,
          .websocket_fragments = set.limits_websocket_fragments,
          .websocket_pings_per_second = set.limits_websocket_pings_per_s,
          .websocket_ping_ms = set.limits_websocket_heartbeat_ms->count(),
          .websocket_dead_ms = set.limits_websocket_dead_ms->count()};
}

}  // namespace resalehub
