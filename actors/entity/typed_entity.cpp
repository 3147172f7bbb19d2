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

figure_list find_figure_changes(const figure_list& before, figure_list after) {
  if (before == after) return {};
  for (const auto& one : before) after.push_back({one.day, one.key, -one.amount, one.since_format});
  return after;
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

std::optional<problem> check_reply(const reply_codec& declared, const std::type_info& view,
                                   reply& given) {
  if (const auto* own = std::get_if<reply_value>(&given.content)) {
    if (own->value.type() != *declared.type) return wrong_reply_problem();
  } else if (std::holds_alternative<reply_view>(given.content)) {
    if (*declared.type == typeid(done)) given.content = reply_bytes{};
    else if (view != *declared.type) return wrong_reply_problem();
  }
  return std::nullopt;
}

void encode_replies(const loaded_entity& entity, std::span<const reply_codec> codecs,
                    const context& ctx, packed_decision& out) {
  // Returns true if the reply is for clients.
  const auto encode = [&](auto& content, const entity_id& caller) {
    const bool is_view = std::holds_alternative<reply_view>(content);
    if (is_view) content = reply_bytes{entity.encode_view(caller)};
    const auto* own = std::get_if<reply_value>(&content);
    if (own == nullptr) return is_view;
    const auto codec = std::ranges::find_if(
        codecs, [&](const reply_codec& one) { return *one.type == own->value.type(); });
    check(codec != codecs.end(), "the protocol has the type of a deferred reply");
    content = reply_bytes{codec->encode(own->value)};
    return codec->is_for_clients;
  };
  out.is_reply_for_clients = encode(out.reply.content, ctx.caller);
  for (auto& one : out.deferred_replies) encode(one.content, one.by);
  if (std::holds_alternative<reply_stored_row>(out.reply.content)) {
    const auto& row = single_store_row_effect(out.effects);
    out.reply.content = reply_bytes{row.value};
    out.reply_row = row_location{row.index, row.key};
  }
}

}  // namespace resalehub::typed_entity_detail
