#include "actors/catalog/listing/listing_editions.hpp"

#include <algorithm>

#include "actors/accounts/picture_use.hpp"
#include "actors/entity/personal_fields.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"

namespace resalehub::listing {
namespace {

edition edition_of(const details& of) {
  return {.title = of.title.value,
          .description = of.description.value,
          .category = of.category.value,
          .condition = of.condition,
          .fields = of.fields ? of.fields->unmarked() : market::field_values{},
          .images = of.images.value_or(picture::id_list{})};
}

bool changes_edition(const state& s, const event& e) {
  const auto* change = std::get_if<edited>(&e);
  if (change == nullptr) return false;
  auto after = s.details;
  change->changes.apply_to(after);
  return edition_of(after) != edition_of(s.details);
}

}  // namespace

std::optional<std::uint32_t> quoted_edition(const state& s) {
  if (!s.editions || s.editions->current == 0) return std::nullopt;
  return s.editions->current;
}

void keep_sold_edition(const state& s, const context& ctx, decision<event>& d) {
  const auto count = s.editions.value_or(edition_count{});
  const auto has = [&](auto matches) { return std::ranges::any_of(d.events, matches); };
  if (!count.is_pinned && has([](const event& e) { return is_one_of<sale_undone>(e); }))
    d.events.emplace_back(edition_pinned{});

  const bool is_edited = has([&](const event& e) { return changes_edition(s, e); });
  if (!is_edited && !has([](const event& e) { return is_one_of<removed>(e); })) return;
  const bool is_sold = count.is_pinned || s.sold > count.sold_before || s.held > 0;
  // A removal ends the offers that are not accepted.
  const bool has_offer = is_edited && std::ranges::any_of(s.offers, [&](const known_offer& one) {
                           return one.made_at >= count.began_at;
                         });
  if (!is_sold && !has_offer) return;

  const auto replaced = edition_of(s.details);
  d.events.emplace_back(
      edition_kept{{.current = count.current + 1, .began_at = ctx.now, .sold_before = s.sold}});
  d.effects.emplace_back(store_row{.index = editions_index(s.id),
                                   .key = row_key::ascending(count.current),
                                   .value = packed(replaced)});
  picture::report_uses<picture::count_private_use>({}, replaced.images, d.effects);
}

result<reply_value> answer_query(const state& s, const read_edition& q, const context& ctx) {
  if (s.phase == phase::absent || !ctx.is_from(sent_by::gateway)) return entity_not_found();
  edition_answer found;
  if (q.number >= quoted_edition(s).value_or(0)) found.current = edition_of(s.details);
  return reply_value{std::move(found)};
}

std::vector<personal_rows> personal_rows_of(const state& s) {
  if (!quoted_edition(s)) return {};
  return {owned_rows<edition>(s.seller, editions_index(s.id))};
}

}  // namespace resalehub::listing
