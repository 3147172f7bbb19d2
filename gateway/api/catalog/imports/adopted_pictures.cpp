#include "gateway/api/catalog/imports/adopted_pictures.hpp"

#include "actors/accounts/user/user.hpp"
#include "gateway/api/catalog/imports/picture_downloader.hpp"
#include "gateway/api/catalog/imports/picture_urls.hpp"
#include "gateway/api/catalog/picture_upload.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// Returns false if the account is deleted, so that nothing more may be stored for it. An absent
/// account takes pictures, because an avatar is stored before its person.
task<result<bool>> takes_adopted_pictures(const request_context& context, user_id owner) {
  CO_TRY(account, co_await context.call(owner, user::read_adoption{}));
  co_return account.phase != user::phase::anonymized;
}

handler_result check_adopted_picture(gateway_services& shared, std::string_view bytes) {
  CO_TRY_VOID(check_picture_file_size(*shared.options.set, bytes.size()));
  const picture_to_decode job{.bytes = bytes, .is_check_only = true};
  CO_TRY_VOID(co_await shared.pictures->decode(job));
  co_return json_response(200, adopted_picture{});
}

handler_result receive_adopted_picture(request_context& context) {
  const std::string_view bytes = context.request.body;
  const auto given = context.query_parameters.text_value("owner_id");
  if (!given) co_return co_await check_adopted_picture(context.services(), bytes);
  const auto owner = id_from_text<user_id>(*given);
  if (!owner)
    co_return parameter_problem("owner_id", "The parameter owner_id must be the id of a user.");
  CO_TRY(is_wanted, co_await takes_adopted_pictures(context, *owner));
  if (!is_wanted) co_return json_response(200, adopted_picture{});
  CO_TRY(stored, co_await store_picture(context.loop, *owner, bytes, true));
  co_return json_response(200, adopted_picture{stored.id});
}

handler_result download_adopted_picture(request_context& context,
                                        const adopted_download_body& body) {
  CO_TRY(owner, parse_id<user_id>(body.owner_id));
  CO_TRY(is_wanted, co_await takes_adopted_pictures(context, owner));
  if (!is_wanted) co_return json_response(200, adopted_picture{});
  const auto url = listing_files::to_http_url(body.url.value);
  if (!url) co_return invalid_field("/url", code::validation_failed, "must be a URL of HTTP");
  CO_TRY(bytes, co_await download_picture(context.services(), *url));
  CO_TRY(stored, co_await store_picture(context.loop, owner, bytes, true));
  co_return json_response(200, adopted_picture{stored.id});
}

/// The dispatcher has checked the admin token, and the listener the size.
route complete_adoption_route(route row) {
  row.responses = {json_response_spec<adopted_picture>()};
  row.problems = {code::not_found,         code::validation_failed, code::payload_too_large,
                  code::unsupported_media, code::image_too_large,   code::image_damaged,
                  code::provider_error,    code::upload_url_used,   code::invalid_transition};
  row.is_routine = true;
  return admin_route(std::move(row));
}

}  // namespace

route adopted_picture_route() {
  return complete_adoption_route(
      {.at = {http_method::put, adopted_picture_path},
       .summary = "Checks or stores a picture of a market file.",
       .description = "The body is a JPEG, PNG or WebP file. `resalehub market import` sends it.",
       .parameters = {{.name = "owner_id",
                       .description = "The picture's owner. Without it, nothing is stored."}},
       .handler = receive_adopted_picture,
       .raw_body = picture_body(),
       .check_large_body = allow_large_body});
}

route adopted_download_route() {
  return complete_adoption_route(
      {.at = {http_method::post, adopted_download_path},
       .summary = "Downloads and stores a picture of a market file.",
       .description = "Private addresses need the option `providers.allow_private_addresses`.",
       .handler = with_body<download_adopted_picture>,
       .example_values = R"({"owner_id": "usr_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
                             "url": "https://old.example.com/pictures/17.jpg"})"});
}

}  // namespace resalehub
