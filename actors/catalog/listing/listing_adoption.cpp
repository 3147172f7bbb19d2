#include "actors/catalog/listing/listing_adoption.hpp"

#include <algorithm>
#include <bit>

#include "actors/accounts/picture_use.hpp"
#include "actors/catalog/listing/listing_ads.hpp"
#include "actors/catalog/listing/listing_check.hpp"
#include "actors/catalog/listing/listing_review.hpp"
#include "actors/catalog/vacation.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub::listing {
namespace {

/// The clocks of the two markets may differ by this much.
constexpr milliseconds adopted_clock_lead = std::chrono::hours{1};

problem wrong_member(const char* pointer, std::string why) {
  return invalid_field(pointer, code::validation_failed, std::move(why));
}

std::optional<problem> check_adopted_stock(const adopted& e) {
  if (e.phase == phase::absent || is_hidden_by_moderation(e.phase))
    return wrong_member("/status", "must be draft, published, paused, sold_out, closed or removed");
  if (e.quantity < 0 || e.quantity > quantity_max)
    return wrong_member("/quantity", "must be from 0 to " + std::to_string(quantity_max));
  if (e.sold < 0 || e.sold > e.quantity)
    return wrong_member("/sold", "must be at most the quantity, which includes the sold pieces");
  if (e.phase == phase::sold_out && e.sold != e.quantity)
    return wrong_member("/sold", "must equal the quantity if the status is sold_out");
  return std::nullopt;
}

std::optional<problem> check_adopted_date(const char* pointer, instant at, const context& ctx) {
  if (at < instant{}) return wrong_member(pointer, "must not be before 1970");
  if (at > ctx.now + adopted_clock_lead) return wrong_member(pointer, "must not be in the future");
  return std::nullopt;
}

/// The listing is older than the settings. So it may be in a retired category and lack a required
/// field, like a listing of this market after a change of the settings.
result<details> check_adopted_details(const details& wanted, const context& ctx) {
  const auto& category = wanted.category.value;
  if (ctx.settings && ctx.settings->find_category(category) == nullptr)
    return wrong_member("/category", "the market has no category " + category +
                                         ": add it with `resalehub market apply`, or use another");
  details before{};
  before.category = wanted.category;
  auto checked = check_details(wanted, &before, ctx);
  if (checked) return checked;
  auto refusal = std::move(checked).problem();
  for (auto& one : refusal.errors)
    if (one.code == code::unknown_field || one.detail.ends_with("of this market") ||
        one.detail.ends_with("option of this field"))
      one.detail += ": change the value, or add it with `resalehub market apply`";
  return refusal;
}

/// Puts each picture that has not arrived before behind those that precede it in the file.
pictures_adopted add_adopted_pictures(pictures_adopted to, const adopt& c) {
  for (std::size_t i = 0; i < std::min(c.pictures.size(), images_max); ++i) {
    const std::uint32_t bit = 1U << i;
    const auto& picture = c.pictures[i];
    if (!picture || (to.done_pictures & bit) != 0) continue;
    const auto place = std::min<std::ptrdiff_t>(std::popcount(to.done_pictures & (bit - 1)),
                                                std::ssize(to.images));
    // Two addresses may have the same file.
    if (std::ranges::count(to.images, *picture) == 0)
      to.images.insert(to.images.begin() + place, *picture);
    to.done_pictures |= bit;
  }
  return to;
}

std::uint32_t done_pictures_of(const state& s) {
  if (s.phase == phase::absent) return 0;
  return s.adoption ? s.adoption->done_pictures : all_pictures_done;
}

}  // namespace

result<adopted> check_adoption(const adopt& c, const context& ctx) {
  auto e = c.listing;
  TRY_VOID(check_adopted_stock(e));
  if (c.pictures.size() > images_max)
    return invalid_field("/images", code::out_of_range, "must have at most 12 pictures");
  if (!c.is_migrated) {
    TRY_VOID(check_adopted_date("/created_at", e.created_at, ctx));
    TRY_VOID(check_adopted_date("/published_at", e.published_at.value_or(ctx.now), ctx));
    TRY_VOID(check_adopted_date("/updated_at", e.updated_at, ctx));
    TRY(checked, check_adopted_details(e.details, ctx));
    e.details = std::move(checked);
  }
  if (e.mark != ad_mark::available && !is_ad(e.details, ctx))
    return wrong_member("/mark", "is only for a category whose way to sell is contact");
  if (e.phase == phase::published && e.mark == ad_mark::sold) e.phase = phase::paused;
  if (e.phase == phase::published && e.sold == e.quantity) e.phase = phase::sold_out;
  if (e.phase == phase::draft) e.published_at.reset();
  else if (e.phase != phase::removed && !e.published_at) e.published_at = e.created_at;
  auto pictures = add_adopted_pictures(
      {.images = {}, .done_pictures = e.phase == phase::removed ? all_pictures_done : 0}, c);
  e.done_pictures = pictures.done_pictures;
  if (!pictures.images.empty()) e.details.images = std::move(pictures.images);
  return e;
}

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx) {
  decision<event> d{.reply = {.content = reply_value{s.phase == phase::absent}}};
  if (s.phase != phase::absent) {
    if (s.seller != c.listing.seller) return d;
    auto after = add_adopted_pictures({.images = s.details.images.value_or(picture::id_list{}),
                                       .done_pictures = done_pictures_of(s)},
                                      c);
    if (after.done_pictures != done_pictures_of(s)) d.events.emplace_back(std::move(after));
    return d;
  }
  TRY(e, check_adoption(c, ctx));
  e.id = listing_id{ctx.self};
  // A vacation or a suspension of the seller pauses only the listings that have reported.
  if (e.phase == phase::published || e.phase == phase::sold_out || e.phase == phase::paused)
    d.effects.emplace_back(send_to(vacation::derive_id(e.seller), vacation::add_listing{}));
  const bool starts_ad = !c.is_migrated && e.phase == phase::published && is_ad(e.details, ctx);
  d.events.emplace_back(std::move(e));
  if (starts_ad) start_ad_period(ctx, d);
  return d;
}

result<reply_value> answer_query(const state& s, const read_done_pictures&, const context& ctx) {
  if (!ctx.is_from(sent_by::operator_)) return entity_not_found();
  return reply_value{done_pictures_of(s)};
}

}  // namespace resalehub::listing
