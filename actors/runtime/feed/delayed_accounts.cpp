#include "actors/runtime/feed/delayed_accounts.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/runtime_metrics.hpp"
#include "base/backoff.hpp"

namespace resalehub {
namespace {

constexpr backoff catch_up_pauses{milliseconds{250}, milliseconds{4000}};

}  // namespace

void delayed_accounts::clear() {
  accounts_.clear();
  complete_until_ = UINT64_MAX;
  round_.reset();
  is_pass_running_ = false;
}

void delayed_accounts::add(const fan_out_round::log_command& failed) {
  if (accounts_.empty()) {
    fruitless_passes_ = 0;
    next_pass_ = ports_.clock->steady_now();
  }
  accounts_[failed.account] = {.after = failed.first_seq - 1,
                               .last = failed.last_seq,
                               .first_entity = failed.first_entity,
                               .since = failed.first_at};
  complete_until_ = std::min(complete_until_, failed.first_seq - 1);
}

bool delayed_accounts::try_take_over(const user_id& account, std::uint64_t seq) {
  const auto found = accounts_.find(account);
  if (found == accounts_.end()) return false;
  found->second.last = seq;
  return true;
}

void delayed_accounts::catch_up() {
  if (accounts_.empty() || (round_ && round_->is_waiting())) return;
  const auto now = ports_.clock->steady_now();
  const auto deadline = now + limits_.delivery_deadline;
  if (round_ && !round_->has_sent()) {
    const auto is_missing = [this](const user_id& account, std::uint64_t seq) {
      const auto found = accounts_.find(account);
      return found != accounts_.end() && found->second.is_in_pass && seq > found->second.after;
    };
    return round_->send(is_missing, deadline);
  }
  if (round_) finish_round();
  if (!is_pass_running_) {
    if (accounts_.empty() || now < next_pass_) return;
    next_pass_ = now + catch_up_pauses.after(fruitless_passes_++);
    for (auto& [account, missing] : accounts_) missing.is_in_pass = true;
    count(ports_.metrics, &runtime_metrics::fan_out_retries);
  }
  start_round(deadline);
}

void delayed_accounts::start_round(steady_instant deadline) {
  std::uint64_t after = UINT64_MAX;
  std::uint64_t last = 0;
  for (const auto& [account, missing] : accounts_) {
    if (!missing.is_in_pass) continue;
    after = std::min(after, missing.after);
    last = std::max(last, missing.last);
  }
  round_ = std::make_shared<fan_out_round>(*ports_.entities, partition_, after, last);
  round_->read({}, deadline);
}

void delayed_accounts::finish_round() {
  const auto round = std::exchange(round_, nullptr);
  for (const auto& sent : round->commands()) {
    auto& missing = accounts_.at(sent.account);
    missing.is_in_pass = sent.is_accepted;
    missing.first_entity = sent.first_entity;
    missing.since = sent.first_at;
    if (sent.is_accepted) fruitless_passes_ = 0;
  }
  for (auto& [account, missing] : accounts_)
    if (missing.is_in_pass) missing.after = std::max(missing.after, round->until());
  std::erase_if(accounts_, [](const auto& one) { return one.second.after >= one.second.last; });
  complete_until_ = UINT64_MAX;
  is_pass_running_ = false;
  for (const auto& [account, missing] : accounts_) {
    complete_until_ = std::min(complete_until_, missing.after);
    // A round that is not full has reached the end, even if a busy account has new events by now.
    is_pass_running_ = is_pass_running_ || (missing.is_in_pass && round->is_full());
  }
}

std::optional<waiting_delivery> delayed_accounts::find_oldest() const {
  const auto oldest =
      std::ranges::min_element(accounts_, {}, [](const auto& one) { return one.second.since; });
  if (oldest == accounts_.end()) return std::nullopt;
  return waiting_delivery{.since = oldest->second.since,
                          .sender = to_text(oldest->second.first_entity),
                          .receiver = to_text(event_log_of(oldest->first))};
}

}  // namespace resalehub
