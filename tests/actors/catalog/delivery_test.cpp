#include "actors/catalog/delivery_ways.hpp"
#include "actors/catalog/listing/listing_check.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/delivery_table.hpp"
#include "tests/actors/catalog/sample_market.hpp"

namespace resalehub::listing::delivery_cases {
namespace {

using enum shipping_method;
using sample_market::creation_of;
using sample_market::edit_of;
using sample_market::listing_case;
using sample_market::seller;

money in_euros(std::int64_t cents) { return {cents, *currency::from_text("EUR")}; }

/// The general preset has 1, 5 and 20 kg for 4.90, 6.90 and 14.90 at home, and for 9.90, 15.90 and
/// 32.90 to the EU.
market::market_settings with_own_table() {
  auto document = market::default_settings();
  document.delivery = market::presets().front().delivery;
  return document;
}

delivery_item sized(const char* size, std::vector<market::country_code> countries = {},
                    std::int64_t quantity = 1) {
  return {.terms = delivery_terms{.size = size, .from = "DE", .countries = std::move(countries)},
          .quantity = quantity};
}
delivery_item typed(shipping_method method, std::int64_t cents) {
  return {.options = {{method, in_euros(cents)}}};
}

/// Returns a text such as "standard 490 pickup 0 in small".
std::string ways_of(const std::vector<delivery_item>& items, std::string_view country,
                    market::market_settings document = market::default_settings()) {
  const market::active_settings settings{std::move(document), 1};
  const auto ways = find_delivery_ways(&settings, items, in_euros(0).currency, country);
  std::string out = ways.is_arranged ? " arranged" : "";
  for (const auto& [method, price] : ways.options)
    out += ' ' + std::string{name_of(method)} + ' ' + std::to_string(price.value.amount);
  if (ways.parcel) out += " in " + ways.parcel->size;
  return out.empty() ? out : out.substr(1);
}

listing_case listed_with(std::string_view changes) {
  return listing_case{sample_market::item}
      .in_market(with_own_table())
      .after(seller, creation_of(sample_market::details_in("books")))
      .after(seller, edit_of(changes))
      .after(seller, publish{});
}
constexpr std::string_view small_from_germany = R"({"delivery":{"size":"small","from":"DE"}})";

std::string refused_member(const listing_case& before, std::string_view changes) {
  const auto outcome = before.when(seller, edit_of(changes));
  outcome.refused(code::validation_failed);
  return outcome.refusal().errors.at(0).pointer;
}

}  // namespace

TEST_CASE("a parcel costs the price of the first zone that matches") {
  CHECK(ways_of({sized("small")}, "DE") == "standard 490 in small");
  CHECK(ways_of({sized("small")}, "FR") == "standard 990 in small");
  CHECK(ways_of({sized("small")}, "IS").empty());
  auto document = with_own_table();
  document.delivery->zones[0].prices.clear();
  CHECK(ways_of({sized("small")}, "DE", document).empty());
  document.countries = {"DE", "AT"};
  CHECK(ways_of({sized("small")}, "FR", document).empty());
}

TEST_CASE("the countries of a listing limit its parcels, but not pick-up") {
  CHECK(ways_of({sized("small", {"DE", "AT"})}, "FR").empty());
  const delivery_item own{
      .options = {{pickup, in_euros(0)}, {express, in_euros(900)}, {standard, in_euros(500)}},
      .terms = delivery_terms{.countries = {"DE"}}};
  CHECK(ways_of({own}, "DE") == "standard 500 express 900 pickup 0");
  CHECK(ways_of({own}, "IS") == "pickup 0");
  CHECK(ways_of({typed(standard, 500)}, "IS") == "standard 500");
}

TEST_CASE(
    "without a buyer's country, a parcel has the price of the first country that it reaches") {
  CHECK(ways_of({sized("small")}, "") == "standard 490 in small");
  CHECK(ways_of({sized("small", {"IS", "FR"})}, "") == "standard 990 in small");
  CHECK(ways_of({sized("small", {"DE"}), sized("small", {"FR"})}, "").empty());
  CHECK(ways_of({typed(standard, 500)}, "") == "standard 500");
}

TEST_CASE("several items share the lightest size that carries them all") {
  CHECK(ways_of({sized("small"), sized("small")}, "DE") == "standard 690 in medium");
  CHECK(ways_of({sized("small", {}, 5)}, "DE") == "standard 690 in medium");
  CHECK(ways_of({sized("small"), sized("medium")}, "FR") == "standard 3290 in large");
  CHECK(ways_of({sized("large", {}, 1000)}, "DE") == "standard 1490 in large");
  auto document = with_own_table();
  std::ranges::reverse(document.delivery->sizes);
  CHECK(ways_of({sized("small", {}, 2)}, "DE", document) == "standard 690 in medium");
  document.delivery->sizes[1].retired = true;
  CHECK(ways_of({sized("small", {}, 2)}, "DE", document) == "standard 1490 in large");
  CHECK(ways_of({sized("medium")}, "DE", document) == "standard 690 in medium");
}

TEST_CASE("a piece weighs what its category suggests, unless its seller has said otherwise") {
  const auto clothes = [](const char* size, std::int64_t quantity) {
    auto item = sized(size, {}, quantity);
    item.category = "clothing.women";  // inherits 800 g
    return item;
  };
  CHECK(ways_of({clothes("medium", 1)}, "DE") == "standard 690 in medium");
  CHECK(ways_of({clothes("medium", 6)}, "DE") == "standard 690 in medium");
  CHECK(ways_of({clothes("medium", 7)}, "DE") == "standard 1490 in large");
  auto heavy_books = sized("medium", {}, 2);
  heavy_books.category = "books";
  CHECK(ways_of({heavy_books}, "DE") == "standard 1490 in large");
  auto agreed = clothes("medium", 7);
  agreed.agreed_size = "small";
  CHECK(ways_of({agreed}, "DE") == "standard 490 in small");
}

TEST_CASE("known weights beyond every size get no parcel") {
  auto clothes = sized("medium", {}, 25);
  clothes.category = "clothing.women";  // inherits 800 g
  CHECK(ways_of({clothes, sized("large", {}, 9)}, "DE") == "standard 1490 in large");
  clothes.quantity = 26;
  CHECK(ways_of({clothes}, "DE").empty());
}

TEST_CASE("the weight of a category proposes the lightest size that carries it") {
  const auto proposed_for = [](std::int64_t weight_g) {
    auto document = market::default_settings();
    document.categories.push_back({.id = "stones", .names = {}, .weight_g = weight_g});
    const market::active_settings settings{std::move(document), 1};
    const auto proposed = market::propose_delivery(settings, "stones");
    return proposed.is_pickup ? std::string{"pickup"} : proposed.size->id.value;
  };
  CHECK(proposed_for(1000) == "small");
  CHECK(proposed_for(1001) == "medium");
  CHECK(proposed_for(20'001) == "pickup");
}

TEST_CASE("items are shipped together only in a way that all have, at its highest price") {
  auto fast = typed(standard, 300);
  fast.options.push_back({express, in_euros(900)});
  CHECK(ways_of({fast, typed(standard, 500)}, "DE") == "standard 500");
  CHECK(ways_of({fast, typed(pickup, 100)}, "DE") == "pickup 100");
  CHECK(ways_of({fast, sized("small")}, "DE") == "standard 490");
  CHECK(ways_of({typed(standard, 500), sized("small")}, "DE") == "standard 500");
  CHECK(ways_of({{}, sized("small")}, "DE") == "standard 490");
  CHECK(ways_of({{}, typed(pickup, 0)}, "DE") == "pickup 0");
  CHECK(ways_of({delivery_item{}, delivery_item{}}, "IS") == "arranged");
}

TEST_CASE("a deleted size counts as the heaviest one") {
  auto document = with_own_table();
  auto& sizes = document.delivery->sizes;
  sizes.erase(sizes.begin());
  CHECK(ways_of({sized("small")}, "DE", document) == "standard 1490 in large");
  sizes.clear();
  CHECK(ways_of({sized("small")}, "DE", document).empty());
}

TEST_CASE("a listing refuses a delivery that could not be sent") {
  const auto plain = listed_with("{}");
  for (const auto& [terms, pointer] : std::vector<std::pair<std::string, std::string>>{
           {R"({"size":"small"})", "/delivery/from"},
           {R"({"size":"small","from":"de"})", "/delivery/from"},
           {R"({"size":"huge","from":"DE"})", "/delivery/size"},
           {R"({"size":"small","from":"DE","countries":["IS"]})", "/delivery/size"},
           {R"({"countries":["DE","DE"]})", "/delivery/countries"},
           {R"({"countries":["D1"]})", "/delivery/countries"}})
    CHECK(refused_member(plain, R"({"delivery":)" + terms + '}') == pointer);
  CHECK(refused_member(listed_with(small_from_germany),
                       R"({"price":{"amount":5,"currency":"JPY"}})") == "/delivery/size");
}

TEST_CASE("a typed price replaces the size of a listing, but a size does not replace the price") {
  auto book = listed_with(small_from_germany);
  const auto with_option = [](const std::string& method) {
    return edit_of(R"({"shipping_options":[{"method":")" + method +
                   R"(","price":{"amount":5,"currency":"EUR"}}]})");
  };
  CHECK(book.after(seller, with_option("express")).state().details.delivery->size);
  CHECK_FALSE(book.after(seller, with_option("standard")).state().details.delivery->size);
  CHECK(refused_member(book, small_from_germany) == "/delivery/size");
}

