#include "gateway/routing/loop_state.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "actors/market/settings_copy.hpp"
#include "base/check.hpp"

namespace resalehub {
namespace {

bool is_rate_counted_node_wide(rate_class which) {
  switch (which) {
    case rate_class::none:
    case rate_class::read:
    case rate_class::write:
    case rate_class::live: return false;
    case rate_class::sign_up:
    case rate_class::login:
    case rate_class::chat:
    case rate_class::upload:
    case rate_class::listing_import:
    case rate_class::room_opening: return true;
  }
  return true;
}

/// Takes a permit on the loop that runs this coroutine. Not a lambda, because g++ 12 miscompiles
/// those: see request_handler.
task<rate_limit_result> take_rate_permit_on_this_loop(loop_state& loop, rate_class which,
                                                      std::string bucket) {
  co_return loop.limits.take_from_bucket(which, bucket, loop.shared.ports.clock.monotonic_us());
}

}  // namespace

settings_pointer gateway_services::settings() const { return ports.settings.current(); }

loop_state& gateway_services::loop_of(const loop_executor& executor) const {
  for (const auto& loop : loops)
    if (loop->executor == executor) return *loop;
  fail("a request runs on one of the gateway's loops");
}

loop_state::loop_state(gateway_services& all, loop_executor loop)
    : shared(all),
      executor(loop),
      entities(entity_client::create(loop, all.ports.entities, all.ports.tracer)),
      sessions(all.keys.fingerprint, all.options.set->auth_token_cache),
      limits(all.options.rates, all.options.set->limits_callers_tracked) {}

task<rate_limit_result> take_rate_limit_permit(loop_state& loop, rate_class which,
                                               std::string_view bucket) {
  auto& first = loop.shared.first_loop();
  if (!is_rate_counted_node_wide(which) || &first == &loop)
    co_return loop.limits.take_from_bucket(which, bucket, loop.shared.ports.clock.monotonic_us());
  auto work = take_rate_permit_on_this_loop(first, which, std::string{bucket});
  co_return co_await boost::asio::co_spawn(first.executor, std::move(work),
                                           boost::asio::use_awaitable_t<loop_executor>{});
}

problem rate_limited_problem(const rate_limit_result& limit) {
  problem out{code::rate_limited,
              "You have sent too many requests. Wait as long as Retry-After says."};
  out.retry_after_ms = limit.retry_after_ms;
  return out;
}

void end_session_on_all_loops(gateway_services& shared, const user_id& user,
                              std::uint64_t session) {
  for (const auto& loop : shared.loops)
    boost::asio::post(loop->executor, [state = loop.get(), user, session] {
      state->sessions.note_change(user);
      state->channels.end_session(user, session);
    });
}

}  // namespace resalehub
