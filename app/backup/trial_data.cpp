#include "app/backup/trial_data.hpp"

#include <algorithm>
#include <set>

#include "actors/accounts/user/user.hpp"
#include "actors/auctions/bidder.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/community/review.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity_kinds.hpp"
#include "actors/market/invoice_settings.hpp"
#include "actors/market/market.hpp"
#include "actors/money/earning.hpp"
#include "actors/runtime/stored_entity.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "base/encoding/message_pack_json.hpp"
#include "cluster/raft/raft_group.hpp"

namespace resalehub {
namespace {

entity_id entity_of_record(std::string_view key) {
  return keys::entity_of_event(std::string{key} + std::string(sizeof(std::uint64_t), '\0'));
}

bool is_trade_kind(kind_prefix prefix) {
  static const std::set<std::string_view> names{
      "approval",       "balance",   "bank_account",   "campaign",       "cart",
      "checkout",       "coupon",    "coupon_counter", "dispute",        "earning",
      "offer",          "order",     "payment",        "payout",         "payout_account",
      "provider_event", "review",    "sandbox_bank",   "sandbox_charge", "sandbox_carrier",
      "shipment",       "books",     "billing",        "invoice_series", "tax_record",
      "extra",          "allowance", "bidder",         "reconciliation"};
  const auto* kind = find_entity_kind(prefix);
  return kind != nullptr && names.contains(kind->name);
}

bool is_index_of_trade(std::string_view name) {
  // The names of the indexes, up to their first slash.
  static const std::set<std::string_view> names{"ad_bids",         "approvals",
                                                "campaigns",       "captures",
                                                "coupons",         "days",
                                                "disputes",        "ledger",
                                                "offers",          "payable",
                                                "payments",        "payout_items",
                                                "payouts",         "provider_events",
                                                "refunds",         "stuck_payouts",
                                                "stuck_shipments", "debts",
                                                "declines",        "provider_accounts",
                                                "sandbox_parcels", "sandbox_statement",
                                                "statement",       "charges",
                                                "invoices",        "tax_sellers",
                                                "vat_records",     "extras",
                                                "findings",        "bids"};
  // The totals and lists of what is kept are filled in again, as after an upgrade.
  static const std::set<std::string_view> derived{"figures", "figures_open", "figures_filled",
                                                  "list"};
  return names.contains(name) || derived.contains(name);
}

/// Collects the ids of the history that an import has created.
class history_finder final : public write_visitor {
 public:
  void put(family column_family, std::string_view key, std::string_view value) override {
    if (column_family != family::events || keys::version_of_event(key) != first_row_version) return;
    const auto id = keys::entity_of_event(key);
    if (!order_id::has_same_kind(id) && !earning_id::has_same_kind(id) &&
        !checkout_id::has_same_kind(id) && !review_id::has_same_kind(id))
      return;
    const auto commits = decode_commits(key, value);
    const auto& events = commits.front().events;
    const auto first = events.empty() ? std::nullopt : split_packed_variant(events.front());
    if (first && first->first == "adopted") found.push_back(id);
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

  std::vector<entity_id> found;
};

/// Collects the ids of payments and of the sandbox's entities.
class payment_finder final : public write_visitor {
 public:
  void put(family column_family, std::string_view key, std::string_view) override {
    if (column_family != family::events) return;
    const auto id = keys::entity_of_event(key);
    if (payment_id::has_same_kind(id)) payments.insert(id);
    if (charge_id::has_same_kind(id)) charges.insert(id);
    has_bank |= sandbox_bank::bank_id::has_same_kind(id);
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

  std::set<entity_id> payments;
  std::set<entity_id> charges;
  bool has_bank = false;
};

template <class State>
State load_state(const state_store& store, keys::partition_number partition, const entity_id& id) {
  const auto entity = find_entity_kind(id.kind)->make_entity();
  (void)restore_entity(read_entity(store, partition, id), *entity);
  return unpack_trusted<State>(entity->snapshot(), "the state of an entity can be read");
}

/// Counts the stored public reviews about a person.
review_counts count_kept_reviews(const state_store& store, keys::partition_number partition,
                                 const user_id& person) {
  review_counts counts;
  for (const auto side : {trade_side::seller, trade_side::buyer}) {
    const auto prefix = keys::index_row_key(partition, review::person_index(person, side), "");
    store.scan({family::rows, prefix, keys::prefix_end_key(prefix)},
               [&](std::string_view key, std::string_view) {
                 const auto id = row_key::id_at_end<review_id>(key).value();
                 const auto kept = load_state<review::state>(store, partition, id);
                 counts.add({.side = side, .stars = kept.details.rating, .change = 1});
                 return true;
               });
  }
  return counts;
}

/// Makes the commands with which removed entities take back what they did to one entity.
class trade_undoer {
 public:
  explicit trade_undoer(const entity_id& receiver) : receiver_(receiver) {}

  void undo(const listing::state& s) {
    if (s.sold_here() > 0)
      send<listing::command>(make_sender<order_id>(), listing::restock{s.sold_here()});
    for (const auto& [holder, reservation] : s.holds)
      send<listing::command>(holder, listing::release{reservation.round});
    if (s.auction)
      for (const auto& bid : s.auction->bids)
        send<listing::command>(bidder::derive_id(bid.bidder), auctions::remove_bids{});
    if (!s.extras) return;
    // A listing that has used its fee stays on sale.
    if (s.extras->featured_by)
      send<listing::command>(*s.extras->featured_by, extras::revoke_benefit{});
    for (const auto& [category, fee] : s.extras->permits)
      if (fee) send<listing::command>(*fee, extras::revoke_benefit{});
  }

