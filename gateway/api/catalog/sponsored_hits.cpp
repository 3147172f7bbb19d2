#include "gateway/api/catalog/sponsored_hits.hpp"

#include "actors/promotion/auction.hpp"
#include "gateway/auth/ad_token.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {

void insert_sponsored_hits(const request_context& context, std::uint64_t auction_seed,
                           search::results& found) {
  if (found.bids.empty()) return;
  const auto& services = context.services();
  const auto key =
      advertising_keys(services.keys, services.ports.entities.cluster_format()).signing;
  const auto visitor = context.caller ? to_text(context.user()) : client_limit_key(context.request);
  std::vector<auction::bid> ranking;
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
    view->ad_token = issue_ad_token(key, {.campaign = winner.campaign,
                                          .listing = winner.listing,
                                          .click_price = winner.amount,
                                          .issued_at = services.now(),
                                          .nonce = services.ports.entropy.next(),
                                          .visitor = u64_at(mac_of(key, visitor), 0)});
    std::erase_if(found.hits, [&](const search::hit& hit) { return hit.id == winner.listing; });
    sponsored.push_back({.key = {}, .id = winner.listing, .view = std::move(view)});
  }
  for (std::size_t rank = 0; rank < sponsored.size(); ++rank)
    found.hits.insert(
        found.hits.begin() + static_cast<std::ptrdiff_t>(rank * auction::results_per_place),
        std::move(sponsored[rank]));
}

}  // namespace resalehub
