#include "actors/verify/invariants.hpp"

#include <algorithm>
#include <map>

#include "actors/modules/module.hpp"
#include "actors/verify/comparisons.hpp"
#include "actors/verify/invoice_checks.hpp"
#include "actors/verify/seller_report_checks.hpp"
#include "actors/verify/state_checks.hpp"
#include "actors/verify/totals_checks.hpp"

namespace resalehub::verify {
namespace {

using ledger::account_kind;

class market_checker final : public checker {
 public:
  market_checker(std::size_t memory_bytes, const scratch_file_factory& create_file)
      : sums_(memory_bytes, create_file, out_) {}

  void add_entity(const audited_entity& entity, pass when) override {
    sums_.add_sighting(entity, when);
    overview_.add_entity(entity, when);
    invoices_.add_entity(entity, when);
    if (when == pass::first) return;
    sums_.add_term({entity.id, source_exists}, 1);
    for (const auto& area : area_modules())
      for (const auto add : area.checks) add(sums_, entity);
  }

  void add_transaction(const ledger::transaction& one) override {
    ++out_.transactions_checked;
    overview_.add_transaction(one);
    invoices_.add_transaction(one);
    add_seller_report_transaction(sums_, one);
    const auto unit = one.currency.text();
    std::int64_t sum = 0;
    for (const auto& [account, owner, amount] : one.entries) {
      sum += amount;
      totals_[one.currency][account] += amount;
      switch (account) {
        case account_kind::provider:
          sums_.add_term({one.source, posted_at_provider, unit}, -amount);
          break;
        case account_kind::payment:
          sums_.add_term({owner, money_without_order, unit}, amount);
          break;
        case account_kind::payout: sums_.add_term({owner, money_to_bank, unit}, amount); break;
        case account_kind::commission:
          sums_.add_term({one.source, posted_commission, unit}, amount);
          break;
        case account_kind::postage_held:
          sums_.add_term({one.source, posted_held_postage, unit}, amount);
          break;
        case account_kind::postage:
          sums_.add_term({one.source, posted_postage, unit}, amount);
          break;
        case account_kind::carrier: sums_.add_term({one.source, posted_label, unit}, amount); break;
        case account_kind::provider_fees:
        case account_kind::owner: break;
        case account_kind::seller:
          if (user_id::has_same_kind(owner))
            sums_.add_term({balance::derive_id(user_id{owner}), seller_balance, unit}, amount);
          if (campaign_id::has_same_kind(one.source))
            sums_.add_term({one.source, posted_clicks, unit}, -amount);
          else sums_.add_term({one.source, posted_earning, unit}, amount);
          break;
      }
    }
    expect(sums_, invariant::ledger_balanced, one.source, "the sum of a transaction", sum, 0);
    sums_.add_claim({one.source, source_exists}, 1);
  }

  void add_payout_item(const balance::payout_item& item) override {
    const auto amount = item.amount.amount;
    sums_.add_term({item.payout_id, payout_items}, amount);
    sums_.add_term({item.payout_id, unclaimed_items}, amount);
    const bool is_carried = payout_id::has_same_kind(item.source_id);
    sums_.add_term({item.source_id, is_carried ? carried_amount : earning_in_payouts}, amount);
  }

  void add_messages(const entity_id& room, const message_facts& messages) override {
    sums_.add_term({room, message_count}, as_signed(messages.count));
    sums_.add_term({room, highest_seq}, as_signed(messages.last_seq));
  }

  void add_feed(const feed_facts& feed) override {
    sums_.add_term({event_log_of(feed.account), feed_position, std::to_string(feed.partition)},
                   as_signed(feed.last_due), as_signed(feed.last));
  }

  void add_unfilled_slots(std::uint32_t slots) override { overview_.add_unfilled_slots(slots); }
  void add_totals(const totals_facts& row) override { overview_.add_totals(row); }

  bool compare_some() override {
    if (!std::exchange(is_comparing_, true)) out_.totals_checked = overview_.compare();
    return sums_.compare_some();
  }
  std::optional<problem> failure() const override { return sums_.failure(); }

  verification report() const override {
    auto found = out_;
    for (auto [unit, sums] : totals_)
      found.ledger.push_back({.currency = unit,
                              .provider = -sums[account_kind::provider],
                              .payments = sums[account_kind::payment],
                              .sellers = sums[account_kind::seller],
                              .payouts = sums[account_kind::payout],
                              .commission = sums[account_kind::commission],
                              .provider_fees = sums[account_kind::provider_fees],
                              .owner = sums[account_kind::owner],
                              .postage_held = sums[account_kind::postage_held],
                              .postage = sums[account_kind::postage],
                              .carrier = sums[account_kind::carrier]});
    return found;
  }

 private:
  using enum topic;

  verification out_;
  comparisons sums_;
  totals_checks overview_{sums_};
  invoice_checks invoices_{sums_};
  bool is_comparing_ = false;
  std::map<currency, std::map<account_kind, std::int64_t>> totals_;
};

}  // namespace

std::unique_ptr<checker> make_checker(std::size_t memory_bytes,
                                      const scratch_file_factory& create_file) {
  return std::make_unique<market_checker>(memory_bytes, create_file);
}

}  // namespace resalehub::verify