  /// The undelivered counts of all reviews are dropped, so the rating is set to `kept`.
  void undo(const user::state& s, review_counts kept) {
    if (s.cart) send<user::command>(make_sender<checkout_id>(), user::close_cart{*s.cart});
    if (s.phase != user::phase::active) return;
    for (const auto side : {trade_side::seller, trade_side::buyer}) {
      const auto of_side =
          side == trade_side::seller ? &review_counts::as_seller : &review_counts::as_buyer;
      for (const auto& [stars, count] : s.reviews.*of_side)
        kept.add({.side = side, .stars = stars, .change = -count});
      for (const auto& [stars, missing] : kept.*of_side)
        send<user::command>(make_sender<review_id>(),
                            count_review{.side = side, .stars = stars, .change = missing});
    }
  }

  /// The new billing needs the settings that the removed one had.
  void repeat_settings(const market::market_id& sender, const market::state& s) {
    if (s.duties && s.duties->invoices.on)
      send<std::variant<billing::follow_settings>>(
          sender, billing::follow_settings{s.version_for_clients, s.duties->invoices});
  }

  std::vector<std::pair<entity_id, queued_send>> deliveries;

 private:
  template <class Id>
  Id make_sender() const {
    return {receiver_.slot, receiver_.unique};
  }

  template <class Command, class Alternative>
  void send(const entity_id& sender, const Alternative& command) {
    deliveries.push_back(
        {sender, {.to = receiver_, .command = packed_as<Command>(command), .tag = {}}});
  }

  const entity_id receiver_;
};

}  // namespace

payment_traces find_payment_traces(const stopped_node& stopped) {
  payment_finder found;
  stopped.state->scan({family::events, "", ""}, [&](std::string_view key, std::string_view) {
    found.put(family::events, key, {});
    return true;
  });
  for (keys::partition_number p = 0; p < stopped.count_partitions(); ++p)
    for (const auto& entry : stopped.read_unapplied_entries(p))
      if (carries_writes(entry)) check(visit(*entry.data, found), "a log entry can be read");
  return {.has_sandbox = found.has_bank || !found.charges.empty(),
          .has_provider = found.payments.size() > found.charges.size()};
}

trial_rows::trial_rows(const stopped_market& market, keys::partition_number partition) {
  history_finder history;
  market.visit_events(partition, history);
  imported_ = std::move(history.found);
  std::ranges::sort(imported_);
}

bool trial_rows::is_of_trial(const entity_id& id) const {
  return is_trade_kind(id.kind) && !std::ranges::binary_search(imported_, id);
}

bool trial_rows::contains_index_row(std::string_view key, std::string_view value) const {
  const auto names_trial = [&](const std::optional<entity_id>& id) {
    return id && is_of_trial(*id);
  };
  const auto rest = key.substr(sizeof(keys::partition_number));
  const auto index = rest.substr(0, rest.find('\0'));
  const auto name = index.substr(0, index.find('/'));
  if (name == "holders") return names_trial(entity_id_from_text(keys::key_after_index_name(key)));
  if (name == "evidence") return names_trial(entity_id_from_text(index.substr(name.size() + 1)));
  if (name == "orders") return names_trial(row_key::id_at_end(key, order_id::kind));
  if (name == "checkouts") return names_trial(row_key::id_at_end(key, checkout_id::kind));
  if (name == "reviews") return names_trial(row_key::id_at_end(key, review_id::kind));
  if (name == "sales") return value != earning::past_sale_mark;
  return is_index_of_trade(name);
}

bool trial_rows::contains(family column_family, std::string_view key,
                          std::string_view value) const {
  switch (column_family) {
    case family::records: return is_of_trial(entity_of_record(key));
    case family::events: return is_of_trial(keys::entity_of_event(key));
    case family::rows: return contains_index_row(key, value);
    case family::requests: return is_of_trial(decode_idempotency_record(value).to);
    case family::queue: break;
  }
  const auto owner =
      keys::is_timer(key) ? keys::parse_timer(key).entity : keys::parse_outbox(key).entity;
  // `undo_traces_of_trade` sends what a rating lacks.
  return is_of_trial(owner) || review_id::has_same_kind(owner);
}

void undo_traces_of_trade(state_store& state, const partition_map& map, market_parts parts,
                          entropy_port& entropy) {
  write_list rows;
  const auto partition_of = [&](const entity_id& id) {
    const auto owner = std::ranges::find_if(
        map.ranges, [&](const slot_range& slots) { return slots.contains(id.slot); });
    return static_cast<keys::partition_number>(owner - map.ranges.begin());
  };
  const auto queue = [&](const trade_undoer& undoer) {
    for (const auto& [sender, delivery] : undoer.deliveries)
      rows.put(family::queue, keys::outbox_key(partition_of(sender), sender, entropy.next()),
               encoded(queued_effect{delivery}));
  };
  // Listings and accounts have a retention rule, so each has a record.
  state.scan({family::records, "", ""}, [&](std::string_view key, std::string_view) {
    const auto partition = keys::partition_of_key(key);
    const auto id = entity_of_record(key);
    trade_undoer undoer{id};
    if (listing_id::has_same_kind(id))
      undoer.undo(load_state<listing::state>(state, partition, id));
    if (user_id::has_same_kind(id))
      undoer.undo(load_state<user::state>(state, partition, id),
                  count_kept_reviews(state, partition, user_id{id}));
    queue(undoer);
    return true;
  });
  const auto settings = market::derive_id(parts);
  trade_undoer of_billing{billing::derive_id(parts)};
  of_billing.repeat_settings(settings,
                             load_state<market::state>(state, partition_of(settings), settings));
  queue(of_billing);
  state.import_rows(rows.bytes());
}

}  // namespace resalehub
