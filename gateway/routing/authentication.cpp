#include "gateway/routing/authentication.hpp"

#include "actors/accounts/user/user.hpp"
#include "actors/market/active_settings.hpp"
#include "cluster/node/cluster_admin.hpp"
#include "gateway/auth/guest_token.hpp"
#include "gateway/auth/refresh_token.hpp"
#include "gateway/auth/session_cookies.hpp"
#include "gateway/auth/ticket.hpp"
#include "gateway/routing/authorization.hpp"
#include "gateway/routing/content_negotiation.hpp"

namespace resalehub {
namespace {

/// Time limit for a check whose failure lets the request go on. Without it, a request on a
/// disconnected node would wait for a leader twice: for the check and for itself.
constexpr milliseconds optional_recheck_limit{250};

/// A key itself does not expire, but its place in the cache does.
constexpr milliseconds cached_key_lifetime = std::chrono::hours{1};

problem session_revoked_problem() {
  return {code::session_revoked, "This session has ended. Sign in again."};
}

/// A restore turns the counter of sessions and keys back, so a token that was issued after the
/// restored moment can name the number of a newer one.
bool is_token_of(const session_claims& claims, const user::session_validity& found) {
  if (claims.is_api_key != found.rights.is_api_key()) return false;
  // A ticket has no time of issue, and an unknown session has no start.
  if (claims.issued_at == instant{} || !found.created_at) return true;
  if (claims.is_api_key) return claims.issued_at == *found.created_at;
  // An access token has whole seconds.
  return claims.issued_at >= *found.created_at ||
         claims.issued_at.unix_ms == found.created_at->unix_ms / 1000 * 1000;
}

bool is_alive(const gateway_services& shared, const session_claims& claims,
              const user::session_validity& found) {
  return found.alive && is_token_of(claims, found) &&
         (claims.is_api_key ||
          found.created_at.value_or(instant{}) >= sessions_valid_since(shared));
}

task<result<user::session_validity>> query_session(loop_state& loop, session_claims claims,
                                                   steady_instant deadline) {
  const user::read_session query{claims.session, claims.generation};
  auto found =
      co_await loop.entities->call(request_to(claims.user, query, gateway_caller, deadline));
  if (found ? !is_alive(loop.shared, claims, *found) : found.problem().code == code::not_found)
    co_return session_revoked_problem();
  co_return found;
}

/// The request does not wait for this command. If it is lost, the next check sends it again.
void report_key_use(const gateway_services& shared, const session_claims& claims) {
  shared.ports.entities.send(request_to(claims.user, user::note_key_use{claims.session},
                                        gateway_caller, shared.deadline()));
}

result<session_claims> read_token_or_key(const gateway_services& shared, std::string_view token) {
  auto key = read_api_key(shared.keys.api_key, token);
  if (!key) return shared.tokens.verify(token, shared.now());
  key->is_api_key = true;
  key->expires_at = shared.now() + cached_key_lifetime;
  return *key;
}

/// The key of support also depends on another account, so it is checked for every request.
bool is_confirmed_within(const loop_state& loop, const cached_session& session,
                         std::int64_t age_ms) {
  return !session.rights.support &&
         session.changes_seen == loop.shared.access_changes.count_changes(session.claims.user) &&
         loop.shared.ports.clock.monotonic_us() - session.checked_us < 1'000 * age_ms;
}

/// Checks a token that is not cached, or whose last check is too old.
task<result<cached_session>> check_and_cache_session(loop_state& loop, std::string_view token,
                                                     freshness wanted) {
  const auto& shared = loop.shared;
  const auto* cached = loop.sessions.find(token, shared.now());
  CO_TRY(claims,
         cached ? result<session_claims>{cached->claims} : read_token_or_key(shared, token));
  const auto age_max_ms = 2 * shared.options.session_recheck_ms;
  const bool is_optional =
      cached && wanted == freshness::for_reading &&
      is_confirmed_within(loop, *cached, age_max_ms - optional_recheck_limit.count());
  const auto deadline =
      is_optional ? shared.ports.clock.steady_now() + optional_recheck_limit : shared.deadline();
  auto checked = co_await check_session(loop, claims, deadline);
  if (checked) co_return loop.sessions.insert(token, *std::move(checked));
  if (checked.problem().code == code::session_revoked) loop.sessions.remove(token);
  cached = loop.sessions.find(token, shared.now());  // other requests have used the cache meanwhile
  if (is_optional && cached && is_confirmed_within(loop, *cached, age_max_ms)) co_return *cached;
  co_return checked;
}

}  // namespace

instant sessions_valid_since(const gateway_services& shared) {
  if (shared.ports.cluster == nullptr) return {};
  const auto view = shared.ports.cluster->local_view();
  return view->restore ? view->restore->restored_at : instant{};
}

bool is_fresh(const loop_state& loop, const cached_session& session, freshness wanted) {
  const auto& options = loop.shared.options;
  auto age_ms = options.session_recheck_ms;
  if (wanted == freshness::for_writing)
    age_ms = std::min(age_ms, options.set->auth_write_recheck_ms->count());
  return wanted != freshness::exact && is_confirmed_within(loop, session, age_ms);
}

task<result<cached_session>> check_session(loop_state& loop, session_claims claims,
                                           steady_instant deadline) {
  cached_session out{.claims = claims,
                     .checked_us = loop.shared.ports.clock.monotonic_us(),
                     .changes_seen = loop.shared.access_changes.count_changes(claims.user)};
  CO_TRY(found, co_await query_session(loop, claims, deadline));
  if (const auto& support = found.rights.support) {
    session_claims own;
    own.user = support->user;
    own.session = support->session;
    CO_TRY(agent, co_await query_session(loop, own, deadline));
    if (!effective_rights(loop.shared, agent.rights).has_role(staff_role::support))
      co_return session_revoked_problem();
  }
  if (found.is_last_use_outdated) report_key_use(loop.shared, claims);
  if (found.expires_at) out.claims.expires_at = *found.expires_at;
  out.rights = std::move(found.rights);
  co_return out;
}

std::optional<user_id> find_signed_user(loop_state& loop, const http_request& request) {
  const auto bearer = bearer_token_of(request);
  const auto token = bearer && *bearer ? *bearer : cookie_of(request, access_cookie);
  if (!token) return std::nullopt;
  if (const auto* cached = loop.sessions.find(*token, loop.shared.now()))
    return cached->claims.user;
  const auto claims = read_token_or_key(loop.shared, *token);
  return claims ? std::optional{claims->user} : std::nullopt;
}

bool uses_cookie_auth(const http_request& request) {
  return request.header_count("authorization") == 0 && cookie_of(request, access_cookie);
}

task<result<std::optional<cached_session>>> authenticate(loop_state& loop,
                                                         const http_request& request,
                                                         freshness wanted) {
  CO_TRY(token, bearer_token_of(request));
  const bool is_cookie = uses_cookie_auth(request);
  if (is_cookie) token = cookie_of(request, access_cookie);
  std::optional<cached_session> session;
  if (!token) co_return session;
  const auto* cached = loop.sessions.find(*token, loop.shared.now());
  if (cached != nullptr && is_fresh(loop, *cached, wanted)) {
    session = *cached;
  } else {
    CO_TRY(checked, co_await check_and_cache_session(loop, *token, wanted));
    session = std::move(checked);
  }
  if (!is_cookie) co_return session;
  CO_TRY_VOID(check_csrf_token(loop.shared.keys.csrf, request, session->claims));
  co_return session;
}

task<result<session_claims>> redeem_ticket(loop_state& loop, std::string_view ticket) {
  CO_TRY(read, read_ticket(loop.shared.keys.ticket, ticket, loop.shared.now()));
  auto use = request_to(read.claims.user, user::use_ticket{read.claims.session}, gateway_caller,
                        loop.shared.deadline());
  use.mode = request_mode::keyed;
  use.id = read.use;
  // A random fingerprint makes every further attempt to use the ticket fail as
  // idempotency_key_reused, or as idempotency_in_progress if it meets another attempt.
  use.fingerprint = loop.shared.ports.entropy.next() | 1;
  auto response = co_await loop.entities->send(std::move(use));
  if (response) co_return read.claims;
  const auto why = response.problem().code;
  if (why == code::idempotency_key_reused || why == code::idempotency_in_progress)
    co_return problem{code::unauthenticated,
                      "This ticket has been used. Get a new one from POST /v1/ws/tickets."};
  if (why == code::not_found) co_return session_revoked_problem();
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
