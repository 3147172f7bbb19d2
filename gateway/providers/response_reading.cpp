#include "gateway/providers/response_reading.hpp"

#include <curl/curl.h>

#include <algorithm>

#include "base/text.hpp"

namespace resalehub {

milliseconds requested_pause(const client_response& response, instant now) {
  const auto field = response.fields.find("retry-after");
  if (field == response.fields.end()) return {};
  if (const auto seconds = parse_number<std::uint32_t>(field->second))
    return std::chrono::seconds{*seconds};
  const std::int64_t date_s = curl_getdate(field->second.c_str(), nullptr);  // -1 if it is no date
  return std::chrono::seconds{std::clamp<std::int64_t>(date_s - now.unix_ms / 1000, 0, UINT32_MAX)};
}

std::string to_printable_ascii(std::string bytes) {
  for (auto& c : bytes) {
    if (c == '\r' || c == '\n' || c == '\t') c = ' ';
    else if (c < ' ' || c > '~') c = '?';
  }
  return bytes;
}

}  // namespace resalehub
