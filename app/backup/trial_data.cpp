#include "app/backup/trial_data.hpp"

#include <set>

#include "actors/accounts/user.hpp"
#include "actors/catalog/listing.hpp"
#include "actors/entity_kinds.hpp"
#include "actors/market/invoice_settings.hpp"
#include "actors/market/market.hpp"
#include "actors/ports/sandbox_payout.hpp"
#include "actors/runtime/stored_entity.hpp"
#include "cluster/raft/raft_group.hpp"

namespace resalehub {
namespace {

entity_id entity_of_record(std::string_view key) {
  return keys::entity_of_event(std::string{key} + std::string(sizeof(std::uint64_t), '\0'));
}

bool is_trade_kind(kind_prefix prefix) {
  static const std::set<std::string_view> names{
      "approval",       "balance", "bank_account",   "campaign",       "cart",
      "checkout",       "coupon",  "coupon_counter", "dispute",        "earning",
      "offer",          "order",   "payment",        "payout",         "payout_account",
      "provider_event", "review",  "sandbox_bank",   "sandbox_charge", "sandbox_carrier",
      "shipment",       "books",   "billing",        "invoice_series", "tax_record"};
  const auto* kind = find_entity_kind(prefix);
  return kind != nullptr && names.contains(kind->name);
}

bool names_trade_entity(std::string_view text) {
  const auto id = entity_id_from_text(text);
  return id && is_trade_kind(id->kind);
}

bool is_trade_index_row(std::string_view key) {
  // The names of the indexes, up to their first slash.
  static const std::set<std::string_view> names{"ad_bids",
                                                "approvals",
                                                "campaigns",
                                                "captures",
                                                "checkouts",
                                                "coupons",
                                                "days",
                                                "disputes",
                                                "ledger",
                                                "offers",
                                                "orders",
                                                "payable",
                                                "payments",
                                                "payout_items",
                                                "payouts",
                                                "provider_events",
                                                "refunds",
                                                "reviews",
                                                "sales",
                                                "stuck_payouts",
                                                "stuck_shipments",
                                                "debts",
                                                "declines",
                                                "provider_accounts",
                                                "sandbox_parcels",
                                                "sandbox_statement",
                                                "statement",
                                                "charges",
                                                "invoices",
                                                "tax_sellers"};
  // The totals and lists of what is kept are filled in again, as after an upgrade.
  static const std::set<std::string_view> derived{"figures", "figures_open", "figures_filled",
                                                  "list"};
  const auto rest = key.substr(sizeof(keys::partition_number));
  const auto index = rest.substr(0, rest.find('\0'));
  const auto name = index.substr(0, index.find('/'));
  if (name == "holders") return names_trade_entity(keys::key_after_index_name(key));
  if (name == "evidence") return names_trade_entity(index.substr(name.size() + 1));
  return names.contains(name) || derived.contains(name);
}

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

/// Makes the commands with which removed entities take back what they did to one entity.
class trade_undoer {
 public:
  explicit trade_undoer(const entity_id& receiver) : receiver_(receiver) {}

  void undo(const listing::state& s) {
    if (s.sold > 0) send<listing::command>(make_sender<order_id>(), listing::restock{s.sold});
    for (const auto& [holder, reservation] : s.holds)
      send<listing::command>(holder, listing::release{reservation.round});
  }

  void undo(const user::state& s) {
    if (s.cart) send<user::command>(make_sender<checkout_id>(), user::close_cart{*s.cart});
    for (const auto side : {trade_side::seller, trade_side::buyer})
      for (const auto& [stars, count] :
           side == trade_side::seller ? s.reviews.as_seller : s.reviews.as_buyer)
        send<user::command>(make_sender<review_id>(),
                            count_review{.side = side, .stars = stars, .change = -count});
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

bool is_trade_row(family column_family, std::string_view key, std::string_view value) {
  switch (column_family) {
    case family::records: return is_trade_kind(entity_of_record(key).kind);
    case family::events: return is_trade_kind(keys::entity_of_event(key).kind);
    case family::rows: return is_trade_index_row(key);
    case family::requests: return is_trade_kind(decode_idempotency_record(value).to.kind);
    case family::queue: break;
  }
  return is_trade_kind(
      (keys::is_timer(key) ? keys::parse_timer(key).entity : keys::parse_outbox(key).entity).kind);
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
    if (user_id::has_same_kind(id)) undoer.undo(load_state<user::state>(state, partition, id));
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
