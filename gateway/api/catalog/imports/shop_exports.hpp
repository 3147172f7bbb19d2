#pragma once
/// The exports of other shops: how their headers are recognised, what their columns mean, and how
/// their rows for products, variants and pictures become one line for each item. Pure functions,
/// any thread.

#include <set>

#include "gateway/api/catalog/imports/file_line.hpp"

namespace resalehub::listing_files {

BOOST_DEFINE_ENUM_CLASS(file_origin, table, ndjson, shopify, woocommerce, ebay)

struct shop_export {
  file_origin origin = file_origin::table;
  std::vector<word_meaning> column_names = {};
  std::string currency = {};        ///< eBay's header may name it
  bool has_tracker_column = false;  ///< it says whether Shopify counts the stock of a variant
};

/// Returns an origin of `table` for any other header.
shop_export recognise_shop(const std::vector<std::string>& header);

/// Returns lines that have our columns and words. Each variant becomes an item, with the texts and
/// pictures of its product. Fails if those copies become too large.
result<std::vector<file_line>> to_item_lines(const shop_export& shop, std::vector<file_line> rows);

}  // namespace resalehub::listing_files
