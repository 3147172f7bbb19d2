#pragma once
/// Keeps an SMS cheap. One part holds 160 characters of the GSM alphabet (3GPP TS 23.038), but only
/// 70 if any other character occurs. Pure functions on UTF-8, any thread.

#include <string>
#include <string_view>

namespace resalehub {

/// Replaces typographic signs and the accents that the GSM alphabet lacks, if the text then has
/// only that alphabet. Otherwise it returns the text as it is.
std::string in_sms_alphabet(std::string_view text);

/// Returns `title` cut so that `text`, which contains it, fits into one part, or into two with
/// another alphabet. At least 20 characters of the title stay.
std::string title_for_sms(std::string_view title, std::string_view text);

}  // namespace resalehub
