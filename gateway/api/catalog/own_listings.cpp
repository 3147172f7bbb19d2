#include "gateway/api/catalog/own_listings.hpp"

#include <ranges>

#include "search/words.hpp"

namespace resalehub {

own_listing_filter::own_listing_filter(std::optional<own_status> status, std::string_view typed,
                                       instant now)
    : status_(status), now_(now) {
  for (const auto word : std::views::split(typed, ' '))
    if (!word.empty()) words_.push_back(search::fold({word.begin(), word.end()}));
}

own_listing_filter::own_listing_filter(const request_context& context)
    : own_listing_filter(
          enum_from_name<own_status>(context.query_parameters.text_value("status").value_or("")),
          context.query_parameters.text_value("q").value_or(""),
          context.services().ports.clock.now()) {
  sku_ = context.query_parameters.text_value("sku").value_or("");
}

bool own_listing_filter::admits(listing::phase of) const {
  if (!status_) return of != listing::phase::removed;
  return needs_listings() ? of == listing::phase::paused : name_of(of) == name_of(*status_);
}

bool own_listing_filter::admits(const staff_list::entry& row) const {
  if (!admits(enum_from_name<listing::phase>(row.status).value_or(listing::phase::removed)))
    return false;
  if (!sku_.empty() && row.sku.value_or("") != sku_) return false;
  if (words_.empty()) return true;
  const auto text = search::fold(row.name + ' ' + row.sku.value_or(""));
  return std::ranges::all_of(
      words_, [&](const auto& word) { return text.find(word) != std::string::npos; });
}

bool own_listing_filter::matches(const listing::view& one) const {
  if (!admits(one.status)) return false;
  if (!sku_.empty() && listing::sku_of(one.details).value_or("") != sku_) return false;
  if (!needs_listings()) return true;
  const auto& ad = one.classified;
  return ad && ad->mark != listing::ad_mark::sold && ad->expires_at && *ad->expires_at <= now_;
}

parameter_specs own_listing_parameters() {
  return {{.name = "status",
           .kind = parameter_kind::choice,
           .description = "Only listings with this status. Without it, all but the removed ones. "
                          "`expired` finds the paused ads whose time has run out.",
           .choices = "draft|published|paused|sold_out|closed|pending_review|changes_requested|"
                      "rejected|expired",
           .starts_scan = true},
          {.name = "q", .description = "Parts of the title or of the `sku`.", .starts_scan = true}};
}

}  // namespace resalehub
