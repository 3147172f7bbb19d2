// Places from the upload to suggestions and listings.

#include <catch2/catch.hpp>

#include "actors/market/gazetteer.hpp"
#include "gateway/routing/parameters.hpp"
#include "tests/support/gateway_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

/// Each line has country, postal code, place, state, county, latitude and longitude.
std::string geonames_file(const std::vector<std::array<std::string, 7>>& lines) {
  std::string file;
  for (const auto& [country, postal_code, place, state, county, north, east] : lines)
    file += country + '\t' + postal_code + '\t' + place + '\t' + state + "\t\t" + county +
            "\t\t\t\t" + north + '\t' + east + "\t4\n";
  return file;
}

struct market_with_places {
  market_with_places() {
    const auto file =
        geonames_file({{"DE", "50667", "Köln", "NRW", "Köln", "50.9387", "6.9547"},
                       {"DE", "50823", "Köln", "NRW", "Köln", "50.951", "6.926"},
                       {"DE", "51149", "Köln", "NRW", "", "50.9055", "7.0414"},
                       {"DE", "99625", "Kölleda", "Thüringen", "", "51.19", "11.24"},
                       {"DE", "18000", "Köln", "Küste", "", "54", "12"},
                       {"DE", "10001", "Berg", "Bayern", "Hof", "50.37", "11.78"},
                       {"DE", "10002", "Berg", "Bayern", "Starnberg", "47.97", "11.35"},
                       {"AT", "1100", "Wien, Favoriten", "Wien", "", "48.15", "16.39"},
                       {"GB", "M1", "Manchester", "England", "", "53.48", "-2.236"}});
    REQUIRE(api.admin("PUT", "/admin/places", {.raw_body = file}).status == 200);
  }

  std::vector<std::string> suggest(const std::string& typed, const std::string& more = {}) {
    const auto found = api.call("GET", "/v1/places?q=" + percent_encode(typed) + more);
    std::vector<std::string> places;
    for (const auto& one : found.body.at("data")) {
      const auto& postal_code = one["postal_code"];
      places.push_back((postal_code.is_null() ? "" : postal_code.get<std::string>() + ' ') +
                       one["name"].get<std::string>() + " (" + one["region"].get<std::string>() +
                       ')');
    }
    return places;
  }

  /// Returns the coordinates of a new listing.
  json locate(const json& location) {
    return api.sell(anna, 100, 1, {{"location", location}})["location"]["coordinates"];
  }
  static json point(int north, int east) {
    return {{"latitude_e6", north}, {"longitude_e6", east}};
  }

  using names = std::vector<std::string>;
  gateway_fixture api;
  gateway_fixture::account anna = api.sign_up("anna");
};

}  // namespace

TEST_CASE_METHOD(market_with_places, "towns and postal codes are suggested, larger towns first") {
  CHECK(suggest("KO") == names{"Köln (NRW)", "Kölleda (Thüringen)", "Köln (Küste)"});
  CHECK(suggest("koeln") == names{"Köln (NRW)", "Köln (Küste)"});
  CHECK(suggest("50") == names{"50667 Köln (NRW)", "50823 Köln (NRW)"});
  CHECK(suggest("50667 Kö") == names{"50667 Köln (NRW)"});
  CHECK(suggest("berg") == names{"Berg (Hof, Bayern)", "Berg (Starnberg, Bayern)"});
  CHECK(suggest("wien") == names{"Wien (Wien)", "Wien, Favoriten (Wien)"});
  CHECK(suggest("m1 1ae") == names{"M1 Manchester (England)"});
  CHECK(suggest("1", "&country=AT") == names{"1100 Wien, Favoriten (Wien)"});
  CHECK(suggest("Kölnx").empty());
  CHECK(suggest("?").empty());
}

TEST_CASE_METHOD(market_with_places, "a listing gets the coordinates of a place that is certain") {
  CHECK(locate({{"place", "köln"}}) == point(50'940'000, 6'950'000));
  CHECK(locate({{"place", "50823"}}) == point(50'950'000, 6'930'000));
  CHECK(locate({{"place", "M1 1AE"}}) == point(53'480'000, -2'240'000));
  CHECK(locate({{"place", "Köln"}, {"coordinates", point(10'001, 19'999)}}) ==
        point(10'000, 20'000));
  for (const auto* uncertain : {"Berg", "Köl", "5066", "At home"})
    CHECK(locate({{"place", uncertain}}).is_null());
  CHECK(locate({{"place", "Köln"}, {"country", "AT"}}).is_null());

  const std::string id = api.sell(anna, 100, 1)["id"];
  const json moved{{"location", {{"place", "Wien"}}}};
  CHECK(api.call("PATCH", "/v1/listings/" + id, {.token = anna.token, .body = moved})
            .body["location"]["coordinates"] == point(48'150'000, 16'390'000));

  api.market.unavailable = {gazetteer::gazetteer_id::kind};
  CHECK(locate({{"place", "Köln"}}).is_null());
}

TEST_CASE_METHOD(market_with_places,
                 "a file replaces only its countries, and a wrong one nothing") {
  const auto token = api.sign_up_staff("olivia", "administrator").token;
  const std::string uploads = "/v1/admin/places/uploads";
  const auto path =
      uploads + '/' + api.call("POST", uploads, {.token = token}).body["token"].get<std::string>();
  const auto bonn = geonames_file({{"DE", "53111", "Bonn", "NRW", "", "50.74", "7.1"}});

  const auto refused = api.call("PUT", path, {.token = token, .raw_body = bonn + "DE;1;Ulm"});
  CHECK(refused.body["meta"] == json{{"reason", "columns"}, {"line", 2}});
  CHECK(api.call("PUT", path, {.token = anna.token, .raw_body = bonn}).status == 403);
  CHECK(suggest("bonn").empty());

  CHECK(api.call("PUT", path, {.token = token, .raw_body = bonn}).status == 200);
  CHECK(suggest("bonn") == names{"Bonn (NRW)"});
  CHECK(suggest("köln").empty());
  CHECK(api.call("DELETE", "/v1/admin/places/countries/GB", {.token = token}).status == 204);
  const auto countries = api.call("GET", "/v1/places/countries").body["data"];
  REQUIRE(countries.size() == 2);
  CHECK(countries[0]["country"] == "AT");
  CHECK(countries[1]["towns"] == 1);
}
