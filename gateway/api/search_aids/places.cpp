// Routes for towns and postal codes: everybody looks them up, and the owner loads and removes them.

#include "gateway/api/search_aids/place_loading.hpp"
#include "gateway/api/search_aids/place_lookup.hpp"
#include "gateway/auth/signed_value.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

// -- looking up -----------------------------------------------------------------------------------

//! A town, or one of its postal codes.
struct place_view {
  std::string name;                        //!< The name of the town.
  std::optional<std::string> postal_code;  //!< Null for a whole town.
  std::string region;                      //!< The state or province.
  std::string country;                     //!< A code of ISO 3166-1 alpha-2.
  resalehub::coordinates coordinates;      //!< The centre of the place.
};
struct place_list {
  //! Up to ten places: exact matches first, then larger towns.
  std::vector<place_view> data;
};
struct place_country {
  gazetteer::country_summary summary;
  instant loaded_at;  //!< When its places were loaded.
};
struct place_country_list {
  std::vector<place_country> data;  //!< The countries whose places the market knows.
};
RESALEHUB_DESCRIBE(place_view, name, postal_code, region, country, coordinates)
RESALEHUB_DESCRIBE(place_list, data)
RESALEHUB_DESCRIBE(place_country, summary, loaded_at)
RESALEHUB_DESCRIBE(place_country_list, data)

handler_result suggest_places(request_context& context) {
  const auto& given = context.query_parameters;
  const place_query query{.text = std::string{given.text_value("q").value_or("")},
                          .country = std::string{given.text_value("country").value_or("")},
                          .deadline = context.deadline};
  CO_TRY(found, co_await find_places(context.loop, query, &context.age));
  place_list shown;
  for (auto& one : found.matches)
    shown.data.push_back(
        {.name = std::move(one.name),
         .postal_code = one.code.empty() ? std::nullopt : std::optional{one.code},
         .region = std::move(one.region),
         .country = std::move(one.country),
         .coordinates = {.latitude_e6 = {one.latitude_e6}, .longitude_e6 = {one.longitude_e6}}});
  co_return json_response(200, std::move(shown));
}

handler_result list_place_countries(request_context& context) {
  CO_TRY(loaded, co_await read_loaded_countries(context.loop, context.deadline, &context.age));
  place_country_list shown;
  for (const auto& one : loaded.countries)
    shown.data.push_back({.summary = one.summary, .loaded_at = one.loaded_at});
  co_return json_response(200, std::move(shown));
}

// -- loading and removing -------------------------------------------------------------------------

/// The server decides whether to receive a large body before it knows the caller's role. So an
/// administrator first gets a token, which any node can check at once.
struct places_upload {
  instant expires_at;
};
struct started_places_upload {
  std::string token;
};
RESALEHUB_DESCRIBE(places_upload, expires_at)
RESALEHUB_DESCRIBE(started_places_upload, token)

constexpr milliseconds places_upload_lifetime = std::chrono::hours{1};

handler_result start_places_upload(request_context& context) {
  const auto& shared = context.services();
  const places_upload upload{shared.now() + places_upload_lifetime};
  co_return json_response(200, started_places_upload{sign_value(shared.keys, upload)});
}

std::optional<problem> check_places_token(const gateway_services& shared,
                                          const http_request& request) {
  const auto token = std::string_view{request.path}.substr(request.path.rfind('/') + 1);
  if (read_signed_value<places_upload>(shared.keys, token, shared.now())) return std::nullopt;
  return no_resource_problem();
}

std::optional<problem> check_places_upload(gateway_services& shared, const http_request& request,
                                           std::uint64_t /*bytes*/) {
  return check_places_token(shared, request);
}

handler_result load_places_file(request_context& context) {
  if (context.row.served_on != listener::admin)
    CO_TRY_VOID(check_places_token(context.services(), context.request));
  CO_TRY(loaded, co_await load_places(context, context.request.body));
  co_return json_response(200, std::move(loaded));
}

handler_result remove_place_country(request_context& context) {
  const gazetteer::remove_country command{context.path_parameters.at(0)};
  co_return co_await context.relay(gazetteer::derive_id(context.parts()), command);
}

// -- routes ---------------------------------------------------------------------------------------

route place_countries_route(std::string_view pattern) {
  return {.at = {http_method::get, pattern},
          .summary = "Lists the countries whose places are loaded.",
          .caller = access::anonymous,
          .handler = list_place_countries,
          .responses = {json_response_spec<place_country_list>()}};
}

route load_places_route(std::string_view pattern, decltype(route::check_large_body) check_size) {
  return {.at = {http_method::put, pattern},
          .summary = "Replaces the places of the countries in a file.",
          .description =
              "The body is a postal-code file of GeoNames, as .txt or .zip, with at "
              "most 300,000 lines. A wrong file changes nothing; `meta` has the "
              "`reason` and the `line`.",
          .caller = access::administrator,
          .handler = load_places_file,
          .responses = {json_response_spec<loaded_places>()},
          .problems = {code::validation_failed, code::payload_too_large, code::limit_exceeded,
                       code::invalid_transition},
          .raw_body = file_body({"text/plain", "application/zip"}),
          .check_large_body = check_size};
}

route remove_places_route(std::string_view pattern) {
  return {.at = {http_method::del, pattern},
          .summary = "Removes the places of a country.",
          .description = "Listings keep their coordinates.",
          .caller = access::administrator,
          .handler = remove_place_country};
}

}  // namespace

api_resource place_routes() {
  return {
      .name = "Places",
      .description =
          "The towns and postal codes that the owner has loaded. Their licence, CC BY "
          "4.0, needs a link to www.geonames.org where you show them.",
      .path_parameters = {{"code", "The code of a country, such as `DE`."},
                          {"token", "The token of the upload."}},
      .example_values = R"({
        "name": "Köln", "postal_code": "50667", "region": "Nordrhein-Westfalen", "country": "DE",
        "latitude_e6": 50940000, "longitude_e6": 6950000, "towns": 15000, "postal_codes": 8200,
        "skipped_lines": 0, "token": "ga1wbGFjZXNfdXBsb2Fk"
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {http_method::get, "/v1/places"},
           .summary = "Completes the name of a town, or a postal code.",
           .description = "It returns up to ten places: those with exactly this name or code "
                          "first, then larger towns. `postal_code` is null for a whole town.",
           .caller = access::anonymous,
           .parameters = {{.name = "q",
                           .description = "The text so far. Case and accents do not matter.",
                           .takes_line_breaks = true},
                          {.name = "country", .description = "Only this country, such as `DE`."}},
           .handler = suggest_places,
           .responses = {json_response_spec<place_list>()}},
          place_countries_route("/v1/places/countries"),
          {.at = {http_method::post, "/v1/admin/places/uploads"},
           .urgency = urgency::background,
           .summary = "Returns a token with which you can send files of places for an hour.",
           .caller = access::administrator,
           .handler = start_places_upload,
           .responses = {json_response_spec<started_places_upload>()}},
          load_places_route("/v1/admin/places/uploads/{token}", check_places_upload),
          remove_places_route("/v1/admin/places/countries/{code}"),
          admin_route(place_countries_route("/admin/places/countries")),
          admin_route(load_places_route("/admin/places", allow_large_body)),
          admin_route(remove_places_route("/admin/places/countries/{code}")),
      }};
}

}  // namespace resalehub
