#pragma once
/// Serves the files of pictures: to everybody, for reviews, and for orders and disputes.

#include "gateway/routing/request_context.hpp"

namespace resalehub {

inline constexpr parameter_spec picture_width_parameter{
    .name = "width",
    .kind = parameter_kind::integer,
    .description = "Is rounded up to 160, 480, 960 or 1600 pixels.",
    .low = 1,
    .high = 1600,
    .default_value = "1600"};
success_response_spec picture_file_spec(int status, std::string_view description);

handler_result serve_media(request_context& context);

/// Completes the route of a picture that an order or a dispute keeps.
route private_picture_route(route row);
/// The handler must have checked that the caller may read that order or dispute. Only staff and the
/// owner get a picture that moderation hides.
handler_result serve_private_picture(request_context& context, picture_id id);

}  // namespace resalehub
