#include "actors/entity/refusals.hpp"
#include "actors/ports/bucket.hpp"
#include "gateway/api/catalog/media.hpp"
#include "gateway/api/catalog/picture_upload.hpp"
#include "gateway/api/shared/picture_files.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/copy_guard.hpp"

namespace resalehub {
namespace {

struct upload_body {
  //! The media type of the file, such as `image/jpeg`.
  text<1, 100, text_form::printable_ascii> content_type;
  bounded_integer<1, 1'000'000'000'000> bytes;  //!< The exact size of the file.
  //! The SHA-256 of the file, in hexadecimal.
  text<64, 64, text_form::printable_ascii> sha256;
};
//! The place to which the file of a picture is sent.
struct upload_view {
  //! Names the upload in `/v1/uploads/{id}/complete`.
  picture_id upload_id;
  //! Send the file here, without your token. It is a path of this server, or the URL of a bucket.
  std::string url;
  std::string method;                          //!< The HTTP method of that request.
  std::map<std::string, std::string> headers;  //!< Send these headers with the file.
  instant expires_at;                          //!< The `url` works until then.
  std::uint64_t max_bytes;                     //!< The largest size that the file may have.
};
/// The signed part of an upload address. The id stands for the owner, the type and the hash.
struct upload_token {
  picture_id id;
  std::uint64_t upload;
  std::uint64_t bytes;
  instant expires_at;
};
RESALEHUB_DESCRIBE(upload_body, content_type, bytes, sha256)
RESALEHUB_DESCRIBE(upload_view, upload_id, url, method, headers, expires_at, max_bytes)
RESALEHUB_DESCRIBE(upload_token, id, upload, bytes, expires_at)

// -- the address ----------------------------------------------------------------------------------

/// The content of the file decides its type. The announced type only spares the client the upload
/// of a file that is known to be of no use.
constexpr std::array<std::string_view, 4> announced_picture_types{
    "image/jpeg", "image/png", "image/webp", "application/octet-stream"};

result<picture::announce> read_announcement(const request_context& context,
                                            const upload_body& body) {
  const auto digest = from_hex(body.sha256.value);
  const auto bytes = static_cast<std::uint64_t>(body.bytes.value);
  if (digest.empty())
    return invalid_field("/sha256", code::validation_failed, "must be hexadecimal");
  if (std::ranges::count(announced_picture_types, body.content_type.value) == 0)
    return problem{code::unsupported_media, "Upload image/jpeg, image/png or image/webp."};
  if (auto refusal = check_picture_file_size(*context.services().options.set, bytes))
    return *refusal;
  return make_picture_announcement(context.services(), {.id = {},
                                                        .owner = context.user(),
                                                        .content_type = body.content_type.value,
                                                        .bytes = bytes,
                                                        .sha256 = to_hex(digest)});
}

upload_view make_upload_address(const gateway_services& shared, const picture::source& file,
                                const picture::grant& given) {
  const auto lifetime = *shared.options.set->pictures_upload_ms;
  const upload_token token{.id = file.id,
                           .upload = given.upload,
                           .bytes = file.bytes,
                           .expires_at = given.at + lifetime};
  object_bucket::signed_upload address{.url = "/v1/uploads/" + to_text(file.id) + "/file?token=" +
                                              to_signed_text(shared.keys.upload, packed(token)),
                                       .headers = {{"content-type", file.content_type}}};
  // A copy must not let a browser write to the bucket either.
  if (const auto* bucket = shared.options.drivers().bucket;
      given.is_direct && bucket != nullptr && !serves_copy)
    address = bucket->sign_upload(
        picture::source_key(file.id, given.upload),
        {.media_type = file.content_type, .bytes = file.bytes, .sha256 = file.sha256}, given.at,
        lifetime);
  return {.upload_id = file.id,
          .url = address.url,
          .method = "PUT",
          .headers = address.headers,
          .expires_at = token.expires_at,
          .max_bytes = file.bytes};
}

handler_result start_upload(request_context& context, const upload_body& body) {
  CO_TRY(command, read_announcement(context, body));
  const auto& file = command.source;
  CO_TRY(response, co_await context.send(context.request_to(file.id, command)));
  const auto address = make_upload_address(context.services(), file, response.reply);
  co_return to_http_response(response, to_document(address));
}

constexpr parameter_spec upload_token_parameter{.name = "token",
                                                .kind = parameter_kind::opaque,
                                                .description = "The signature of the address."};

result<upload_token> read_upload_token(const gateway_services& shared,
                                       const http_request& request) {
  const auto query = read_parameters(request.query, {upload_token_parameter});
  std::string message;
  upload_token token{};
  if (!query ||
      !verify_signed_text(shared.keys.upload, query->text_value("token").value_or(""), message) ||
      !unpack(message, token) || request.path != "/v1/uploads/" + to_text(token.id) + "/file")
    return problem{code::forbidden, "The signature of this upload address is wrong."};
  return token;
}

std::optional<problem> check_upload(gateway_services& shared, const http_request& request,
                                    std::uint64_t bytes) {
  TRY(token, read_upload_token(shared, request));
  if (shared.now() >= token.expires_at)
    return problem{code::forbidden, "This upload address has expired."};
  if (bytes > token.bytes)
    return problem{code::payload_too_large, "The file is larger than the announced " +
                                                std::to_string(token.bytes) + " bytes."};
  return std::nullopt;
}

// -- the file -------------------------------------------------------------------------------------

/// Decodes and stores the file of the picture's open upload. The upload stays open after a failure
/// that another attempt can overcome.
handler_result process_upload(const request_context& context, const picture::state& of,
                              std::string_view bytes) {
  auto& loop = context.loop;
  const auto decoded = co_await decode_upload(loop.shared, bytes, &of.source);
  if (!decoded) {
    const auto& why = decoded.problem();
    // If this command is lost, the picture's timer ends the upload.
    if (!why.retryable() && why.code != code::upload_mismatch)
      std::ignore = co_await loop.entities->call(
          picture_request(loop, of.source.id, picture::refuse{of.upload}));
    co_return why;
  }
  CO_TRY(finish, co_await write_upload(loop, of, *decoded));
  co_return co_await context.relay(picture_request(loop, of.source.id, finish));
}

handler_result receive_upload(request_context& context) {
  const auto& request = context.request;
  CO_TRY_VOID(context.path_id<picture_id>());
  CO_TRY(token, read_upload_token(context.services(), request));
  CO_TRY_VOID(check_upload(context.services(), request, request.body.size()));
  const auto permit = context.services().pictures->admit(token.id.slot);  // held until the response
  if (!permit) co_return permit.problem();
  CO_TRY(found, co_await load_picture(context.loop, token.id));
  if (!found.is_open(token.upload)) co_return picture::used_upload_problem();
  const auto type = request.field("content-type");
  if (type != found.source.content_type && type != any_file_type)
    co_return problem{code::unsupported_media, "Send the announced type as Content-Type."};
  co_return co_await process_upload(context, found, request.body);
}

handler_result complete_upload(request_context& context) {
  CO_TRY(id, context.path_id<picture_id>());
  CO_TRY(found, co_await load_picture(context.loop, id));
  if (found.source.owner != context.user()) co_return entity_not_found();
  if (found.phase == picture::phase::ready)
    co_return json_response(200, picture::view_of(found, context.user()));
  if (found.phase == picture::phase::deleted)
    co_return problem{code::gone, "The upload was refused or has expired."};
  const problem not_sent{code::invalid_transition, "Send the file to the upload address first."};
  if (!found.awaits_direct_upload()) co_return not_sent;

  const auto permit = context.services().pictures->admit(id.slot);  // held until the response
  if (!permit) co_return permit.problem();
  const auto key = picture::source_key(id, found.upload);
  const auto bytes = co_await read_from_bucket(context.loop, key, found.source.bytes);
  if (!bytes) co_return bytes.problem().code == code::not_found ? not_sent : bytes.problem();
  auto response = co_await process_upload(context, found, *bytes);
  // An empty object replaces the original with its metadata, and keeps the address from being used
  // again. The picture's timer deletes the object, also if this write fails.
  if (response || !response.problem().retryable())
    std::ignore = co_await write_to_bucket(context.loop, key, found.source.content_type, "");
  co_return response;
}

}  // namespace

api_resource picture_routes() {
  using enum http_method;
  return {
      .name = "Pictures",
      .description =
          "Start an upload, send the file to its address, and complete it. Then put the picture's "
          "id into a listing, a chat message, a return, a dispute or your profile. A picture that "
          "none of these shows is deleted.",
      .scope = "listings",
      .path_parameters = {{"id", "The id of the upload, which is also the id of its picture."},
                          {"hash", "The id of the picture: a hash of its owner and its content."}},
      .example_values = R"({
        "content_type": "image/jpeg", "bytes": 184320, "width": 1600, "height": 1200,
        "sha256": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "url": "/v1/media/pic_VF413HFM8DKN4HV8VW6KXXS31Z5N3"
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/uploads"},
           .summary = "Returns a signed address for the upload of one picture.",
           .description =
               "The address takes the JPEG, PNG or WebP file with this size and hash, "
               "once. It is a path of this server, or the URL of a bucket. The content decides the "
               "type, so `content_type` may also be application/octet-stream.",
           .key = idempotency_key_rule::required,
           .rate = rate_class::upload,
           .handler = with_body<start_upload>,
           .responses = {json_response_spec<upload_view>(201)},
           .example_values = R"({
             "url": "/v1/uploads/pic_VF413HFM8DKN4HV8VW6KXXS31Z5N3/file?token=hKJpZMQS",
             "method": "PUT", "headers": {"content-type": "image/jpeg"}, "max_bytes": 184320
           })"},
          {.at = {put, "/v1/uploads/{id}/file"},
           .urgency = urgency::exempt,
           .summary = "Takes the file of an upload.",
           .description = "Send the file as the body, with its Content-Length and the upload's "
                          "`headers`. The Content-Type may also be `application/octet-stream`. If "
                          "a retry gets 410, complete the upload to learn the result.",
           .caller = access::anonymous,
           .parameters = {upload_token_parameter},
           .handler = receive_upload,
           .responses = {json_response_spec<picture::view>(200, "The stored picture.")},
           .problems = {code::forbidden, code::upload_url_used, code::upload_mismatch,
                        code::unsupported_media, code::image_too_large, code::image_damaged,
                        code::provider_error},
           .raw_body = picture_body(),
           .check_large_body = check_upload},
          {.at = {post, "/v1/uploads/{id}/complete"},
           .summary = "Completes an upload and returns its picture.",
           .description =
               "A file that was sent to a bucket is decoded now. The size and the hash "
               "in the response are those of the widest file, as a client without WebP gets it.",
           .handler = complete_upload,
           .responses = {json_response_spec<picture::view>(200, "The stored picture.")},
           .problems = {code::invalid_transition, code::gone, code::upload_url_used,
                        code::upload_mismatch, code::image_too_large, code::image_damaged,
                        code::provider_error}},
          {.at = {get, "/v1/media/{hash}"},
           .open_to = circle::viewers,
           .summary = "Returns a picture as JPEG or WebP.",
           .description = "A picture with transparency is always WebP. Others are WebP if the "
                          "header Accept names image/webp and the picture has such a file. "
                          "It may be cached for a year. The header Range may name one range.",
           .caller = access::anonymous,
           .parameters = {picture_width_parameter},
           .handler = serve_media,
           .responses = {picture_file_spec(200, "The file."),
                         picture_file_spec(206, "The requested range of the file.")},
           .problems = {code::range_not_satisfiable, code::provider_error},
           .supports_if_none_match = true},
          {.at = {get, "/v1/media/{hash}/review"},
           .summary = "Returns a picture to its owner or a moderator, even while it is hidden.",
           .handler = serve_media,
           .responses = {picture_file_spec(200, "The widest file.")},
           .problems = {code::provider_error}},
      }};
}

}  // namespace resalehub
