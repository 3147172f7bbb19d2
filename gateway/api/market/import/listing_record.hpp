#pragma once
/// The record of a listing in a market file. record.hpp says who calls the functions.

#include "actors/catalog/listing/listing.hpp"
#include "gateway/api/market/import/record.hpp"

namespace resalehub::market_import {

BOOST_DEFINE_ENUM_CLASS(listing_status, draft, published, paused, sold_out, closed, removed)

struct listing_record {
  std::string type = "listing";
  old_id id{};
  old_id seller{};
  text<1, 140, text_form::title> title{};
  std::optional<text<0, 20000, text_form::paragraph>> description{};
  text<1, 64, text_form::printable_ascii> category{};
  std::optional<listing::condition> condition{};  ///< empty: good
  resalehub::price price{};
  /// All pieces that were ever added, including the sold ones. Empty: `sold` and one more.
  std::optional<bounded_integer<0, listing::quantity_max>> quantity{};
  /// Empty: all if the status is sold_out, else none.
  std::optional<bounded_integer<0, listing::quantity_max>> sold{};
  std::optional<listing_status> status{};  ///< empty: published
  std::optional<instant> created_at{};
  std::optional<instant> updated_at{};
  std::optional<instant> published_at{};
  std::optional<std::vector<std::string>> images{};  ///< paths or URLs, the cover first
  std::optional<market::field_values> fields{};
  std::optional<item_location> location{};
  std::optional<resalehub::shipping_options> shipping_options{};
  std::optional<delivery_terms> delivery{};
  std::optional<bool> allow_offers{};
  std::optional<listing::language> language{};
  std::optional<listing::safety_details> product_safety{};
  std::optional<listing::ad_mark> mark{};
  std::optional<std::uint64_t> version{};  ///< only with own ids
};
RESALEHUB_DESCRIBE(listing_record, type, id, seller, title, description, category, condition, price,
                   quantity, sold, status, created_at, updated_at, published_at, images, fields,
                   location, shipping_options, delivery, allow_offers, language, product_safety,
                   mark, version)

/// The packed `facts` of a listing, for the records that refer to it and for its pictures.
struct listing_facts {
  user_id seller{};
  money price{};
  std::string category{};
  std::uint32_t done_pictures = 0;  ///< see `listing::adoption_facts`
};
RESALEHUB_DESCRIBE(listing_facts, seller, price, category, done_pictures)

record_outline outline_of(const listing_record& record);
task<result<record_identity>> check_record(const record_context& context,
                                           const listing_record& record);
task<result<adoption>> adopt_record(const record_context& context, const listing_record& record);

}  // namespace resalehub::market_import
