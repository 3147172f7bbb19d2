#include "gateway/routing/listing_quotes.hpp"

#include "actors/catalog/listing.hpp"

namespace resalehub {

task<result<listing::quote>> fetch_quote(const request_context& context, listing_id id) {
  co_return unpack_answer<listing::quote>(
      co_await context.send(context.query<listing::query>(id, listing::read_quote{})));
}

task<result<std::vector<std::optional<listing::quote>>>> fetch_quotes(
    const request_context& context, const std::vector<sale_line>& lines) {
  static const std::string read_quote = packed(listing::query{listing::read_quote{}});
  std::vector<request_envelope> queries;
  for (const auto& line : lines)
    queries.push_back(context.make_request(line.item.listing_id, request_mode::query, read_quote));
  auto responses = co_await context.loop.entities->send_all(std::move(queries));
  std::vector<std::optional<listing::quote>> out;
  for (auto& response : responses) {
    auto quote = unpack_answer<listing::quote>(std::move(response));
    if (!quote && quote.problem().code != code::not_found) co_return std::move(quote).problem();
    out.push_back(quote ? std::optional{*std::move(quote)} : std::nullopt);
  }
  co_return out;
}

}  // namespace resalehub
