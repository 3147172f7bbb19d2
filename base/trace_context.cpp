#include "base/trace_context.hpp"

#include <algorithm>

namespace resalehub {
namespace {

// Positions in a traceparent: 00-<trace id>-<span id>-<flags>.
constexpr std::size_t trace_at = 3;
constexpr std::size_t trace_digits = 32;
constexpr std::size_t span_at = 36;
constexpr std::size_t span_digits = 16;
constexpr std::size_t flags_at = 53;
constexpr std::size_t whole_size = 55;

bool is_lowercase_hex(std::string_view text) {
  bool all = true;  // no branches: the processor cannot predict random digits
  for (const char c : text) all &= ((c >= '0') & (c <= '9')) | ((c >= 'a') & (c <= 'f'));
  return all;
}

bool is_all_zeros(std::string_view text) {
  return text.find_first_not_of('0') == std::string_view::npos;
}

}  // namespace

bool is_traceparent(std::string_view text) {
  if (text.size() < whole_size) return false;
  const auto version = text.substr(0, 2);
  const auto trace = text.substr(trace_at, trace_digits);
  const auto span = text.substr(span_at, span_digits);
  const bool ends = text.size() == whole_size || (version != "00" && text[whole_size] == '-');
  return ends && text[2] == '-' && text[span_at - 1] == '-' && text[flags_at - 1] == '-' &&
         is_lowercase_hex(version) && version != "ff" && is_lowercase_hex(trace) &&
         !is_all_zeros(trace) && is_lowercase_hex(span) && !is_all_zeros(span) &&
         is_lowercase_hex(text.substr(flags_at, 2));
}

std::string make_traceparent(std::string_view sent, std::string_view request_id) {
  const bool follows = is_traceparent(sent);
  std::string out;
  out.reserve(whole_size);
  out += "00-";
  out += follows ? trace_id_of(sent) : request_id;
  out += '-';
  out += request_id.substr(request_id.size() - std::min(request_id.size(), span_digits));
  out += '-';
  out += follows ? sent.substr(flags_at, 2) : "00";
  return out;
}

std::string_view trace_id_of(std::string_view traceparent) {
  return is_traceparent(traceparent) ? traceparent.substr(trace_at, trace_digits)
                                     : std::string_view{};
}

std::string_view span_id_of(std::string_view traceparent) {
  return is_traceparent(traceparent) ? traceparent.substr(span_at, span_digits)
                                     : std::string_view{};
}

bool is_sampled(std::string_view traceparent) {
  constexpr std::string_view odd_digits = "13579bdf";
  return traceparent.size() == whole_size &&
         odd_digits.find(traceparent.back()) != std::string_view::npos;
}

void set_sampled(std::string& traceparent, bool sampled) {
  traceparent.replace(flags_at, 2, sampled ? "01" : "00");
}

}  // namespace resalehub
