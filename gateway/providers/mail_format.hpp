#pragma once
/// Writes an e-mail as SMTP transports it (RFC 5322 and MIME): ASCII only, with a text part and an
/// HTML part. The same message always gives the same bytes. Pure function, any thread.

#include "gateway/messages/message_renderer.hpp"

namespace resalehub {

std::string format_mail(const rendered_message& mail, const std::string& from_address);

}  // namespace resalehub
