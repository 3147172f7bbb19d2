#include "gateway/api/community/chat_messages.hpp"

#include <algorithm>

#include "gateway/api/shared/picture_files.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/idempotency.hpp"

namespace resalehub {
namespace {

using message_reply = room::protocol::reply_to<room::post>;
using message_packer = std::function<std::string(const moderation::screening&)>;

task<result<moderation::screening>> screen_message(loop_state& loop, content_author author,
                                                   std::string_view text,
                                                   std::optional<picture_id> image) {
  const moderation::sample sample{.kind = moderation::content_kind::message, .text = text};
  CO_TRY(screened, co_await screen_content(loop, author, sample));
  auto signs = screened.warnings.value_or(danger_signs{});
  if (image && std::ranges::count(signs, moderation::danger_sign::qr_code) == 0) {
    CO_TRY(photo, co_await load_picture(loop, *image));
    if (photo.manifest.has_qr_code) {
      signs.push_back(moderation::danger_sign::qr_code);
      screen_links(loop, author, text, signs, screened);
      screened.warnings = signs;
    }
  }
  if (screened.hides() &&
      screened.rules == std::vector{std::string{moderation::newcomer_link_rule}} &&
      std::ranges::count(signs, moderation::danger_sign::qr_code) == 0 &&
      links_in(loop, text, moderation::link_kind::other_host).empty())
    screened.passes_after_order = true;
  if (!screened.hides() && !is_everyday_text(text, signs)) screened.is_uncounted = true;
  co_return screened;
}

template <class Id>
Id id_in_refusal(const problem& refusal, std::string_view name) {
  const auto found = std::ranges::find(refusal.meta, name, &meta_entry::name);
  if (found == refusal.meta.end()) return {};
  return id_from_text<Id>(std::get<std::string>(found->value)).value_or(Id{});
}

/// See `room::uncounted_opening` for the second attempt.
task<message_result> send_screened(loop_state& loop, content_author author,
                                   request_envelope request, std::string_view text,
                                   moderation::screening screened, const message_packer& pack) {
  request.body = pack(screened);
  auto response = co_await await_replied<message_reply>(loop.entities->send(request));
  if (response || response.problem().code != room::uncounted_opening) co_return response;
  listing::quote about{};
  about.seller_id = id_in_refusal<user_id>(response.problem(), "seller_id");
  if (screened.warnings) {  // they depend on whether the listing is an ad or offers pick-up
    auto query = request_to(id_in_refusal<listing_id>(response.problem(), "listing_id"),
                            listing::read_quote{}, request.by, request.deadline);
    const auto quote = co_await loop.entities->call(std::move(query));
    if (quote) about = *quote;
    else if (quote.problem().retryable()) co_return quote.problem();
  }
  CO_TRY_VOID(co_await screen_copies(loop, author, text, about, screened));
  screened.is_uncounted.reset();
  request.body = pack(screened);
  co_return co_await await_replied<message_reply>(loop.entities->send(std::move(request)));
}

}  // namespace

task<message_result> post_to_room(loop_state& loop, content_author author, request_envelope to_room,
                                  const room::post_body& body) {
  const auto images = picture::as_list(body.image);
  CO_TRY_VOID(co_await check_own_pictures(loop, user_id{author.id}, images));
  room::post command{.client_msg_id = body.client_msg_id.value,
                     .text = body.text.value_or("").value,
                     .image = body.image};
  CO_TRY(screened, co_await screen_message(loop, author, command.text, body.image));
  to_room.mode = request_mode::keyed;
  to_room.id =
      derive_request_id("message", to_text(to_room.to), to_text(author.id), command.client_msg_id);
  to_room.fingerprint = body_fingerprint_of(loop.shared.keys.fingerprint, to_json(body));
  const message_packer pack = [&](const moderation::screening& latest) {
    command.screening = latest;
    return packed_as<std::variant<room::post>>(command);
  };
  co_return co_await send_screened(loop, author, std::move(to_room), command.text,
                                   std::move(screened), pack);
}

task<message_result> change_in_room(loop_state& loop, content_author author,
                                    request_envelope to_room, room::change_message change) {
  const auto text = change.text.value_or("");
  if (change.text) {
    CO_TRY(screened, co_await screen_message(loop, author, text, std::nullopt));
    change.screening = screened;
  }
  const message_packer pack = [&](const moderation::screening& latest) {
    change.screening = latest;
    return packed_as<std::variant<room::change_message>>(change);
  };
  co_return co_await send_screened(loop, author, std::move(to_room), text, change.screening, pack);
}

}  // namespace resalehub
