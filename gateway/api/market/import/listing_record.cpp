#include "gateway/api/market/import/listing_record.hpp"

#include "actors/catalog/listing/listing_adoption.hpp"
#include "gateway/api/market/import/person_record.hpp"
#include "gateway/api/search_aids/place_lookup.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub::market_import {
namespace {

listing::details listed_details(const listing_record& record) {
  listing::details out{.title = record.title,
                       .description = record.description ? record.description->value : "",
                       .category = record.category,
                       .condition = record.condition.value_or(listing::condition::good),
                       .price = record.price,
                       .shipping_options = record.shipping_options,
                       .allow_offers = record.allow_offers,
                       .language = record.language,
                       .location = record.location,
                       .delivery = record.delivery,
                       .product_safety = record.product_safety};
  if (record.fields) out.fields.emplace(*record.fields);
  return out;
}

/// Returns the command, in which all pictures are still missing.
listing::adopt listing_command(const record_context& context, const listing_record& record) {
  listing::adopt c{.is_migrated = context.has_own_ids()};
  auto& e = c.listing;
  const auto status = record.status.value_or(listing_status::published);
  const bool is_sold_out = status == listing_status::sold_out;
  e.seller = context.id_of<user_id>(record_type::person, record.seller);
  e.details = listed_details(record);
  e.phase = enum_from_name<listing::phase>(name_of(status)).value_or(listing::phase::absent);
  if (record.sold) e.sold = record.sold->value;
  else if (is_sold_out) e.sold = record.quantity ? record.quantity->value : 1;
  e.quantity = record.quantity ? record.quantity->value : e.sold + (is_sold_out ? 0 : 1);
  e.mark = record.mark.value_or(listing::ad_mark::available);
  e.created_at = record.created_at.value_or(
      record.published_at.value_or(record.updated_at.value_or(context.request.services().now())));
  e.published_at = record.published_at;
  e.updated_at = record.updated_at.value_or(record.published_at.value_or(e.created_at));
  e.first_version = record.version.value_or(0);
  if (record.images) c.pictures.resize(record.images->size());
  return c;
}

/// Leaves what the deletion of an account leaves of its listings, so that orders can refer to them.
void erase_listed_details(listing::adopt& c) {
  auto& e = c.listing;
  e.details = {.title = {},
               .description = {},
               .category = e.details.category,
               .condition = e.details.condition,
               .price = e.details.price};
  e.phase = listing::phase::removed;
  c.pictures.clear();
}

result<listing::adopted> check_listing_command(const record_context& context,
                                               const listing::adopt& c) {
  const auto& services = context.request.services();
  resalehub::context rules{};
  rules.now = services.now();
  rules.settings = services.settings();
  return listing::check_adoption(c, rules);
}

}  // namespace

record_outline outline_of(const listing_record& record) {
  record_outline out{.id = record.id.value};
  out.references.push_back(
      {.pointer = "/seller", .type = record_type::person, .id = record.seller.value});
  if (!record.images || record.status == listing_status::removed) return out;
  for (const auto& location : *record.images)
    out.attachments.push_back(
        {.pointer = "/images/" + std::to_string(out.attachments.size()), .location = location});
  return out;
}

task<result<record_identity>> check_record(const record_context& context,
                                           const listing_record& record) {
  CO_TRY_VOID(check_own_member(context, "/version", record.version.has_value()));
  auto command = listing_command(context, record);
  if (facts_of_person(context, record.seller).is_deleted()) erase_listed_details(command);
  CO_TRY(checked, check_listing_command(context, command));
  CO_TRY(id, context.new_id<listing_id>(record.id, checked.seller.slot));
  listing_facts facts{.seller = checked.seller,
                      .price = record.price.value,
                      .category = record.category.value,
                      .done_pictures = checked.done_pictures};
  const std::uint32_t wanted = (1U << command.pictures.size()) - 1;
  if (wanted != 0) {
    CO_TRY(arrived, co_await context.request.call(id, listing::read_done_pictures{}));
    facts.done_pictures |= arrived;
  }
  record_identity out{.id = id,
                      .facts = packed(facts),
                      .needs_attachments = (wanted & ~facts.done_pictures) != 0};
  co_return out;
}

task<result<adoption>> adopt_record(const record_context& context, const listing_record& record) {
  auto command = listing_command(context, record);
  const auto& stored = context.links.attachments;
  for (std::size_t i = 0; i < std::min(stored.size(), command.pictures.size()); ++i)
    command.pictures[i] = id_from_text<picture_id>(stored[i]);
  const auto& seller = command.listing.seller;
  // The account may have been deleted since the check, which can be hours ago.
  CO_TRY(account, co_await context.request.call(seller, user::read_adoption{}));
  if (account.phase == user::phase::anonymized) erase_listed_details(command);
  else if (!account.is_seller && !context.has_own_ids())
    CO_TRY_VOID(co_await context.request.call(seller, user::adopt_seller{}));
  co_await locate_listing(context.request.loop, command.listing.details);
  const listing_id id{context.links.id};
  CO_TRY(is_new, co_await context.request.call(id, command));
  co_return is_new ? adoption::created : adoption::unchanged;
}

}  // namespace resalehub::market_import
