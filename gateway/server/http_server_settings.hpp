#pragma once
/// Reads and checks the options of the HTTP listeners: http.*, admin.* and limits.*.

#include <optional>

#include "base/problem.hpp"
#include "cluster/network/reloadable_tls_context.hpp"
#include "config/options.hpp"
#include "gateway/server/http_limits.hpp"

namespace resalehub {

/// Refuses an admin listener that other machines can reach and whose token is missing or short,
/// and one that has only some of its TLS files.
std::optional<problem> check_admin_options(const options& set);

tls_files admin_tls_files(const options& set);

/// Refuses an entry of http.origins that no browser would send as an origin.
std::optional<problem> check_origins(const options& set);

/// Refuses an entry of http.trusted_proxies that is neither an address nor a network.
std::optional<problem> check_trusted_proxies(const options& set);

/// Returns how many connections the public listener may have with this limit of open files.
std::size_t public_connections_within(std::size_t files);

/// Returns the limits of the public listener. Tests pass `options{}` to get the default limits.
http_limits public_http_limits(const options& set);
/// Returns the limits of the admin listener: those of the public one, but with any host name.
http_limits admin_http_limits(const options& set);

}  // namespace resalehub
