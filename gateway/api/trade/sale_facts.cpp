#include "gateway/api/trade/sale_facts.hpp"

#include "actors/accounts/user/user.hpp"
#include "actors/community/room_list.hpp"
#include "actors/market/active_settings.hpp"

namespace resalehub {

wanted_sale_facts facts_wanted_for(const std::vector<sale_line>& lines) {
  wanted_sale_facts wanted;
  for (const auto& line : lines) {
    wanted.listings.push_back(line.item.listing_id);
    wanted.pieces[line.item.seller_id] += line.item.quantity;
  }
  return wanted;
}

task<result<sale_facts>> read_sale_facts(const request_context& context,
                                         const wanted_sale_facts& wanted, early_reads* early) {
  const auto duty = context.services().settings()->duties().seller_kinds;
  const bool reads_profiles = wanted.with_seller_terms && duty.on;
  std::vector<request_envelope> queries;
  queries.reserve(wanted.listings.size() + 3 * wanted.pieces.size());
  for (const auto& id : wanted.listings)
    queries.push_back(context.request_to(id, listing::read_quote{}));
  for (const auto& [seller, pieces] : wanted.pieces) {
    if (pieces > 1)
      queries.push_back(
          context.request_to(bundle_discount::derive_id(seller), bundle_discount::read{}));
    if (wanted.with_blocks)
      queries.push_back(
          context.request_to(room_list::derive_id(seller), room_list::check_contact{}));
    if (reads_profiles) queries.push_back(context.request_to(seller, user::read_public_profile{}));
  }
  auto sent = early != nullptr ? early->read(std::move(queries))
                               : context.loop.entities->send_all(std::move(queries));
  auto responses = co_await std::move(sent);

  sale_facts found;
  auto next = responses.begin();
  while (found.quotes.size() < wanted.listings.size()) {
    auto quote = take_reply<reply_type_of<listing::read_quote>>(*next++);
    if (!quote && quote.problem().code != code::not_found) co_return std::move(quote).problem();
    found.quotes.push_back(quote ? std::optional{*std::move(quote)} : std::nullopt);
  }
  for (const auto& [seller, pieces] : wanted.pieces) {
    if (pieces > 1) {
      CO_TRY(list, take_reply<reply_type_of<bundle_discount::read>>(*next++));
      if (!list.tiers.empty()) found.discounts[seller] = std::move(list);
    }
    if (wanted.with_blocks) {
      const auto& contact = *next++;
      if (contact) found.leadership = contact->leadership;
      else if (contact.problem().code == code::user_blocked) found.blocking_sellers.insert(seller);
      else co_return contact.problem();
    }
    if (!reads_profiles) continue;
    const auto profile = take_reply<reply_type_of<user::read_public_profile>>(*next++);
    if (!profile && profile.problem().code != code::not_found) co_return profile.problem();
    if (!profile || !profile->seller_declaration) continue;
    const auto& declaration = *profile->seller_declaration;
    found.seller_terms[seller] =
        seller_terms_for(duty, declaration.declared.kind, declaration.number);
  }
  co_return found;
}

}  // namespace resalehub
