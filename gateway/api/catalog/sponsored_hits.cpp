#include "gateway/api/catalog/sponsored_hits.hpp"

#include "actors/market/active_settings.hpp"
#include "actors/promotion/auction.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {

std::string issue_ad_token_to(std::string_view visitor, const gateway_services& services,
                              ad_claims place) {
  const auto& key = services.keys.advertising;
  place.issued_at = services.now();
  place.nonce = services.ports.entropy.next();
  place.visitor = u64_at(mac_of(key, visitor), 0);
  return issue_ad_token(key, place);
}

std::optional<ad_claims> read_own_ad_token(const gateway_services& services,
                                           std::string_view token) {
  return read_ad_token(services.keys.advertising, token, services.now());
}

void insert_sponsored_hits(const request_context& context, std::uint64_t auction_seed,
                           search::results& found) {
  if (found.bids.empty()) return;
  const auto& services = context.services();
  const auto visitor = context.caller ? to_text(context.user()) : client_limit_key(context.request);
  std::vector<auction::bid> ranking;
  if (services.settings()->has_paid_clicks())
    for (const auto& one : found.bids) auction::add_bid(ranking, one.bid, auction_seed);
  std::erase_if(found.hits, [](const search::hit& hit) { return !hit.view; });
  std::vector<search::hit> sponsored;
  for (const auto& winner :
       auction::choose_winners(ranking, found.hits.size(), *services.options.set->ads_bid_min)) {
    const auto offered = std::ranges::find_if(
        found.bids, [&](const auto& one) { return one.bid.listing == winner.listing; });
    auto view = offered->view;
    if (!view) continue;  // the listing has just ceased to match
    view->sponsored = true;
    view->ad_token = issue_ad_token_to(
        visitor, services,
        {.campaign = winner.campaign, .listing = winner.listing, .click_price = winner.amount});
    std::erase_if(found.hits, [&](const search::hit& hit) { return hit.id == winner.listing; });
    sponsored.push_back({.key = {}, .id = winner.listing, .view = std::move(view)});
  }
  for (std::size_t rank = 0; rank < sponsored.size(); ++rank)
    found.hits.insert(
        found.hits.begin() + static_cast<std::ptrdiff_t>(rank * auction::results_per_place),
        std::move(sponsored[rank]));
}

}  // namespace resalehub
