#include "actors/catalog/listing/listing_editions.hpp"

#include "actors/accounts/picture_use.hpp"
#include "actors/entity/row_key.hpp"
#include "tests/actors/catalog/sample_market.hpp"

namespace resalehub::listing::editions_test {
namespace {

using namespace given_words;
using sample_market::hundred;
using sample_market::item;
using sample_market::listing_case;
using sample_market::seller;

const auto buyer = nth<user_id>(2);
const auto purchase = nth<checkout_id>(1);
const auto cover = nth<picture_id>(1);
const hold one_piece{.round = 1, .buyer = buyer, .quantity = 1, .unit_price = hundred};

listing_case on_sale() {
  const details jacket{.title = "Jacket",
                       .description = "Genuine",
                       .category = "clothing",
                       .condition = condition::good,
                       .price = hundred,
                       .images = std::vector{cover}};
  return {item,
          {created{.id = item, .seller = seller, .details = jacket, .quantity = 5, .at = noon},
           published{noon}}};
}
listing_case sold_once() {
  return on_sale().after(purchase, one_piece).after(purchase, convert{1});
}

edit describing(const char* description) {
  edit c;
  c.body.set(&details::description, description);
  return c;
}

/// Returns the description of the edition that the command stores, or nothing.
std::optional<std::string> kept_by(const listing_case& one, const command& c,
                                   const entity_id& caller = seller) {
  const auto rows = one.when(caller, c).effects<store_row>();
  if (rows.empty()) return std::nullopt;
  return unpack_trusted<edition>(rows.at(0).value).description;
}

}  // namespace

TEST_CASE("a listing keeps no edition that nobody relies on", "[listing]") {
  CHECK_FALSE(kept_by(on_sale(), describing("Replica")));
  CHECK_FALSE(kept_by(on_sale(), remove{}));
  CHECK_FALSE(kept_by(on_sale().after(purchase, one_piece).after(purchase, release{1}), remove{}));
  edit cheaper;
  cheaper.body.set(&details::price, money{5, hundred.currency});
  CHECK_FALSE(kept_by(sold_once(), cheaper));
  CHECK_FALSE(kept_by(sold_once(), erase_person{seller}, item));
  CHECK_FALSE(quoted_edition(sold_once().state()));
}

TEST_CASE("a listing keeps an edition that was sold, is reserved or has an offer", "[listing]") {
  CHECK(kept_by(sold_once(), describing("Replica")) == "Genuine");
  CHECK(kept_by(sold_once(), remove{}) == "Genuine");
  CHECK(kept_by(on_sale().after(purchase, one_piece), describing("Replica")) == "Genuine");
  CHECK(kept_by(sold_once().after(nth<order_id>(1), restock{1}), remove{}) == "Genuine");
  auto offered = on_sale().after(nth<offer_id>(1), add_offer{buyer, noon});
  CHECK(kept_by(offered, describing("Replica")) == "Genuine");
  CHECK_FALSE(kept_by(offered, remove{}));
  offered.at(noon + milliseconds{1}).after(seller, describing("Replica"));
  CHECK_FALSE(kept_by(offered, describing("Torn")));
}

TEST_CASE("each sold edition is kept once, with its pictures", "[listing]") {
  auto one = sold_once();
  const auto d = one.when(seller, describing("Replica")).then_a<edited, edition_kept>();
  CHECK(d.effects<store_row>().at(0).key == row_key::ascending(0));
  CHECK(d.state().version_for_clients == one.state().version + 1);
  CHECK(std::ranges::count(d.effects<send>(), static_cast<entity_id>(cover), &send::to) == 1);

  one.after(seller, describing("Replica"));
  CHECK_FALSE(kept_by(one, describing("Torn")));
  CHECK(unpack_trusted<quote>(one.ask(buyer, read_quote{})->bytes).edition == 1U);
  const auto current = [&](std::uint32_t number) {
    return unpack_trusted<edition_answer>(one.ask(gateway_caller, read_edition{number})->bytes)
        .current;
  };
  CHECK_FALSE(current(0));
  CHECK(current(1)->description == "Replica");
  CHECK_FALSE(one.ask(buyer, read_edition{1}));

  one.after(purchase, one_piece).after(purchase, convert{1});
  CHECK(kept_by(one, describing("Torn")) == "Replica");
}

}  // namespace resalehub::listing::editions_test
