#include "actors/catalog/vacation.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
api_resource vacation_routes() {
  using enum http_method;
  using own = entity_routes<vacation::protocol, vacation::derive_id>;
  return {.name = "Vacation",
          .description = "A seller who is away pauses all listings with one switch.",
          .scope = "listings",
          .example_values = R"({"status": "selling", "allowed_actions": ["start"]})",
          .routes = {
              own::query<vacation::read>({.at = {get, "/v1/me/seller/vacation"},
                                          .summary = "Returns whether you are on vacation."}),
              own::command<vacation::start, vacation::start_body>(
                  {.at = {post, "/v1/me/seller/vacation"},
                   .summary = "Starts your vacation, or changes its end.",
                   .description = "Your listings are paused, also those that you publish "
                                  "meanwhile. Reserved items "
                                  "can still be bought, and the deadlines of orders keep running.",
                   .example_values = R"({"status": "away", "allowed_actions": ["start", "end"]})",
                   .addresses_caller = true}),
              own::command<vacation::end>(
                  {.at = {del, "/v1/me/seller/vacation"},
                   .summary = "Ends your vacation.",
                   .description =
                       "Your listings are on sale again, except those that you paused yourself.",
                   .addresses_caller = true}),
          }};
}

}  // namespace resalehub
