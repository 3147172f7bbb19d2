#include "gateway/routing/authentication.hpp"

#include "actors/accounts/user.hpp"
#include "base/message_pack.hpp"
#include "gateway/auth/guest_token.hpp"
#include "gateway/auth/session_cookies.hpp"
#include "gateway/auth/ticket.hpp"
#include "gateway/routing/content_negotiation.hpp"

namespace resalehub {
namespace {

/// Time limit for a check whose failure lets the request go on. Without it, a request on a
/// disconnected node would wait for a leader twice: for the check and for itself.
constexpr milliseconds optional_recheck_limit{250};

task<result<bool>> query_session(loop_state& loop, session_claims claims, steady_instant deadline) {
  request_envelope query;
  query.to = claims.user;
  query.mode = request_mode::query;
  query.body = packed_as<user::query>(user::read_session{claims.session});
  query.deadline = deadline;
  auto response = co_await loop.entities->send(std::move(query));
  if (!response) {
    if (response.problem().code == code::not_found) co_return false;
    co_return std::move(response).problem();
  }
  user::session_validity state{};
  if (!unpack(response->bytes, state))
    co_return problem{code::internal, "The server could not read a response of its own."};
  co_return state.alive;
}

problem session_revoked_problem() {
  return {code::session_revoked, "This session has ended. Sign in again."};
}

/// Asks the user entity whether a cached session still exists; `checked_before_us` is the time of
/// the last check. Finds the cache entry anew after each `co_await`, because other requests may
/// have changed the cache.
task<result<std::optional<session_claims>>> recheck_session(loop_state& loop,
                                                            std::string_view token,
                                                            std::int64_t checked_before_us) {
  const auto& shared = loop.shared;
  auto* cached = loop.sessions.find(token, shared.now());
  if (cached == nullptr) co_return session_revoked_problem();
  const auto claims = cached->claims;
  // Mark the session as checked before querying the user entity, so that concurrent requests with
  // this token do not query it as well.
  cached->checked_us = shared.ports.clock.monotonic_us();
  const milliseconds unchecked_for{(cached->checked_us - checked_before_us) / 1'000};
  const bool is_optional =
      (unchecked_for + optional_recheck_limit).count() <= 2 * shared.options.session_recheck_ms;
  const auto deadline =
      is_optional ? shared.ports.clock.steady_now() + optional_recheck_limit : shared.deadline();
  auto active = co_await query_session(loop, claims, deadline);
  if (active && *active) co_return std::optional{claims};
  if (!active && is_optional) {
    if (auto* again = loop.sessions.find(token, shared.now()))
      again->checked_us = checked_before_us;
    co_return std::optional{claims};
  }
  loop.sessions.remove(token);
  if (!active) co_return std::move(active).problem();
  co_return session_revoked_problem();
}

}  // namespace

task<result<bool>> is_session_active(loop_state& loop, session_claims claims) {
  return query_session(loop, claims, loop.shared.deadline());
}

namespace {

/// Returns the session of an access token that is not cached, and caches it. Its result is optional
/// only because recheck_session() returns the same type.
task<result<std::optional<session_claims>>> verify_and_cache_session(loop_state& loop,
                                                                     std::string_view token) {
  const auto& shared = loop.shared;
  const std::int64_t now_us = shared.ports.clock.monotonic_us();
  auto claims = shared.tokens.verify(token, shared.now());
  if (!claims) co_return std::move(claims).problem();
  auto active = co_await is_session_active(loop, *claims);
  if (!active) co_return std::move(active).problem();
  if (!*active) co_return session_revoked_problem();
  loop.sessions.insert(token, {*claims, now_us});
  co_return std::optional{*std::move(claims)};
}

}  // namespace

bool uses_cookie_auth(const http_request& request) {
  return request.header_count("authorization") == 0 && cookie_of(request, access_cookie);
}

task<result<std::optional<session_claims>>> authenticate(loop_state& loop,
                                                         const http_request& request) {
  auto token = bearer_token_of(request);
  if (!token) co_return std::move(token).problem();
  const bool is_cookie = uses_cookie_auth(request);
  if (is_cookie) *token = cookie_of(request, access_cookie);
  if (!*token) co_return std::optional<session_claims>{};
  const auto& shared = loop.shared;
  const std::int64_t now_us = shared.ports.clock.monotonic_us();
  const auto* cached = loop.sessions.find(**token, shared.now());
  result<std::optional<session_claims>> session = std::optional<session_claims>{};
  if (cached == nullptr) session = co_await verify_and_cache_session(loop, **token);
  else if (now_us - cached->checked_us < 1'000 * shared.options.session_recheck_ms)
    *session = cached->claims;
  else session = co_await recheck_session(loop, **token, cached->checked_us);
  if (!session || !is_cookie) co_return session;
  if (auto refusal = check_csrf_token(loop.shared.keys.csrf, request, **session))
    co_return *std::move(refusal);
  co_return session;
}

task<result<session_claims>> redeem_ticket(loop_state& loop, std::string_view ticket) {
  auto read = read_ticket(loop.shared.keys.ticket, ticket, loop.shared.now());
  if (!read) co_return std::move(read).problem();
  request_envelope use;
  use.to = read->claims.user;
  use.mode = request_mode::keyed;
  use.id = read->use;
  // A random fingerprint makes every further attempt to use the ticket fail as
  // idempotency_key_reused, even one that arrives while this one is running.
  use.fingerprint = loop.shared.ports.entropy.next() | 1;
  use.body = packed_as<user::command>(user::use_ticket{read->claims.session});
  use.deadline = loop.shared.deadline();
  auto response = co_await loop.entities->send(std::move(use));
  if (response) co_return read->claims;
  if (response.problem().code == code::idempotency_key_reused)
    co_return problem{code::unauthenticated,
                      "This ticket has been used. Get a new one from POST /v1/ws/tickets."};
  if (response.problem().code == code::not_found) co_return session_revoked_problem();
  co_return std::move(response).problem();
}

std::optional<session_claims> authenticate_guest(const loop_state& loop,
                                                 const http_request& request) {
  // This runs for every request, so it rules out other tokens before it parses the header.
  constexpr std::size_t token_at = std::string_view{"Bearer "}.size();
  const auto header = request.field("authorization").value_or("");
  if (header.size() < token_at || !header.substr(token_at).starts_with(guest_token_prefix))
    return std::nullopt;
  const auto token = bearer_token_of(request);
  if (!token || !*token) return std::nullopt;
  return read_guest_token(loop.shared.keys.guest, **token, loop.shared.now());
}

}  // namespace resalehub
