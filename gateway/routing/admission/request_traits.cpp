#include "gateway/routing/admission/request_traits.hpp"

#include <boost/container_hash/hash.hpp>

#include "base/text.hpp"
#include "gateway/auth/session_cookies.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/loop_state.hpp"
#include "gateway/routing/route.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {
namespace {

/// Only the start of a body is looked at, so that a refusal stays cheap.
std::string_view start_of_body(const http_request& request) {
  return std::string_view{request.body}.substr(0, 1024);
}

std::string_view find_subject_text(const http_request& request) {
  const std::string_view path = request.path;
  if (const auto mark = path.find('_'); mark != path.npos) {
    const auto segment = path.substr(path.rfind('/', mark) + 1);
    return segment.substr(0, segment.find_first_of("/-"));
  }
  for (const auto text : {std::string_view{request.query}, start_of_body(request)})
    if (const auto start = text.find("lst_"); start != text.npos)
      return text.substr(start, text.find_first_of("\"&", start) - start);
  return {};
}

/// Returns 0 for a request without a key.
std::uint64_t hash_of_attempt(const http_request& request) {
  if (request.method == http_method::get) return 0;
  const auto key = request.field("idempotency-key");
  if (!key) return 0;
  std::size_t hash = 0;
  for (const auto part : {*key, std::string_view{request.path}, start_of_body(request)})
    boost::hash_combine(hash, std::hash<std::string_view>{}(part));
  return hash;
}

}  // namespace

request_traits traits_of(loop_state& loop, const http_request& request) {
  request_traits out;
  const auto bearer = bearer_token_of(request);
  const auto token = bearer && *bearer ? *bearer : cookie_of(request, access_cookie);
  if (const auto* session = token ? loop.sessions.find(*token, loop.shared.now()) : nullptr)
    out.user = session->claims.user;
  out.caller_hash =
      std::hash<std::string>{}(out.user ? to_text(*out.user) : client_limit_key(request));
  const auto subject = find_subject_text(request);
  out.subject = entity_id_from_text(subject);
  if (out.subject) out.subject_hash = ~std::hash<std::string_view>{}(subject);
  return out;
}

bool is_from_crawler(const http_request& request) {
  const auto agent = lowercased(request.field("user-agent").value_or(""));
  // Crawlers name a page that describes them, as in "+http://www.example.org/bot.html".
  for (const std::string_view mark : {"bot/", "+http", "crawler", "spider"})
    if (agent.find(mark) != agent.npos) return true;
  return false;
}

urgency urgency_of(const route& row, const http_request& request) {
  if (request.query.empty() || std::ranges::none_of(row.parameters, &parameter_spec::starts_scan))
    return row.urgency;
  const auto given = read_parameters(request.query, row.parameters);
  const auto is_scan = [&](const parameter_spec& one) {
    return one.starts_scan && given->text_value(one.name);
  };
  return given && std::ranges::any_of(row.parameters, is_scan) ? urgency::background : row.urgency;
}

void begun_requests::add(const http_request& request) {
  if (const auto hash = hash_of_attempt(request); hash != 0)
    hashes_[hash % hashes_.size()].store(hash, std::memory_order_relaxed);
}

bool begun_requests::contains(const http_request& request) const {
  const auto hash = hash_of_attempt(request);
  return hash != 0 && hashes_[hash % hashes_.size()] == hash;
}

}  // namespace resalehub
