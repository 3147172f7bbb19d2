#include "gateway/server/websocket_handshake.hpp"

#include <algorithm>

#include "gateway/server/request_rules.hpp"

namespace resalehub {
namespace {

bool is_base64_digit(char byte) {
  return (byte >= 'A' && byte <= 'Z') || (byte >= 'a' && byte <= 'z') ||
         (byte >= '0' && byte <= '9') || byte == '+' || byte == '/';
}

/// Returns whether `text` is the canonical base64 of 16 bytes, as Sec-WebSocket-Key must be.
bool is_websocket_key(std::string_view text) {
  // 22 digits hold 132 bits. The four lowest bits of the last digit are padding and must be zero.
  return text.size() == 24 && text.ends_with("==") &&
         std::all_of(text.begin(), text.begin() + 22, is_base64_digit) &&
         std::string_view("AQgw").find(text[21]) != std::string_view::npos;
}

}  // namespace

bool offers_subprotocol(const http_request& request, std::string_view name) {
  bool offered = false;
  for (const auto& [field, value] : request.fields)
    if (field == "sec-websocket-protocol")
      for_each_comma_separated(value,
                               [&](std::string_view element) { offered |= element == name; });
  return offered;
}

http_response upgrade_required_response(std::string detail, const http_request& request) {
  auto response = to_response(problem{code::upgrade_required, std::move(detail)}, request);
  response.fields.emplace_back("Sec-WebSocket-Version", "13");
  response.fields.emplace_back("Upgrade", "websocket");
  response.fields.emplace_back("Connection", "Upgrade");
  return response;
}

std::optional<http_response> check_websocket_handshake(const request_head& head,
                                                       const http_request& request) {
  auto refused = [&](code why, const char* detail) {
    return to_response(problem{why, detail}, request);
  };
  if (!head.upgrades_to_websocket)
    return refused(code::malformed_request, "This path accepts only WebSocket handshakes.");
  if (request.header_count("sec-websocket-version") != 1)
    return refused(code::malformed_request, "One Sec-WebSocket-Version is required.");
  if (request.field("sec-websocket-version") != "13")
    return upgrade_required_response("Only WebSocket version 13 is supported.", request);
  auto key = request.field("sec-websocket-key");
  if (!key || !is_websocket_key(*key))
    return refused(code::malformed_request, "One Sec-WebSocket-Key of 16 bytes is required.");
  return std::nullopt;
}

}  // namespace resalehub
