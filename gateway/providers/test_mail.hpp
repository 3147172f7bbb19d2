#pragma once
/// Sends one mail with the node's options and without a node, for `resalehub doctor`.

#include "base/ports.hpp"
#include "base/result.hpp"
#include "config/options.hpp"

namespace resalehub {

/// Blocks for at most 20 s. The options must name a mail server and have passed
/// `check_messaging_options`. The detail of an error has the server's reason and what to change.
result<done> send_test_mail(const options& set, const std::string& to, const clock_port& clock,
                            entropy_port& entropy);

}  // namespace resalehub
