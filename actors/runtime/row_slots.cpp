#include "actors/runtime/row_slots.hpp"

#include <map>

#include "actors/entity/fixed_slots.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/ports/sandbox_outbox.hpp"
#include "actors/runtime/stored_rows.hpp"

namespace resalehub {
namespace {

using found_slot = std::optional<slot_number>;
using slot_rule = found_slot (*)(std::string_view index, std::string_view key);

found_slot slot_of_id(const std::optional<entity_id>& id) {
  return id ? found_slot{id->slot} : std::nullopt;
}

found_slot id_ends_key(std::string_view, std::string_view key) {
  return slot_of_id(row_key::id_at_end(key, {}));
}
found_slot id_starts_key(std::string_view index, std::string_view key) {
  return id_ends_key(index, key.substr(0, row_key::id_bytes));
}
found_slot id_text_starts_key(std::string_view, std::string_view key) {
  constexpr auto size_after_kind = entity_id::text_size_max - sizeof(kind_prefix);
  return slot_of_id(entity_id_from_text(key.substr(0, key.find('_') + size_after_kind)));
}
found_slot id_in_index_name(std::string_view index, std::string_view) {
  return id_text_starts_key(index, index.substr(index.find('/') + 1));
}
found_slot slot_of_consumers(std::string_view, std::string_view) { return consumers_slot; }
found_slot slot_of_legal_pages(std::string_view index, std::string_view key) {
  return id_ends_key(index, key).value_or(usual_legal_pages_slot());
}
found_slot slot_of_sandbox_outbox(std::string_view, std::string_view key) {
  const auto message = row_key::id_at_end<messaging::outgoing_id>(key);
  return message ? found_slot{sandbox_outbox::derive_id(to_text(*message)).slot} : std::nullopt;
}

/// Returns null for an index that no entity writes.
slot_rule find_slot_rule(std::string_view index) {
  // The names of the indexes, up to their first slash.
  static const std::map<std::string_view, slot_rule> rules{
      {"ad_bids", id_starts_key},
      {"approvals", id_ends_key},
      {"campaigns", id_ends_key},
      {"captures", id_ends_key},
      {"cases", id_ends_key},
      {"checkouts", id_ends_key},
      {"consumers", slot_of_consumers},
      {"coupons", id_ends_key},
      {"days", id_in_index_name},
      {"dead_letters", slot_of_consumers},
      {"deliveries", id_in_index_name},
      {"disputes", id_ends_key},
      {"erasing", id_in_index_name},
      {"erasures", id_ends_key},
      {"events", id_in_index_name},
      {"evidence", id_in_index_name},
      {"holders", id_text_starts_key},
      {"import_batches", id_in_index_name},
      {"inbox", id_in_index_name},
      {"jobs", id_ends_key},
      {"ledger", id_text_starts_key},
      {"legal", slot_of_legal_pages},
      {"line_errors", id_in_index_name},
      {"messages", id_in_index_name},
      {"offers", id_ends_key},
      {"orders", id_ends_key},
      {"payable", id_text_starts_key},
      {"payments", id_ends_key},
      {"payout_items", id_text_starts_key},
      {"payouts", id_ends_key},
      {"picture_chunks", id_in_index_name},
      {"pictures", id_text_starts_key},
      {"provider_events", id_ends_key},
      {"questions", id_ends_key},
      {"refunds", id_text_starts_key},
      {"restricted", id_ends_key},
      {"reviews", id_ends_key},
      {"sales", id_in_index_name},
      {"sandbox", slot_of_sandbox_outbox},
      {"search", id_ends_key},
      {"seller", id_ends_key},
      {"staff", id_ends_key},
      {"stuck_payouts", id_ends_key},
      {"tickets", id_ends_key},
      {"watchers", id_in_index_name},
      {"webhooks", id_ends_key},
  };
  const auto found = rules.find(index.substr(0, index.find('/')));
  return found == rules.end() ? nullptr : found->second;
}

}  // namespace

std::optional<slot_number> slot_of_row(family column_family, std::string_view key,
                                       std::string_view value) {
  const auto rest = key.substr(sizeof(keys::partition_number));
  switch (column_family) {
    case family::records:
    case family::events: return id_starts_key({}, rest);
    case family::rows:
      return slot_of_index_row(rest.substr(0, rest.find('\0')), keys::key_after_index_name(key));
    case family::requests: return decode_idempotency_record(value).to.slot;
    case family::queue: break;
  }
  const auto owner =
      keys::is_timer(key) ? keys::parse_timer(key).entity : keys::parse_outbox(key).entity;
  // A restore adds deliveries that have no sender.
  return owner.is_none() ? std::nullopt : found_slot{owner.slot};
}

std::optional<slot_number> slot_of_index_row(std::string_view index, std::string_view key) {
  const auto rule = find_slot_rule(index);
  return rule == nullptr ? std::nullopt : rule(index, key);
}

bool is_foreign_row(slot_range owned, std::string_view index, std::string_view key) {
  const auto slot = slot_of_index_row(index, key);
  return slot && !owned.contains(*slot);
}

std::string key_in_partition(std::string_view key, keys::partition_number partition) {
  return keys::partition_prefix(partition).append(key.substr(sizeof partition));
}

}  // namespace resalehub
