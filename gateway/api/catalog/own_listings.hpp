#pragma once
/// The filter of a seller's own listings by their status, title and `sku`. The seller's list, bulk
/// changes and imports use it, on the request's loop.

#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/staff_list.hpp"
#include "gateway/routing/entity_lists.hpp"

namespace resalehub {

/// A `phase`, except that `expired` stands for the paused ads whose time has run out.
BOOST_DEFINE_ENUM_CLASS(own_status, draft, published, paused, sold_out, closed, pending_review,
                        changes_requested, rejected, expired)

class own_listing_filter {
 public:
  own_listing_filter(std::optional<own_status> status, std::string_view typed, instant now);
  /// Reads the query parameters `status`, `q` and `sku`.
  explicit own_listing_filter(const request_context& context);

  bool has_words() const { return !words_.empty(); }
  /// Returns the whole `sku` that a listing must have, or an empty text.
  const std::string& sku() const { return sku_; }
  /// Returns true if the rows cannot decide, so that `matches` must see each listing.
  bool needs_listings() const { return status_ == own_status::expired; }

  bool admits(listing::phase of) const;
  bool admits(const staff_list::entry& row) const;
  /// Checks the status and the `sku`, but not the words.
  bool matches(const listing::view& one) const;

 private:
  std::optional<own_status> status_;
  std::vector<std::string> words_;  ///< folded
  std::string sku_;
  instant now_;
};

parameter_specs own_listing_parameters();
/// Returns the caller's rows of the staff's list, newest first, because only they have titles. The
/// arguments must outlive the result. imports/own_listing_rows.cpp defines it.
list_query search_own_rows(const request_context& context, const own_listing_filter& filter);

}  // namespace resalehub