TEST_CASE("a listing keeps a size that no seller can choose any more") {
  auto document = with_own_table();
  document.delivery->sizes[0].retired = true;
  CHECK(refused_member(listed_with("{}").in_market(document), small_from_germany) ==
        "/delivery/size");
  auto book = listed_with(small_from_germany).in_market(document);
  book.after(seller, edit_of(R"({"delivery":{"size":"small","from":"AT"}})"));
  document.delivery = market::delivery_table{};
  book.in_market(document).when(seller, edit_of(R"({"title":"New"})")).then_a<edited>();
}

TEST_CASE("a reservation is refused if the size or the countries have changed since the quote") {
  auto book = listed_with(small_from_germany);
  const auto checkout = given_words::nth<checkout_id>(1);
  const hold wanted{.round = 1,
                    .buyer = given_words::nth<user_id>(2),
                    .quantity = 1,
                    .unit_price = sample_market::hundred,
                    .delivery = unpack_trusted<quote>(book.ask({}, read_quote{})->bytes).delivery};
  book.when(checkout, wanted).then_a<stock_reserved>();
  book.after(seller, edit_of(R"({"delivery":{"size":"small","from":"DE","countries":["DE"]}})"));
  book.when(checkout, wanted).refused(code::price_changed);
}

}  // namespace resalehub::listing::delivery_cases
