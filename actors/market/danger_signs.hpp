#pragma once
/// Recognises the steps of the usual scam in a text, by plain rules in English, German, Spanish and
/// French (docs/market/strangers.md). The time is linear in the text. Pure functions, any thread.

#include <string>
#include <string_view>
#include <vector>

#include "base/described.hpp"

namespace resalehub::moderation {

enum class danger_sign {
  link,             ///< a web address, also a bare or spelled-out host
  qr_code,          ///< in a photo, or a request to scan one
  contact_data,     ///< an e-mail address, a phone number or the handle of a messenger
  contact_request,  ///< asks for such data, or to talk elsewhere
  outside_payment,  ///< talks of paying elsewhere, has bank or card data, or asks for them or a
                    ///< code
};
BOOST_DESCRIBE_ENUM(danger_sign, link, qr_code, contact_data, contact_request, outside_payment)

/// Returns each sign once, in the order of the enum. A link to exactly `own_host` is no sign.
std::vector<danger_sign> find_danger_signs(std::string_view text, std::string_view own_host = {});

/// Returns the text in lower case, without accents and invisible characters, and with Latin letters
/// for those of other scripts that look like them.
std::string without_disguises(std::string_view text);

}  // namespace resalehub::moderation
