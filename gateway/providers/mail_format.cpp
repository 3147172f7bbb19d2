#include "gateway/providers/mail_format.hpp"

#include <algorithm>
#include <ctime>

#include "base/utf8.hpp"

namespace resalehub {
namespace {

/// Quoted-printable text cannot contain "=_".
constexpr std::string_view mime_boundary = "=_part";

bool is_plain_mail_character(char c) { return c >= ' ' && c <= '~' && c != '='; }

std::string quoted_mail_byte(char c) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  const auto byte = static_cast<unsigned char>(c);
  return {'=', digits[byte / 16], digits[byte % 16]};
}

/// Encodes a text for a header field (RFC 2047) unless it is short and plain. No line break of the
/// text reaches the header.
std::string mail_header_text(std::string_view text) {
  constexpr std::string_view plain =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789 ";
  if (text.size() <= 60 && text.find_first_not_of(plain) == std::string_view::npos)
    return std::string{text};
  std::string out;
  while (!text.empty()) {
    const auto word = utf8_prefix(text, 18);  // keeps a line within 76 characters
    out += out.empty() ? "=?utf-8?q?" : "\r\n =?utf-8?q?";
    for (const char c : word) {
      if (plain.find(c) == std::string_view::npos) out += quoted_mail_byte(c);
      else out += c == ' ' ? '_' : c;
    }
    out += "?=";
    text.remove_prefix(std::max<std::size_t>(word.size(), 1));
  }
  return out;
}

std::string quoted_printable(std::string_view text) {
  std::string out;
  std::size_t line_start = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '\n' || out.size() - line_start > 72) {
      out += c == '\n' ? "\r\n" : "=\r\n";
      line_start = out.size();
    }
    const bool is_trailing_space = c == ' ' && (i + 1 == text.size() || text[i + 1] == '\n');
    if (is_plain_mail_character(c) && !is_trailing_space) out += c;
    else if (c != '\n') out += quoted_mail_byte(c);
  }
  return out;
}

std::string mime_part(const std::string& media_type, std::string_view text) {
  return "\r\n--" + std::string{mime_boundary} + "\r\nContent-Type: " + media_type +
         "; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n" +
         quoted_printable(text);
}

std::string mail_date(instant at) {
  const std::time_t seconds = at.unix_ms / 1000;
  std::tm parts{};
  char text[40];
  return {text,
          std::strftime(text, sizeof text, "%a, %d %b %Y %T +0000", gmtime_r(&seconds, &parts))};
}

}  // namespace

std::string format_mail(const rendered_message& mail, const std::string& from_address) {
  const std::string boundary{mime_boundary};
  std::string out;
  const auto add = [&](const std::string& name, const std::string& value) {
    out += name + ": " + value + "\r\n";
  };
  add("Date", mail_date(mail.created_at));
  add("From", mail_header_text(mail.sender_name) + " <" + from_address + ">");
  add("To", mail.to);
  add("Subject", mail_header_text(mail.subject));
  add("Message-ID", "<" + to_text(mail.id) + from_address.substr(from_address.find('@')) + ">");
  add("Auto-Submitted", "auto-generated");
  for (const auto& [name, value] : mail.headers) add(name, value);
  add("MIME-Version", "1.0");
  add("Content-Type", "multipart/alternative; boundary=\"" + boundary + "\"");
  return out + mime_part("text/plain", mail.text) + mime_part("text/html", mail.html.value_or("")) +
         "\r\n--" + boundary + "--\r\n";
}

}  // namespace resalehub
