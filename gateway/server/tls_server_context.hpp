#pragma once
/// The TLS settings of both listeners: TLS 1.2 and 1.3, with HTTP/1.1 inside. `http_server`
/// loads them and makes a `tls_channel` for each connection.

#include "cluster/network/reloadable_tls_context.hpp"

namespace resalehub {

/// Returns the TLS context of a listener. Call load() on it to load the certificates.
reloadable_tls_context make_http_tls_context(tls_files files);

}  // namespace resalehub
