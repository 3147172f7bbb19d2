#include "app/settings_follower.hpp"

#include <algorithm>

#include "actors/entity/row_key.hpp"
#include "actors/market/market.hpp"

namespace resalehub {

/// Short, so that a read that has gone to a failed leader is soon sent to the new one.
constexpr milliseconds settings_read_timeout{2000};

struct settings_follower::reader final : scan_sink {
  explicit reader(market::settings_copy& followed) : copy(followed) {}

  void deliver_scan(scan_response response) override {
    if (response.outcome) {
      for (const auto& row : *response.outcome)
        copy.install(unpack_trusted<market::market_settings>(row.value, "settings can be read"),
                     row_key::leading_number(row.key).value_or(0));
      copy.clear_doubts(doubts_before_read);
      copy.set_loaded(true);
    } else {
      may_be_outdated = true;
    }
    is_reading = false;
  }

  /// The doubt comes first, so that the read which the flag causes clears it.
  void add_doubt() {
    copy.add_doubt();
    may_be_outdated = true;
  }

  market::settings_copy& copy;
  std::atomic<std::uint64_t> doubts_before_read{0};
  std::atomic<bool> may_be_outdated{true};
  std::atomic<bool> is_reading{false};
};

settings_follower::settings_follower(market::settings_copy& copy, push_sink& next)
    : reader_(std::make_shared<reader>(copy)), next_(next) {
  copy.set_loaded(false);
}

void settings_follower::publish(std::vector<push> batch) {
  if (std::erase_if(batch, [](const push& one) { return one.channel == market::settings_channel; }))
    reader_->add_doubt();
  if (!batch.empty()) next_.publish(std::move(batch));
}

void settings_follower::on_link_restored() { reader_->add_doubt(); }

/// Every election causes this call, also in a healthy cluster, so it makes no request wait.
void settings_follower::on_pushes_lost() {
  reader_->may_be_outdated = true;
  next_.on_pushes_lost();
}

void settings_follower::tick(entity_router& entities, steady_instant now) {
  // The flag is cleared before the read begins, so an announcement during the read is not lost.
  if (reader_->is_reading || !reader_->may_be_outdated.exchange(false)) return;
  reader_->is_reading = true;
  reader_->doubts_before_read = reader_->copy.doubt_count();
  entities.list({.index = std::string{market::documents_index},
                 .from = row_key::ascending(reader_->copy.current()->revision() + 1),
                 .descending = true,
                 .limit = 1,
                 .slot = market::derive_id(entities.parts()).slot,
                 .deadline = now + settings_read_timeout,
                 .sink = reader_});
}

}  // namespace resalehub
