#include "actors/catalog/listing/listing_adoption.hpp"

#include "actors/catalog/search.hpp"
#include "tests/actors/catalog/sample_market.hpp"

namespace resalehub::listing {

using namespace sample_market;

namespace {

constexpr instant long_ago{1'500'000'000'000};
const auto front_view = nth<picture_id>(1);
const auto side_view = nth<picture_id>(2);
const auto rear_view = nth<picture_id>(3);

adopt old_listing(const char* category = "bikes", phase status = phase::published) {
  return {.listing = {.seller = seller,
                      .details = details_in(category),
                      .quantity = 3,
                      .sold = 1,
                      .phase = status,
                      .created_at = long_ago,
                      .updated_at = long_ago}};
}
adopt old_listing_with(std::vector<std::optional<picture_id>> pictures) {
  auto c = old_listing();
  c.pictures = std::move(pictures);
  return c;
}
listing_case before_adoption() { return listing_case{item}.in_market(settings()); }
listing_case adopted_by(const adopt& c) { return before_adoption().after(operator_caller, c); }
field_problem adoption_error(const adopt& c) {
  return before_adoption().when(operator_caller, c).refusal().errors.at(0);
}

}  // namespace

TEST_CASE("an adopted listing keeps its status, its dates and its stock", "[adoption]") {
  before_adoption().when(seller, old_listing()).refused(code::not_found);
  for (const auto status :
       {phase::draft, phase::published, phase::paused, phase::closed, phase::removed}) {
    const auto taken = before_adoption().when(operator_caller, old_listing("bikes", status));
    const auto& s = taken.then_a<adopted>().state();
    CHECK(taken.reply_as<bool>());
    CHECK(s.phase == status);
    CHECK(s.updated_at == long_ago);
    CHECK(s.published_at.has_value() == (status != phase::draft && status != phase::removed));
    CHECK(s.available() == 2);
    CHECK(s.sold_here() == 0);
    // The only effect reports the listing to the seller's vacation.
    CHECK(taken.made().effects.size() ==
          (status == phase::published || status == phase::paused ? 1U : 0U));
  }
  auto gone = old_listing();
  gone.listing.sold = 3;
  CHECK(adopted_by(gone).state().phase == phase::sold_out);
}

TEST_CASE("a second adoption undoes nothing that the seller has done", "[adoption]") {
  auto one = adopted_by(old_listing()).after(seller, edit_of(R"({"title":"New"})"));
  CHECK_FALSE(one.when(operator_caller, old_listing()).then().reply_as<bool>());
  one.after(seller, remove{}).when(operator_caller, old_listing_with({front_view})).then();
}

TEST_CASE("an adopted listing must fit the settings, unless it is migrated", "[adoption]") {
  auto odd = old_listing("Home&Garden");
  CHECK(adoption_error(odd).detail.find("resalehub market apply") != std::string::npos);
  odd.listing.details.price.value.currency = *currency::from_stored_text("BGN");
  odd.is_migrated = true;
  odd.listing.first_version = 7;
  auto migrated = adopted_by(odd);
  CHECK(view_of(migrated.state(), seller).version == 7);
  CHECK(migrated.after(seller, edit_of(R"({"title":"New"})")).state().version_for_clients == 8);

  auto c = old_listing();
  SECTION("currency") {
    c.listing.details.price = odd.listing.details.price;
    CHECK(adoption_error(c).pointer == "/price/currency");
  }
  SECTION("field") {
    c.listing.details = details_in("bikes", R"({"brand":"other"})");
    CHECK(adoption_error(c).pointer == "/fields/brand");
    CHECK(adoption_error(c).detail.find("market apply") != std::string::npos);
  }
  SECTION("stock") {
    c.listing.sold = 4;
    CHECK(adoption_error(c).pointer == "/sold");
    CHECK(adoption_error(old_listing("bikes", phase::sold_out)).pointer == "/sold");
  }
  SECTION("date") {
    c.listing.published_at = noon + std::chrono::days{2};
    CHECK(adoption_error(c).pointer == "/published_at");
  }
  SECTION("mark") {
    c.listing.mark = ad_mark::reserved;
    CHECK(adoption_error(c).pointer == "/mark");
  }
  SECTION("pictures") {
    c.pictures.resize(images_max + 1);
    CHECK(adoption_error(c).pointer == "/images");
  }
}

TEST_CASE("an adopted listing may be in a retired category and lack a required field",
          "[adoption]") {
  auto document = settings();
  document.categories[0].retired = true;
  document.categories[0].fields[0].required = true;
  listing_case{item}.in_market(document).when(operator_caller, old_listing()).then_a<adopted>();
}

TEST_CASE("an adopted ad gets its full time, and a sold one is paused", "[adoption]") {
  auto c = old_listing("flats");
  const auto taken = before_adoption().when(operator_caller, c);
  const instant end = noon + std::chrono::days{settings().classified_days.value};
  CHECK(taken.state().ad.expires_at == end);
  CHECK(taken.effects<set_timer>().at(0).at == end);
  c.listing.mark = ad_mark::sold;
  const auto sold = before_adoption().when(operator_caller, c);
  CHECK(sold.state().phase == phase::paused);
  CHECK(sold.effects<set_timer>().empty());
}

TEST_CASE("a later adoption adds a missing picture at its place, once", "[adoption]") {
  const auto all = old_listing_with({front_view, side_view, rear_view});
  auto one = adopted_by(old_listing_with({front_view, std::nullopt, rear_view}));
  CHECK(one.ask(operator_caller, read_done_pictures{})->bytes == packed(std::uint32_t{0b101}));
  CHECK_FALSE(one.ask(seller, read_done_pictures{}).ok());
  SECTION("also after an edit of something else") {
    one.after(seller, edit_of(R"({"title":"New"})"));
    const auto added = one.when(operator_caller, all);
    added.then(pictures_adopted{{front_view, side_view, rear_view}, 0b111});
    REQUIRE(added.effects<send>().size() == 1);
    CHECK(added.effects<send>()[0].to == side_view);
    one.after(operator_caller, all).when(operator_caller, all).then();
  }
  SECTION("but not after the seller has changed the pictures") {
    edit change{};
    change.body.set(&details::images, std::vector{rear_view});
    one.after(seller, change).when(operator_caller, all).then();
  }
  SECTION("and a file that it has already is not doubled") {
    one.when(operator_caller, old_listing_with({std::nullopt, front_view}))
        .then(pictures_adopted{{front_view, rear_view}, 0b111});
  }
}

TEST_CASE("only a publication in this market is news for saved searches", "[adoption]") {
  CHECK(search::make_document(adopted_by(old_listing()).state()).is_adopted);
  const auto later = adopted_by(old_listing("bikes", phase::draft)).after(seller, publish{});
  CHECK_FALSE(search::make_document(later.state()).is_adopted);
}

}  // namespace resalehub::listing
