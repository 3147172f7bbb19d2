#include "app/safeguard_watch.hpp"

#include <atomic>

#include "actors/market/market.hpp"
#include "base/log.hpp"

namespace resalehub {

constexpr milliseconds safeguard_watch_interval{100};
constexpr milliseconds safeguard_announcement_timeout{2000};

struct safeguard_watch::announcement_sink final : response_sink {
  void deliver(std::vector<response_envelope> batch) override {
    const auto& outcome = batch.front().outcome;
    is_due = !outcome;
    if (outcome && outcome->created)
      log_event(log_level::warning, "safeguards_began",
                {{"detail",
                  "The safeguards now apply. Staff without a second factor get a link by mail. "
                  "`resalehub ctl reset-second-factor EMAIL` prints such a link, too."}});
  }

  std::atomic<bool> is_due{true};
};

safeguard_watch::safeguard_watch(entity_router& entities, const clock_port& clock,
                                 market::settings_copy& settings, const options& set,
                                 std::uint32_t first_format)
    : entities_(entities),
      clock_(clock),
      settings_(settings),
      is_enabled_(*set.safeguards_enabled),
      is_enabled_by_operator_(is_enabled_ && set.safeguards_enabled.source() != "default"),
      is_upgraded_(!has_format<10>(first_format)),
      announcement_(std::make_shared<announcement_sink>()) {
  update_policy();
  ticker_.emplace("safeguards", safeguard_watch_interval, [this] { tick(); });
}

bool safeguard_watch::awaits_gate() const {
  return is_upgraded_ && !has_format<10>(entities_.cluster_format());
}

void safeguard_watch::update_policy() {
  if (awaits_gate()) settings_.set_safeguard_policy({.is_on_by_default = is_enabled_by_operator_});
  else
    settings_.set_safeguard_policy(
        {.is_on_by_default = is_enabled_, .is_required = settings_.current()->has_real_money()});
}

void safeguard_watch::tick() {
  update_policy();
  if (!settings_.is_loaded()) return;
  const auto current = settings_.current();
  if (!current->safeguards().on) {
    if (!std::exchange(has_warned_, true))
      log_event(
          log_level::warning, "safeguards_off",
          {{"detail", awaits_gate() ? "The safeguards begin when the format gate opens, unless "
                                      "they were turned off in a market without real money."
                                    : "The limits against cheating are lifted. Turn the safeguards "
                                      "on at /owner/safeguards."}});
    return;
  }
  const auto& chosen = current->document().safeguards;
  const bool was_on =
      chosen ? chosen->on : is_enabled_by_operator_ || (is_enabled_ && !is_upgraded_);
  if (was_on || !announcement_->is_due.exchange(false)) return;
  auto request = request_to(market::derive_id(entities_.parts()), market::announce_safeguards{},
                            runtime_caller, clock_.steady_now() + safeguard_announcement_timeout);
  request.takes_reply_value = false;
  request.sink = announcement_;
  entities_.send(std::move(request));
}

}  // namespace resalehub
