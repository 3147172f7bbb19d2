#include <catch2/catch.hpp>

#include "gateway/pages/addresses.hpp"
#include "gateway/pages/html.hpp"
#include "gateway/pages/sitemap.hpp"

using namespace resalehub;

TEST_CASE("a template escapes texts, and inserts only markup as it is") {
  const std::string text = R"(<b a="1">&{})";
  CHECK(
      make_html(R"(<p title="{}">{} {} {}</p>)", text, text, 7, make_html("<br>")).release() ==
      R"(<p title="&lt;b a=&quot;1&quot;&gt;&amp;{}">&lt;b a=&quot;1&quot;&gt;&amp;{} 7 <br></p>)");
  CHECK(make_html("{}",
                  "a\xEF\xBF\xBF"
                  "b\uFF01")
            .release() == "a\uFFFDb\uFF01");
  CHECK(html::json(R"(["</script><!--"])").release() == R"(["\u003c/script>\u003c!--"])");
}

// web/tests/addresses.test.ts has the same titles.
TEST_CASE("the address of a listing has the words of its title") {
  const auto id = *id_from_text<listing_id>("lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3");
  const auto slug = [&](const std::string& title) {
    return listing_page_path(id, title).substr(("/listings/" + to_text(id)).size());
  };
  CHECK(slug(" Vélo de ville, 28\" (Köln)!") == "/velo-de-ville-28-koln");
  CHECK(slug("../a/?b#c") == "/a-b-c");
  CHECK(slug("が") == "/%E3%81%8C");
  CHECK(slug("🚲 !").empty());
  CHECK(slug(std::string(59, 'a') + " bb") == '/' + std::string(59, 'a'));
}

TEST_CASE("the periods of the sitemap are bounded, and keep their limits when a listing comes") {
  std::vector<instant> times;
  for (std::int64_t i = 0; i < 1000; ++i) times.push_back({1'800'000'000'000 + i * i});
  const auto periods = split_into_periods(times, 50);
  std::ptrdiff_t covered = 0;
  for (const auto& one : periods) {
    const auto count =
        std::ranges::count_if(times, [&](instant at) { return one.from <= at && at < one.until; });
    CHECK((count > 0 && count <= 50));
    covered += count;
  }
  CHECK(covered == 1000);

  times.push_back(times.back() + milliseconds{1});
  const auto later = split_into_periods(times, 50);
  for (std::size_t i = 0; i + 1 < periods.size(); ++i) CHECK(later.at(i).until == periods[i].until);
  CHECK(split_into_periods(std::vector<instant>(60, instant{5}), 50).size() == 1);
}
