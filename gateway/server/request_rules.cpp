#include "gateway/server/request_rules.hpp"

#include <algorithm>
#include <array>
#include <limits>

namespace resalehub {
namespace {

using refusal = std::optional<request_refusal>;

/// The headers that the checks need, collected in one pass.
struct header_summary {
  std::size_t host_count = 0, length_count = 0, coding_count = 0, authorization_count = 0;
  std::string_view host, length, coding;
  bool has_close = false, has_keep_alive = false, has_upgrade = false;
  bool names_websocket = false, bad_connection = false, unknown_expectation = false;
  bool expects_continue = false, encoded_content = false;
};

void collect_connection_options(header_summary& known, std::string_view list) {
  for_each_comma_separated(list, [&](std::string_view element) {
    if (equal_ignoring_case(element, "close")) known.has_close = true;
    if (equal_ignoring_case(element, "keep-alive")) known.has_keep_alive = true;
    if (equal_ignoring_case(element, "upgrade")) known.has_upgrade = true;
    // A proxy removes the headers that Connection lists. Refuse these three names: without the
    // header, the next server would see another body or host.
    if (!is_token(element) || equal_ignoring_case(element, "transfer-encoding") ||
        equal_ignoring_case(element, "content-length") || equal_ignoring_case(element, "host"))
      known.bad_connection = true;
  });
}

void add_to_header_summary(header_summary& known, const field_view& field) {
  const auto& [name, value] = field;
  switch (name.size()) {  // skips most other headers without comparing strings
    case 4:
      if (equal_ignoring_case(name, "host")) ++known.host_count, known.host = value;
      break;
    case 6:
      if (equal_ignoring_case(name, "expect")) {
        bool known_value = equal_ignoring_case(value, "100-continue");
        (known_value ? known.expects_continue : known.unknown_expectation) = true;
      }
      break;
    case 7:
      if (equal_ignoring_case(name, "upgrade"))
        for_each_comma_separated(value, [&](std::string_view protocol) {
          known.names_websocket |= equal_ignoring_case(protocol, "websocket");
        });
      break;
    case 10:
      if (equal_ignoring_case(name, "connection")) collect_connection_options(known, value);
      break;
    case 13:
      if (equal_ignoring_case(name, "authorization")) ++known.authorization_count;
      break;
    case 14:
      if (equal_ignoring_case(name, "content-length")) ++known.length_count, known.length = value;
      break;
    case 16:
      if (equal_ignoring_case(name, "content-encoding"))
        known.encoded_content |= !value.empty() && !equal_ignoring_case(value, "identity");
      break;
    case 17:
      if (equal_ignoring_case(name, "transfer-encoding"))
        ++known.coding_count, known.coding = value;
      break;
    default: break;
  }
}

// -- framing ---

refusal check_transfer_encoding(request_head& head, const header_summary& known) {
  request_refusal ambiguous{code::ambiguous_framing,
                            "Transfer-Encoding does not define where the body ends."};
  if (known.length_count > 0)
    return request_refusal{code::ambiguous_framing,
                           "Content-Length and Transfer-Encoding must not occur together."};
  if (known.coding_count > 1 || head.version_minor == 0) return ambiguous;
  if (equal_ignoring_case(known.coding, "chunked")) {
    head.framing = body_framing::chunked;
    return std::nullopt;
  }
  std::string_view last;
  std::size_t chunked = 0, commas = std::count(known.coding.begin(), known.coding.end(), ',');
  std::size_t elements = 0;
  bool valid = true;
  for_each_comma_separated(known.coding, [&](std::string_view coding) {
    ++elements;
    chunked += equal_ignoring_case(coding, "chunked");
    valid = valid && is_token(coding) && !equal_ignoring_case(coding, "identity");
    last = coding;
  });
  if (valid && chunked == 1 && elements == commas + 1 && equal_ignoring_case(last, "chunked"))
    return request_refusal{code::unsupported_transfer_coding,
                           "The only supported Transfer-Encoding is chunked."};
  return ambiguous;
}

refusal check_content_length(request_head& head, const header_summary& known) {
  if (known.length_count > 1 || known.length.find(',') != std::string_view::npos)
    return request_refusal{code::ambiguous_framing, "There is more than one Content-Length."};
  auto text = known.length;
  bool digits = !text.empty() && std::all_of(text.begin(), text.end(),
                                             [](char byte) { return byte >= '0' && byte <= '9'; });
  if (!digits || (text.size() > 1 && text.front() == '0'))
    return request_refusal{code::malformed_request, "Content-Length is malformed."};
  head.framing = body_framing::length;
  constexpr auto largest = std::numeric_limits<std::uint64_t>::max();
  for (char digit : text) {
    auto units = static_cast<std::uint64_t>(digit - '0');
    bool fits = head.content_length <= (largest - units) / 10;
    head.content_length = fits ? head.content_length * 10 + units : largest;
    if (!fits) break;
  }
  return std::nullopt;
}

// -- host, method, content ---

refusal check_host(const request_head& head, const header_summary& known) {
  if (known.host_count == 0 && head.version_minor > 0)
    return request_refusal{code::missing_host, "HTTP/1.1 requires a Host header."};
  if (known.host_count > 1)
    return request_refusal{code::malformed_request, "There is more than one Host header."};
  if (known.host_count == 1 && !host_of(known.host))
    return request_refusal{code::malformed_request, "The Host header is malformed."};
  return std::nullopt;
}

refusal check_host_is_served(const request_head& head, const header_summary& known,
                             const http_limits& limits) {
  // The host of an absolute target replaces the Host header (RFC 9112 section 3.2.2).
  auto authority = head.target.authority.empty() ? known.host : head.target.authority;
  auto host = host_of(authority);
  if (!host || limits.host_names.empty()) return std::nullopt;
  bool ours =
      std::any_of(limits.host_names.begin(), limits.host_names.end(), [&](std::string_view name) {
        return equal_ignoring_case(name, *host) || equal_ignoring_case(name, authority);
      });
  if (ours) return std::nullopt;
  return request_refusal{code::misdirected_request, "This server does not serve this host.",
                         head.has_body()};
}

refusal check_method(const request_head& head) {
  if (auto why = check_method_supported(head.method, head.method_name)) {
    why->close = head.has_body() || head.method_name == "CONNECT";
    return why;
  }
  bool bodyless = head.method == http_method::get || head.method == http_method::head;
  if (bodyless && (head.has_body() || head.framing == body_framing::chunked))
    return request_refusal{code::unexpected_body, "A GET or HEAD request must not have a body."};
  return std::nullopt;
}

refusal check_body_and_auth_headers(const request_head& head, const header_summary& known,
                                    const http_limits& limits) {
  if (known.unknown_expectation && head.version_minor > 0)
    return request_refusal{code::expectation_failed,
                           "The only supported expectation is 100-continue.", head.has_body()};
  const bool may_be_admitted =
      head.method == http_method::put && head.content_length <= limits.large_body_bytes;
  if (head.content_length > limits.body_bytes && !may_be_admitted)
    return request_refusal{code::payload_too_large, "The body is too large."};
  if (known.authorization_count > 1)
    return request_refusal{code::malformed_request, "There is more than one Authorization header.",
                           head.has_body()};
  if (known.encoded_content)
    return request_refusal{code::unsupported_media, "Content-Encoding is not supported.",
                           head.has_body()};
  return std::nullopt;
}

}  // namespace

http_method method_named(std::string_view name) {
  using enum http_method;
  constexpr std::array<std::pair<std::string_view, http_method>, 7> methods{{{"GET", get},
                                                                             {"HEAD", head},
                                                                             {"POST", post},
                                                                             {"PUT", put},
                                                                             {"PATCH", patch},
                                                                             {"DELETE", del},
                                                                             {"OPTIONS", options}}};
  for (const auto& [text, method] : methods)
    if (text == name) return method;
  return other;
}

refusal check_method_supported(http_method method, std::string_view name) {
  if (method != http_method::other) return std::nullopt;
  if (name == "CONNECT" || name == "TRACE")
    return request_refusal{code::method_not_allowed, "This method is not allowed."};
  return request_refusal{code::not_implemented, "This method is unknown."};
}

bool is_header_read_by_gateway(std::string_view name) {
  constexpr std::array<std::string_view, 9> names{
      "host",   "authorization", "transfer-encoding", "connection", "upgrade", "idempotency-key",
      "origin", "if-match",      "traceparent"};
  return equal_ignoring_case(name.substr(0, 8), "content-") ||
         std::any_of(names.begin(), names.end(),
                     [&](std::string_view ours) { return equal_ignoring_case(ours, name); });
}

std::optional<request_refusal> validate_head(request_head& head, const http_limits& limits) {
  header_summary known;
  for (const auto& field : head.fields) add_to_header_summary(known, field);
  if (known.bad_connection)
    return request_refusal{code::malformed_request, "The Connection field is malformed."};
  refusal why;
  if (known.coding_count > 0) why = check_transfer_encoding(head, known);
  else if (known.length_count > 0) why = check_content_length(head, known);
  if (why) return why;
  bool one_zero = head.version_minor == 0;
  head.keeps_alive = !known.has_close && (!one_zero || known.has_keep_alive);
  head.expects_continue = known.expects_continue && !one_zero && head.has_body();
  head.upgrades_to_websocket = known.names_websocket && known.has_upgrade && !one_zero;
  why = check_host(head, known);
  if (!why) why = check_method(head);
  if (!why) why = check_host_is_served(head, known, limits);
  if (!why) why = check_body_and_auth_headers(head, known, limits);
  return why;
}

}  // namespace resalehub
