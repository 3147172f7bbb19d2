#pragma once
/// Describes a listing as a Product of schema.org in JSON-LD, which search engines read for prices
/// and pictures. Used on the request's loop.

#include <string>

#include "actors/catalog/listing/listing.hpp"
#include "gateway/pages/page.hpp"

namespace resalehub {

/// Google's limit for a description is 5,000 characters.
inline constexpr std::size_t product_description_bytes_max = 5'000;

/// The price is that of the page, with the buyer's fee. `path` is the canonical one.
html product_data(const page_visit& visit, const listing::view& listing, const std::string& path,
                  const std::string& brand);

}  // namespace resalehub
