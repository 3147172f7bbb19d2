#pragma once
/// A node's copy of the settings. It starts with the defaults from the options, and then follows
/// the `market` entity (app/settings_follower.hpp). Any thread may use it.

#include <atomic>
#include <memory>
#include <utility>

#include "actors/entity/settings_source.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub::market {

class settings_copy final : public settings_source {
 public:
  explicit settings_copy(market_settings defaults, bool has_payments = true,
                         safeguard_policy policy = {})
      : defaults_(std::make_shared<const active_settings>(std::move(defaults), 0, has_payments,
                                                          charge_limits{}, policy)),
        latest_(defaults_) {}

  settings_pointer current() const override { return latest_.load(); }
  bool is_loaded() const override { return is_loaded_; }
  const settings_pointer& defaults() const { return defaults_; }

  /// A follower clears this before the node starts, and sets it after its first read.
  void set_loaded(bool is_loaded) { is_loaded_ = is_loaded; }

  /// Call this when the market may have a newer revision that closes it. The doubt lasts until
  /// `clear_doubts` gets a count that includes it.
  void add_doubt() { ++doubts_; }
  std::uint64_t doubt_count() const { return doubts_; }
  /// Call this after a successful read, with the `doubt_count` from before that read.
  void clear_doubts(std::uint64_t count) { cleared_doubts_ = count; }
  /// A request takes this before it checks the settings. If `doubt_count` is higher after it has
  /// read its data, that data may be newer than the settings.
  std::uint64_t cleared_doubts() const { return cleared_doubts_; }
  bool is_in_doubt() const { return cleared_doubts_ != doubts_; }

  /// Does nothing unless the revision is newer than the current one.
  void install(const market_settings& document, std::uint64_t revision) {
    auto seen = current();
    while (revision > seen->revision())
      if (replace(seen, document, revision, seen->limits(), seen->policy_of_safeguards())) return;
  }

  void set_charge_limits(const charge_limits& limits) {
    auto seen = current();
    while (
        !replace(seen, seen->document(), seen->revision(), limits, seen->policy_of_safeguards())) {
    }
  }

  void set_safeguard_policy(safeguard_policy policy) {
    auto seen = current();
    while (seen->policy_of_safeguards() != policy)
      if (replace(seen, seen->document(), seen->revision(), seen->limits(), policy)) return;
  }

 private:
  /// Returns false, and updates `seen`, if another thread has replaced the settings first.
  bool replace(settings_pointer& seen, const market_settings& document, std::uint64_t revision,
               const charge_limits& limits, safeguard_policy policy) {
    const auto next = std::make_shared<const active_settings>(
        document, revision, defaults_->has_payments(), limits, policy);
    return latest_.compare_exchange_strong(seen, next);
  }

  const settings_pointer defaults_;
  std::atomic<settings_pointer> latest_;
  std::atomic<bool> is_loaded_{true};
  std::atomic<std::uint64_t> doubts_{0};
  std::atomic<std::uint64_t> cleared_doubts_{0};
};

}  // namespace resalehub::market
