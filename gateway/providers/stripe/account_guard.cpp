#include "gateway/providers/stripe/account_guard.hpp"

#include "base/log.hpp"

namespace resalehub::stripe {

api_request platform_request() {
  return {.path = "/v1/account", .is_urgent = true, .tolerated_statuses = {403}};
}

std::string platform_id_in(const api_object& answer) {
  if (!answer.is_refusal()) return answer.text("id");
  // A restricted key may lack the permission. The refusal then says "... on account 'acct_1A2b'".
  const auto message = answer.text("error/message");
  const auto quote = message.find("'acct_");
  if (quote == std::string::npos) return {};
  return message.substr(quote + 1, message.find('\'', quote + 1) - quote - 1);
}

void account_guard::admit(const port_call& call, const std::function<void()>& next) {
  if (is_confirmed_) return next();
  std::unique_lock lock{mutex_};
  const auto known = account_;
  lock.unlock();
  if (known) return claim(*known, call, next);
  // This is a call of its own, because `call` would count as started and overtake others.
  const port_call lookup{connection_, call.key(), std::bind_front(&port_call::finish, call)};
  lookup.get(platform_request(), [this, call, next](const api_object& answer) {
    const auto account = platform_id_in(answer);
    {
      const std::lock_guard held{mutex_};
      account_ = account;
    }
    claim(account, call, next);
  });
}

void account_guard::claim(const std::string& account, const port_call& call,
                          const std::function<void()>& next) {
  if (account.empty()) return next();
  const auto deadline = clock_.steady_now() + call.settings().timeout;
  claim_(account, deadline, [this, call, next](const result<std::string>& answer) {
    if (answer) {
      is_confirmed_ = true;
      return next();
    }
    if (answer.problem().code == code::forbidden)
      log_event(log_level::error, "stripe_other_account", {{"detail", answer.problem().detail}});
    call.fail(answer.problem().detail);
  });
}

}  // namespace resalehub::stripe
