#include "actors/entity/typed_entity.hpp"

#include <iterator>
#include <tuple>

namespace resalehub::typed_entity_detail {

namespace {

bool is_less_by_index_and_key(const index_row& a, const index_row& b) {
  return std::tie(a.index, a.key) < std::tie(b.index, b.key);
}

const store_row& single_store_row_effect(const std::vector<effect>& effects) {
  const store_row* row = nullptr;
  for (const auto& one : effects) {
    const auto* stored = std::get_if<store_row>(&one);
    if (stored == nullptr) continue;
    check(row == nullptr, "a decision with reply_stored_row stores one row only");
    row = stored;
  }
  check(row != nullptr, "a decision with reply_stored_row stores a row");
  return *row;
}

}  // namespace

bool hides_existence(const problem& refusal) {
  return refusal.code == code::not_found || refusal.code == code::forbidden;
}

void find_changed_rows(std::vector<index_row> before, std::vector<index_row> after,
                       packed_decision& out) {
  if (before == after) return;
  std::sort(before.begin(), before.end());
  std::sort(after.begin(), after.end());
  std::set_difference(after.begin(), after.end(), before.begin(), before.end(),
                      std::back_inserter(out.rows_put));
  // Compares locations only: a row with a new value at the same location is overwritten, not
  // erased.
  std::set_difference(before.begin(), before.end(), after.begin(), after.end(),
                      std::back_inserter(out.rows_erased), is_less_by_index_and_key);
}

void owner_change::add_holder_rows(const entity_id& entity, packed_decision& out) const {
  const auto add_unless_in = [&](const std::vector<user_id>& people, const user_id& person) {
    if (!person.is_none() && std::ranges::find(people, person) == people.end())
      out.rows_put.push_back({.index = holders_index(person), .key = to_text(entity), .value = {}});
  };
  for (const auto& person : after)
    if (person.slot != entity.slot) add_unless_in(before, person);
  for (const auto& person : before) add_unless_in(after, person);
  for (const auto& person : of_events) add_unless_in(after, person);
}

void render_replies(const loaded_entity& entity, const entity_id& caller, packed_decision& out) {
  if (std::holds_alternative<reply_view>(out.reply.content)) {
    out.reply.content = reply_bytes{entity.view_json(caller)};
  } else if (std::holds_alternative<reply_stored_row>(out.reply.content)) {
    const auto& row = single_store_row_effect(out.effects);
    out.reply.content = reply_bytes{row.value};
    out.reply_row = row_location{row.index, row.key};
  }
  for (auto& one : out.deferred_replies)
    if (std::holds_alternative<reply_view>(one.content))
      one.content = reply_bytes{entity.view_json(one.by)};
}

}  // namespace resalehub::typed_entity_detail
