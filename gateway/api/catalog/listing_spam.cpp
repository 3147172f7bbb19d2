#include "gateway/api/catalog/listing_spam.hpp"

#include <algorithm>

#include "gateway/api/shared/danger_signs.hpp"
#include "gateway/api/shared/picture_files.hpp"
#include "gateway/api/shared/screening.hpp"

namespace resalehub {
namespace {

/// A newcomer may publish this many listings in a day that are equal, or have one first photo.
constexpr std::int64_t equal_listings_max = 2;
/// The same for listings that consist of one title alone.
constexpr std::int64_t bare_titles_max = 5;
/// Different things can share a title or a description, so with a photo, further ones only get a
/// case.
constexpr std::int64_t equal_parts_max = 20;

struct repeat_limit {
  std::string name;
  std::int64_t listings;
  bool holds = true;
};

std::string letters_and_digits_of(std::string_view text) {
  auto plain = moderation::without_disguises(text);
  std::erase_if(plain, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0; });
  return plain;
}

/// `photo` is the hash of the first one, or empty.
std::vector<repeat_limit> repeat_limits(const listing::details& of, const std::string& photo = {}) {
  const auto title = "title " + letters_and_digits_of(of.title.value);
  const auto description = letters_and_digits_of(of.description.value);
  std::vector<repeat_limit> limits{
      {.name = title, .listings = equal_parts_max, .holds = photo.empty()}};
  if (!photo.empty()) limits.push_back({"photo " + photo, equal_listings_max});
  else
    limits.push_back(
        {title + ' ' + description, description.empty() ? bare_titles_max : equal_listings_max});
  if (!description.empty())
    limits.push_back(
        {.name = "description " + description, .listings = equal_parts_max, .holds = false});
  return limits;
}

task<result<bool>> has_newcomers_qr_code(const request_context& context,
                                         const picture::id_list& images) {
  if (!author_of(context).is_newcomer() || images.size() > listing::images_max) co_return false;
  for (const auto& id : images) {
    const auto photo = co_await load_picture(context.loop, id);
    if (!photo && photo.problem().retryable()) co_return photo.problem();
    if (photo && photo->manifest.has_qr_code) co_return true;
  }
  co_return false;
}

task<std::optional<problem>> screen_repeats(const request_context& context, listing_id id,
                                            const listing::details& details,
                                            moderation::screening& screened) {
  if (author_of(context).is_staff) co_return std::nullopt;
  std::string hash;
  if (details.images && !details.images->empty()) {
    const auto photo = co_await load_picture(context.loop, details.images->front());
    if (photo) hash = std::to_string(std::uint64_t{photo->manifest.perceptual_hash});
  }
  const auto limits = repeat_limits(details, hash);
  for (const auto& one : limits) {
    const auto limit = scale_limit(one.listings, context.rights.trust);
    CO_TRY(is_repeat,
           co_await exceeds_daily_limit(context.loop, context.user(), one.name, id, limit));
    if (is_repeat) add_built_in_match(screened, moderation::repeated_listing_rule, one.holds);
  }
  co_return std::nullopt;
}

}  // namespace

task<std::optional<problem>> screen_photos(const request_context& context,
                                           const listing::details& details,
                                           moderation::screening& screened) {
  const auto images = details.images.value_or(picture::id_list{});
  CO_TRY(has_code, co_await has_newcomers_qr_code(context, images));
  if (has_code) add_built_in_match(screened, moderation::newcomer_link_rule, true);
  co_return std::nullopt;
}

task<std::optional<problem>> screen_listing_spam(const request_context& context, listing_id id,
                                                 const listing::details& details,
                                                 moderation::screening& screened) {
  CO_TRY_VOID(co_await screen_photos(context, details, screened));
  co_return co_await screen_repeats(context, id, details, screened);
}

task<std::optional<problem>> screen_edit_spam(const request_context& context,
                                              listing::edit& command) {
  CO_TRY(id, context.path_id<listing_id>());
  CO_TRY(before, co_await context.call(id, listing::read{}));
  if (before.status == listing::phase::draft) co_return std::nullopt;
  auto after = before.details;
  command.body.apply_to(after);
  auto added = after.images.value_or(picture::id_list{});
  for (const auto& known : before.details.images.value_or(picture::id_list{}))
    std::erase(added, known);
  CO_TRY(has_code, co_await has_newcomers_qr_code(context, added));
  if (has_code)
    co_return problem{code::content_blocked, "A new account cannot add a photo with a QR code."};
  if (before.status == listing::phase::pending_review) {
    const auto text = listing::moderated_text(after);
    CO_TRY(whole, co_await screen_text(context, moderation::content_kind::listing, text));
    command.screening = whole;
    command.screened_version = before.version;
    co_return co_await screen_listing_spam(context, id, after, command.screening);
  }
  if (after.title == before.details.title) co_return std::nullopt;
  co_return co_await screen_repeats(context, id, after, command.screening);
}

void screen_repeated_line(const request_context& context, const listing::details& line,
                          repeat_counts& counts, moderation::screening& screened) {
  if (line.title.value.empty() || author_of(context).is_staff) return;
  for (const auto& one : repeat_limits(line))
    if (++counts[one.name] > scale_limit(one.listings, context.rights.trust))
      add_built_in_match(screened, moderation::repeated_listing_rule, one.holds);
}

}  // namespace resalehub
