#include "gateway/server/response_bytes.hpp"

#include <array>
#include <charconv>
#include <chrono>
#include <cstdio>

#include "gateway/server/request_target.hpp"

namespace resalehub {
namespace {

using namespace std::string_view_literals;  // appending them needs no strlen

/// Copying so many bytes costs less than a second system call.
constexpr std::size_t copied_bytes_max = 16 * 1024;

std::string_view reason_phrase_of(int status) {
  switch (status) {
    case 200: return "OK";
    case 201: return "Created";
    case 202: return "Accepted";
    case 204: return "No Content";
    case 206: return "Partial Content";
    case 301: return "Moved Permanently";
    case 303: return "See Other";
    case 304: return "Not Modified";
    case 400: return "Bad Request";
    case 401: return "Unauthorized";
    case 402: return "Payment Required";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 405: return "Method Not Allowed";
    case 406: return "Not Acceptable";
    case 408: return "Request Timeout";
    case 409: return "Conflict";
    case 410: return "Gone";
    case 411: return "Length Required";
    case 412: return "Precondition Failed";
    case 413: return "Content Too Large";
    case 414: return "URI Too Long";
    case 415: return "Unsupported Media Type";
    case 416: return "Range Not Satisfiable";
    case 417: return "Expectation Failed";
    case 421: return "Misdirected Request";
    case 422: return "Unprocessable Content";
    case 423: return "Locked";
    case 426: return "Upgrade Required";
    case 428: return "Precondition Required";
    case 429: return "Too Many Requests";
    case 431: return "Request Header Fields Too Large";
    case 500: return "Internal Server Error";
    case 501: return "Not Implemented";
    case 502: return "Bad Gateway";
    case 503: return "Service Unavailable";
    case 504: return "Gateway Timeout";
    case 505: return "HTTP Version Not Supported";
    case 507: return "Insufficient Storage";
    default: return "Other";
  }
}

void append_number(std::string& out, std::size_t value, int base = 10) {
  std::array<char, 20> digits;
  auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value, base).ptr;
  out.append(digits.data(), end);
}

void append_without_controls(std::string& out, std::string_view text) {
  auto begin = out.size();
  out += text;
  for (auto at = out.begin() + static_cast<std::ptrdiff_t>(begin); at != out.end(); ++at)
    if (static_cast<unsigned char>(*at) < 0x20 || *at == 0x7F) *at = ' ';
}

}  // namespace

std::string_view append_response(std::string& out, const http_response& response,
                                 const response_context& context) {
  bool no_content = response.status == 204 || response.status == 304;
  out += "HTTP/1.1 "sv;
  append_number(out, static_cast<std::size_t>(response.status));
  out += ' ';
  out += reason_phrase_of(response.status);
  out += "\r\nDate: "sv;
  out += context.date;
  if (!no_content) {
    if (!response.content_type.empty()) {
      out += "\r\nContent-Type: "sv;
      append_without_controls(out, response.content_type);
    }
    if (!response.stream) {
      out += "\r\nContent-Length: "sv;
      append_number(out, response.body.size() + response.static_body.size());
    } else if (context.is_chunked) {
      out += "\r\nTransfer-Encoding: chunked"sv;
    }
  }
  out += "\r\nRequest-Id: "sv;
  out += context.request_id;
  bool has_cache_control = false, has_www_authenticate = false;
  for (const auto& [name, value] : response.fields) {
    has_cache_control |= equal_ignoring_case(name, "cache-control");
    has_www_authenticate |= equal_ignoring_case(name, "www-authenticate");
    out += "\r\n"sv;
    append_without_controls(out, name);
    out += ": "sv;
    append_without_controls(out, value);
  }
  if (!has_cache_control) out += "\r\nCache-Control: no-store"sv;
  if (response.status == 401 && !has_www_authenticate) out += "\r\nWWW-Authenticate: Bearer"sv;
  out += "\r\nX-Content-Type-Options: nosniff"sv;
  switch (context.connection) {
    case connection_header::none: break;
    case connection_header::keep_alive: out += "\r\nConnection: keep-alive"sv; break;
    case connection_header::close: out += "\r\nConnection: close"sv; break;
  }
  out += "\r\n\r\n"sv;
  if (no_content || context.method == http_method::head) return {};
  out += response.body;
  if (response.static_body.size() > copied_bytes_max) return response.static_body;
  out += response.static_body;
  return {};
}

void append_chunk(std::string& out, std::string_view bytes) {
  append_number(out, bytes.size(), 16);
  ((out += "\r\n") += bytes) += "\r\n";
}

std::string to_http_date(instant at) {
  using namespace std::chrono;
  constexpr std::array<const char*, 7> weekdays{"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
  constexpr std::array<const char*, 12> months{"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                               "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
  sys_seconds moment{floor<seconds>(std::chrono::milliseconds{at.unix_ms})};
  auto day = floor<days>(moment);
  year_month_day date{day};
  hh_mm_ss time{moment - day};
  std::array<char, 40> text;
  int size = std::snprintf(text.data(), text.size(), "%s, %02u %s %04d %02d:%02d:%02d GMT",
                           weekdays[weekday{day}.c_encoding()], static_cast<unsigned>(date.day()),
                           months[static_cast<unsigned>(date.month()) - 1],
                           static_cast<int>(date.year()), static_cast<int>(time.hours().count()),
                           static_cast<int>(time.minutes().count()),
                           static_cast<int>(time.seconds().count()));
  return {text.data(), static_cast<std::size_t>(size)};
}

}  // namespace resalehub
