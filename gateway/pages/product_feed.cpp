#include "gateway/pages/product_feed.hpp"

#include "actors/catalog/search.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/fees.hpp"
#include "base/encoding/format_codec.hpp"
#include "base/utf8.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/category_texts.hpp"
#include "gateway/pages/feed_apparel.hpp"
#include "gateway/pages/market_look.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {
namespace {

/// The response is made in memory. These limits keep it near 10 MB.
constexpr std::uint32_t feed_listings_max = 5'000;
constexpr std::size_t feed_description_bytes_max = 1'000;
constexpr std::uint32_t feed_rows_per_scan = 1'000;
constexpr std::size_t feed_reads_at_once = 50;
constexpr std::int64_t feed_parts_max = 1'024;

const parameter_specs& feed_parameters() {
  const auto number = [](std::string_view name) {
    return parameter_spec{.name = name,
                          .kind = parameter_kind::integer,
                          .description = {},
                          .low = 1,
                          .high = feed_parts_max,
                          .default_value = "1"};
  };
  static const parameter_specs all{number("part"),
                                   number("parts"),
                                   {.name = "after", .description = {}},
                                   {.name = language_parameter, .description = {}}};
  return all;
}

/// The keys begin with the slot, which all listings of a seller share.
std::string first_key_of_feed_part(std::int64_t part, std::int64_t parts) {
  const auto slot = static_cast<slot_number>(slots_max * (part - 1) / parts);
  return row_key::of_id({.kind = listing_id::kind, .slot = slot});
}

result<scan> scan_for_feed(const parameters& given) {
  const auto part = *given.integer_value("part");
  const auto parts = *given.integer_value("parts");
  if (part > parts) return parameter_problem("part", "The parameter part must not exceed parts.");
  scan rows{.index = std::string{search::documents_index},
            .from = first_key_of_feed_part(part, parts),
            .to = first_key_of_feed_part(part + 1, parts),
            .limit = feed_rows_per_scan,
            .skips_chat = true};
  if (const auto after = given.text_value("after")) {
    const auto id = id_from_text<listing_id>(*after);
    if (!id) return parameter_problem("after", "The parameter after must be the id of a listing.");
    rows.from = std::clamp(row_key::of_id(*id) + '\0', rows.from, rows.to);
  }
  return rows;
}

/// Google refuses a product without a picture, a price or a checkout.
bool is_fit_for_feed(const market::active_settings& settings, const search::card& listing) {
  return !listing.images.empty() && listing.price.amount > 0 &&
         settings.way_to_sell_in(listing.category) == market::way_to_sell::buy;
}

void add_feed_item(html& out, const page_visit& visit, const search::document& document) {
  const auto& listing = document.card;
  const auto& description = document.description.empty() ? listing.title : document.description;
  auto price = market::buyer_price(visit.settings, listing.category, listing.price);
  if (listing.auction) price = listing.auction->buyer_price.value_or(price);
  out.add(
      "\n<item><g:id>{}</g:id><title>{}</title><description>{}</description><link>{}</link>",
      to_text(listing.id), listing.title, utf8_prefix(description, feed_description_bytes_max),
      visit.canonical_url(listing_page_path(listing.id, listing.title), visit.texts.language()));
  out.add("<g:image_link>{}{}</g:image_link><g:price>{}</g:price><g:condition>{}</g:condition>",
          visit.site, photo_path(listing.images.front(), 1600), to_text(price),
          listing.condition == listing::condition::new_ ? "new" : "used");
  out.add(
      "<g:availability>in_stock</g:availability><g:identifier_exists>no</g:identifier_exists>"
      "<g:product_type>{}</g:product_type><g:external_seller_id>{}</g:external_seller_id>",
      category_trail_text(visit.settings, visit.texts, listing.category),
      to_text(listing.seller_id));
  const auto fields =
      filled_fields(visit.settings, visit.texts, listing.category, search::fields_of(listing));
  if (const auto brand = brand_among(fields); !brand.empty())
    out.add("<g:brand>{}</g:brand>", brand);
  add_apparel_attributes(out, listing.category, fields);
  out.add("</item>");
}

/// A listing without any way of delivery may still be sent: buyer and seller arrange that.
bool is_for_pickup_only(const listing::quote& quote) {
  if (quote.delivery && quote.delivery->size) return false;
  const auto& options = quote.shipping_options;
  return options.size() == 1 && options.front().method == shipping_method::pickup;
}

/// Google demands that a product can be put into a cart and delivered. Only its quote tells both.
task<std::optional<problem>> add_deliverable_items(html& out, const page_visit& visit,
                                                   std::span<const search::document> documents) {
  std::vector<request_envelope> queries;
  for (const auto& one : documents)
    queries.push_back(
        request_to(one.card.id, listing::read_quote{}, {}, visit.loop.shared.deadline()));
  data_age age;
  auto replies = co_await await_replies<listing::protocol::reply_to<listing::read_quote>>(
      query_nearest(visit.loop, std::move(queries), &age));
  for (std::size_t n = 0; n < replies.size(); ++n) {
    auto& one = replies[n];
    if (!one && one.problem().code != code::not_found) co_return std::move(one).problem();
    if (one && one->sale_status == listing::sale_status::on_sale && !is_for_pickup_only(*one))
      add_feed_item(out, visit, documents[n]);
  }
  co_return std::nullopt;
}

std::string next_feed_url(const page_visit& visit, const parameters& given,
                          const listing_id& last) {
  auto url = with_parameter(visit.site + std::string{product_feed_path}, "after", to_text(last));
  for (const auto* name : {"part", "parts"})
    url = with_parameter(std::move(url), name, std::to_string(*given.integer_value(name)));
  return with_parameter(std::move(url), language_parameter, visit.texts.language());
}

http_response feed_xml_response(const page_visit& visit, const html& items,
                                const std::string& next_url) {
  const auto& market = visit.settings.document();
  auto out = make_html(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      R"(<rss version="2.0" xmlns:g="http://base.google.com/ns/1.0" )"
      R"(xmlns:atom="http://www.w3.org/2005/Atom"><channel>)"
      "<title>{}</title><link>{}/</link><description>{}</description>",
      market.name.value, visit.site, visit.texts.translate(market.slogan));
  if (!next_url.empty()) out.add(R"(<atom:link rel="next" href="{}"/>)", next_url);
  out.add("{}\n</channel></rss>\n", items);
  return {.content_type = "application/xml; charset=utf-8",
          .fields = {{"Cache-Control", "public, max-age=900"}, {"Vary", "Accept-Language, Cookie"}},
          .body = std::move(out).release(),
          .route = "pages"};
}

task<result<crawler_file>> build_feed(const page_visit& visit, const parameters& given,
                                      scan wanted) {
  html items;
  listing_id last;
  data_age age;
  std::size_t count = 0;
  bool has_more = true;
  while (has_more && count < feed_listings_max) {
    wanted.deadline = visit.loop.shared.deadline();
    CO_TRY(rows, co_await scan_nearest(visit.loop, wanted, &age));
    std::vector<search::document> fit;
    for (const auto& row : rows) {
      CO_TRY(document, decode_packed<search::document>(row.value));
      last = document.card.id;
      if (is_fit_for_feed(visit.settings, document.card)) fit.push_back(std::move(document));
      co_await yield_between_listings(visit.loop, ++count);
    }
    for (std::size_t at = 0; at < fit.size(); at += feed_reads_at_once) {
      const auto some = std::span{fit}.subspan(at, std::min(feed_reads_at_once, fit.size() - at));
      auto failure = co_await add_deliverable_items(items, visit, some);
      if (failure) co_return *std::move(failure);
    }
    has_more = rows.size() >= wanted.limit;
    if (has_more) wanted.from = rows.back().key + '\0';
  }
  std::string next_url;
  if (has_more) next_url = next_feed_url(visit, given, last);
  co_return crawler_file{.response = feed_xml_response(visit, items, next_url),
                         .lifetime = lifetime_for_listings(count)};
}

}  // namespace

task<result<http_response>> product_feed_response(const page_visit& visit, crawler_files& files) {
  CO_TRY(given, read_parameters(visit.request.query, feed_parameters()));
  CO_TRY(wanted, scan_for_feed(given));
  const auto name = "feed " + visit.texts.language() + ' ' +
                    std::to_string(*given.integer_value("part")) + ' ' +
                    std::to_string(*given.integer_value("parts")) + ' ' + wanted.from;
  const crawler_files::builder build = [&] { return build_feed(visit, given, wanted); };
  co_return co_await files.respond(visit, name, build);
}

}  // namespace resalehub
