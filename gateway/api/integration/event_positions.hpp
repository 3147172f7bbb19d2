#pragma once
/// Tells readers of events about a restore, after which the numbers of the lost events are used
/// again. Call the functions on the request's loop.

#include "base/encoding/json_write.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

inline constexpr parameter_spec restore_id_parameter{
    .name = "restore_id",
    .kind = parameter_kind::integer,
    .description =
        "The header Restore-Id of the response from which you have `after`. The request "
        "fails if the market was restored since then.",
    .high = safe_integer_max};

bool was_restored(const request_context& context);

/// Returns `market_restored` if the request's `restore_id` is outdated.
std::optional<problem> check_restore_id(const request_context& context);

/// Returns `market_restored` if the market was restored and `after` lies beyond the event `last`.
std::optional<problem> check_position(const request_context& context, std::uint64_t after,
                                      std::uint64_t last);

/// Adds the header Restore-Id to a successful response.
result<http_response> with_restore_id(const request_context& context,
                                      result<http_response> response);

}  // namespace resalehub
