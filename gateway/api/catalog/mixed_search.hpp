#pragma once
/// Keeps one seller from filling a page of the newest listings (the safeguard `mixed_pages`). A
/// seller's further listings move to the next pages, and the cursor notes where they continue. Used
/// by the request's coroutine only.

#include "actors/catalog/search.hpp"
#include "actors/entity/row_key.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// The size of a hit's key in the index. The key of a mixed hit may be longer.
inline constexpr std::size_t plain_hit_key_bytes = sizeof(std::uint64_t) + row_key::id_bytes;

/// Works like `run_search`, and mixes the sellers if the settings and the order ask for that. Each
/// key ends with the listing's id and continues this function as `after`, but the keys have no
/// order.
task<result<search::results>> run_mixed_search(const request_context& context,
                                               search::request wanted);

}  // namespace resalehub
