#pragma once
/// One revision of the settings, with what rules and handlers look up in it. Rules get it from
/// `context::settings`, handlers from `gateway_services::settings()`. Immutable, so any thread may
/// use it.

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/palette.hpp"
#include "actors/market/settings.hpp"

namespace resalehub {
struct context;
}

namespace resalehub::market {

/// A category with what it inherits.
struct resolved_category {
  const category* own = nullptr;
  std::vector<const category_field*> fields =
      {};  ///< those of the parents first; also retired ones
  market::way_to_sell way_to_sell = way_to_sell::buy;
  bool is_retired = false;
  std::optional<std::int64_t> weight_g = {};

  /// Returns null if the category has no such field.
  const category_field* find_field(std::string_view id) const;
};

/// What the payment provider can charge. It follows from the options, not from the document.
struct charge_limits {
  std::vector<currency> currencies = {};  ///< empty: all, unless `is_main_currency_only`
  bool is_main_currency_only = false;
  std::vector<money> minimums = {};
  bool is_play_money = false;  ///< the market is in its trial
  bool is_real_money = false;

  /// Returns the least payment in this currency, if the amount is below it.
  std::optional<money> minimum_above(const money& amount) const {
    for (const auto& least : minimums)
      if (least.currency == amount.currency && amount.amount < least.amount) return least;
    return std::nullopt;
  }
};

class active_settings {
 public:
  /// The document must have passed `check_settings`. Revision 0 stands for the defaults from the
  /// options, in a market that has never saved its settings. Without a payment provider, all
  /// categories have the way `contact`, whatever the document says.
  active_settings(market_settings document, std::uint64_t revision, bool has_payments = true,
                  charge_limits limits = {}, safeguard_policy policy = {});
  active_settings(const active_settings&) = delete;
  active_settings& operator=(const active_settings&) = delete;

  const market_settings& document() const { return document_; }
  std::uint64_t revision() const { return revision_; }
  bool has_payments() const { return has_payments_; }
  bool has_real_money() const { return limits_.is_real_money; }
  const charge_limits& limits() const { return limits_; }
  const market::palette& palette() const { return palette_; }

  /// Returns null for an unknown id. A listing may name a category that was deleted.
  const resolved_category* find_category(std::string_view id) const;
  const std::map<std::string, resolved_category, std::less<>>& categories() const {
    return categories_;
  }
  /// An unknown category has the way of its nearest known parent, or else `buy`.
  market::way_to_sell way_to_sell_in(std::string_view category) const;
  /// Returns true if a category that is not retired has the way `buy`.
  bool has_checkout() const;

  /// Returns the owner's table, or else the built-in one.
  const delivery_table& delivery() const;

  const legal_duties& duties() const { return duties_; }
  /// Returns the values in force. Rules use `safeguards_in`.
  const safeguard_settings& safeguards() const { return safeguards_; }

  safeguard_policy policy_of_safeguards() const { return policy_; }

  business_terms terms() const { return document_.terms.value_or(business_terms{}); }
  /// Returns true if sellers get their money without holds, because it is that of a trial.
  bool pays_at_once() const { return limits_.is_play_money && terms().skips_waits_in_trial; }
  bool has_paid_clicks() const { return document_.paid_clicks.value_or(true); }

  /// Returns null unless the market is closed.
  const membership_settings* membership() const {
    return document_.membership && document_.membership->on ? &*document_.membership : nullptr;
  }
  /// Returns true if visitors may not look.
  bool hides_listings() const {
    return membership() != nullptr && membership()->look != admission::everybody;
  }

  bool allows_country(std::string_view code) const;
  bool allows_currency(const currency& unit) const;
  /// Returns the currencies that both the document and the provider allow. Empty: all.
  std::vector<currency> currencies() const;

  /// Returns the language for a tag such as "de-AT", or null if the market does not have it.
  const market_language* find_language(std::string_view tag) const;
  /// Returns the text in the language of `tag`, else in the default language, else in English, else
  /// in any language. Without texts, it is empty.
  std::string_view translate(const translated_line& texts, std::string_view tag) const;

 private:
  void add_categories(const std::vector<category>& siblings, const resolved_category& parent);

  market_settings document_;
  std::uint64_t revision_;
  bool has_payments_;
  charge_limits limits_;
  market::palette palette_;
  legal_duties duties_ = document_.duties.value_or(legal_duties{});
  safeguard_policy policy_;
  safeguard_settings safeguards_ =
      safeguards_in_force(document_.safeguards, policy_, document_.currency);
  std::map<std::string, resolved_category, std::less<>> categories_;
};

/// Returns the safeguards that a rule applies. Without settings, they are the defaults in euros.
const safeguard_settings& safeguards_in(const context& ctx);

/// Returns true if `id` is `ancestor` or one of its subcategories.
constexpr bool is_within_category(std::string_view id, std::string_view ancestor) {
  return id.starts_with(ancestor) && (id.size() == ancestor.size() || id[ancestor.size()] == '.');
}

}  // namespace resalehub::market
