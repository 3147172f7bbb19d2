#include "gateway/api/catalog/picture_upload.hpp"

#include "base/data_format.hpp"
#include "gateway/api/shared/picture_files.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/auth/digest.hpp"

namespace resalehub {
namespace {

task<result<picture::view>> finish_open_upload(loop_state& loop, picture_id id,
                                               const decoded_picture& decoded, bool is_adopted) {
  CO_TRY(opened, co_await load_picture(loop, id));
  CO_TRY(finish, co_await write_upload(loop, opened, decoded));
  finish.is_adopted = is_adopted;
  if (is_adopted) finish.screening = {};
  co_return co_await loop.entities->call(picture_request(loop, id, finish));
}

}  // namespace

picture::announce make_picture_announcement(const gateway_services& shared, picture::source file) {
  // The hash is keyed, so that having a file does not reveal whether somebody has uploaded it.
  const auto hash = mac_of(shared.keys.picture, to_text(file.owner) + from_hex(file.sha256) +
                                                    file.content_type + std::to_string(file.bytes));
  file.id = {file.owner.slot, derive_ulid("picture", hash)};
  const auto& set = shared.current();
  return {.source = std::move(file),
          .terms = {.store = *enum_from_name<picture::store_kind>(*set.pictures_store),
                    .upload_ms = *set.pictures_upload_ms,
                    .unused_ms = *set.pictures_unused_ms}};
}

task<result<decoded_picture>> decode_upload(gateway_services& shared, std::string_view bytes,
                                            const picture::source* announced) {
  const picture_to_decode job{.bytes = bytes,
                              .announced = announced,
                              .formats = opaque_files::webp};
  co_return co_await shared.pictures->decode(job);
}

task<result<picture::finish>> write_upload(loop_state& loop, const picture::state& of,
                                           const decoded_picture& decoded) {
  CO_TRY(screened,
         co_await screen_picture(loop, of.source.owner, decoded.manifest.perceptual_hash));
  if (of.phase != picture::phase::ready) {
    const auto failure = co_await write_picture_files(loop, of, decoded.manifest, decoded.files);
    if (failure) co_return *failure;
  }
  co_return picture::finish{.upload = of.upload, .screening = screened};
}

task<result<picture::view>> store_picture(loop_state& loop, user_id owner, std::string_view bytes,
                                          bool is_adopted) {
  auto& shared = loop.shared;
  if (auto refusal = check_picture_file_size(*shared.options.set, bytes.size())) co_return *refusal;
  const auto permit = shared.pictures->admit(owner.slot);  // held until the picture is stored
  if (!permit) co_return permit.problem();
  CO_TRY(decoded, co_await decode_upload(shared, bytes, nullptr));
  const auto announce = make_picture_announcement(shared, {.id = {},
                                                           .owner = owner,
                                                           .content_type = decoded.source_type,
                                                           .bytes = bytes.size(),
                                                           .sha256 = decoded.source_sha256});
  const auto id = announce.source.id;
  CO_TRY_VOID(co_await loop.entities->call(request_to(id, announce, owner, shared.deadline())));
  auto stored = co_await finish_open_upload(loop, id, decoded, is_adopted);
  if (stored || stored.problem().code != code::upload_url_used) co_return stored;

  // Another call with the same file may have ended the upload.
  CO_TRY(ended, co_await load_picture(loop, id));
  if (ended.phase != picture::phase::ready) co_return stored;
  co_return picture::view_of(ended, owner);
}

}  // namespace resalehub
