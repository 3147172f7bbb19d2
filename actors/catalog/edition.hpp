#pragma once
/// An edition is the description of an item between two changes by its seller. The line of an order
/// names the edition that was bought. The listing stores an edition only when it replaces one that
/// a buyer may rely on (listing_editions.hpp), so a purchase writes nothing. Values, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/entity/ids.hpp"
#include "actors/market/field_values.hpp"
#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub::listing {

BOOST_DEFINE_ENUM_CLASS(condition, new_, like_new, good, fair, poor)

struct edition {
  std::string title;
  std::string description;
  std::string category;
  listing::condition condition;
  market::field_values fields;
  std::vector<picture_id> images;
};
RESALEHUB_DESCRIBE(edition, title, description, category, condition, fields, images)

/// Returns the name of the index with a listing's replaced editions. The key of a row is
/// `row_key::ascending(number)`, its value the packed `edition`.
inline std::string editions_index(const listing_id& id) { return "editions/" + to_text(id); }

struct edition_count {
  std::uint32_t current = 0;  ///< the editions below this number are stored rows
  instant began_at = {};
  std::int64_t sold_before = 0;  ///< the listing's `sold` at that time
  bool is_pinned = false;        ///< a sale was undone, so `sold` no longer shows all orders
};
RESALEHUB_DESCRIBE(edition_count, current, began_at, sold_before, is_pinned)
using kept_editions = std::optional<edition_count>;

inline edition_count pinned(const kept_editions& editions) {
  auto count = editions.value_or(edition_count{});
  count.is_pinned = true;
  return count;
}

struct edition_kept {
  edition_count count;
  static constexpr bool changes_index_rows = false;
};
struct edition_pinned {
  static constexpr bool changes_index_rows = false;
};
RESALEHUB_DESCRIBE(edition_kept, count)

/// Sent by the gateway for somebody who may read an order of the listing, from data format 7 on.
struct read_edition {
  std::uint32_t number;
};
struct edition_answer {
  std::optional<edition> current;  ///< empty: the edition was replaced, and is a stored row
};
RESALEHUB_DESCRIBE(read_edition, number)
RESALEHUB_DESCRIBE(edition_answer, current)

}  // namespace resalehub::listing
