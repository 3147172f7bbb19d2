#include <catch2/catch.hpp>

#include "actors/market/presets.hpp"
#include "gateway/pages/web_files.hpp"
#include "gateway/routing/compression.hpp"
#include "tests/support/gateway_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

const request_parts as_browser{
    .fields = {{"accept", "text/html,*/*;q=0.8"}, {"host", "shop.test"}}};

/// Returns the path of the style sheet that index.html loads.
std::string style_sheet_path() {
  const std::string index{find_web_file("/index.html")->content};
  const auto begin = index.find("/assets/style-");
  return index.substr(begin, index.find('"', begin) - begin);
}

}  // namespace

TEST_CASE("a browser gets the shop at every address of a page, with a security policy") {
  gateway_fixture api;
  for (const auto* path : {"/", "/cart", "/cart/", "/messages/room_1", "/wishlist/searches",
                           "/owner", "/owner/fees", "/setup", "/staff/people/usr_1"}) {
    CAPTURE(path);
    const auto page = api.call("GET", path, as_browser);
    CHECK(page.status == 200);
    CHECK(contains(page.text, "<!doctype html>"));
    CHECK(contains(page.fields.at("Content-Security-Policy"), "frame-ancestors 'none'"));
    CHECK(contains(page.fields.at("Content-Security-Policy"), "connect-src 'self';"));
    CHECK(page.fields.at("Cache-Control") == "no-cache");
  }
  CHECK(api.call("GET", "/v1/nothing", as_browser).code() == "not_found");
  CHECK(api.call("GET", "/cart").code() == "not_found");  // a program that mistypes an address
  CHECK(api.call("POST", "/cart", as_browser).code() == "not_found");
}

TEST_CASE("files with a hash in their name are cached for a year, and compressed if possible") {
  gateway_fixture api;
  const auto plain = api.call("GET", style_sheet_path());
  REQUIRE(plain.status == 200);
  CHECK(plain.fields.at("Cache-Control") == "public, max-age=31536000, immutable");
  CHECK(plain.fields.count("Content-Encoding") == 0);
  const auto gzipped = api.call("GET", style_sheet_path(), {.fields = {{"accept-encoding", "*"}}});
  CHECK(gzipped.fields.at("Content-Encoding") == "gzip");
  CHECK(gzipped.text.size() < plain.text.size());
  const auto brotli =
      api.call("GET", style_sheet_path(), {.fields = {{"accept-encoding", "gzip, br"}}});
  CHECK(brotli.fields.at("Content-Encoding") == "br");
  CHECK(brotli.text.size() < gzipped.text.size());
  const auto known =
      api.call("GET", style_sheet_path(), {.fields = {{"if-none-match", plain.fields.at("ETag")}}});
  CHECK(known.status == 304);
  CHECK(known.text.empty());
}

TEST_CASE("an unknown address answers 404") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  for (const std::string& path : std::vector<std::string>{
           "/nonsense", "/cart/1", "/owner/nope", "/people/nope", "/people/" + anna.id + "/more",
           "/people/usr_00000000000000000000000000000", "/listings/x", "/listings",
           "/listings/lst_00000000000000000000000000000/lamp", "/categories/nope", "/pages/nope",
           "/legal/nope", "/legal/terms", "/legal/terms?revision=x", "/?cursor=forged"}) {
    CAPTURE(path);
    const auto page = api.call("GET", path, as_browser);
    CHECK(page.status == 404);
    CHECK(contains(page.text, "<h1>There is nothing here</h1>"));
    CHECK(contains(page.text, R"(<meta name="robots" content="noindex">)"));
  }
  for (const auto* path : {"/server_manifest.json", "/sitemaps/listings-5-5.xml",
                           "/sitemaps/listings--1-5.xml", "/sitemaps/listings-.xml"})
    CHECK(api.call("GET", path).status == 404);
}

TEST_CASE("the page of a listing describes it for messengers and search engines") {
  gateway_fixture api;
  const auto listing = api.sell(api.sign_up("anna"), 4500, 1,
                                {{"title", "Lämp \"Mond\" <1>"}, {"description", "a &\n\nb"}});
  const std::string path = "/listings/" + std::string{listing["id"]};
  const auto url = "http://shop.test" + path + "/lamp-mond-1";
  for (const auto& address : {path, path + "/an-earlier-title", path + "?utm_source=x"}) {
    const auto page = api.call("GET", address, as_browser);
    CHECK(page.status == 200);
    CHECK(contains(page.text, "<title>Lämp &quot;Mond&quot; &lt;1&gt; · Resale Hub</title>"));
    CHECK(contains(page.text, R"("og:title" content="Lämp &quot;Mond&quot; &lt;1&gt; · €45.00")"));
    CHECK(contains(page.text, R"(<meta name="description" content="a &amp; b">)"));
    CHECK(contains(page.text, R"(<link rel="canonical" href=")" + url + "\">"));
    CHECK(contains(page.text, R"(hreflang="de" href=")" + url + "?lang=de\">"));
  }
}

TEST_CASE("the language in the address wins, and the links of the page keep it") {
  gateway_fixture api;
  api.sell(api.sign_up("anna"), 4550, 1, {{"category", "bikes.city"}});
  auto french = as_browser;
  french.fields["cookie"] = "language=fr";
  const auto page = api.call("GET", "/?category=bikes&lang=de", french).text;
  CHECK(contains(page, R"(<html lang="de" dir="ltr")"));
  CHECK(contains(page, "<h1>Fahrräder</h1>"));
  CHECK(contains(page, "45,50\u00a0€"));
  CHECK(contains(page, R"("canonical" href="http://shop.test/categories/bikes?lang=de")"));
  CHECK(contains(page, R"(href="/categories/bikes.city?lang=de")"));
  CHECK(contains(api.call("GET", "/", french).text, R"(<html lang="fr")"));
}

TEST_CASE("a page follows the settings, and a broken text of the owner gives way") {
  gateway_fixture api;
  CHECK(contains(api.call("GET", "/", as_browser).text, "<span>Sell</span>"));
  auto document = market::default_settings();
  document.name = "<Bazar>";
  document.languages.front().texts = {{"nav.sell", "Sell on {market}"},
                                      {"nav.signIn", "Hello {name}"},
                                      {"nav.skip", "Skip {"}};
  api.settings.install(document, 1);
  const auto page = api.call("GET", "/", as_browser).text;
  CHECK(contains(page, "<span>Sell on &lt;Bazar&gt;</span>"));
  CHECK(contains(page, "<span>Sign in</span>"));
  CHECK(contains(page, ">Skip to content</a>"));
  CHECK(!contains(page, "<Bazar>"));
}

TEST_CASE("a page has nothing of the person who asks for it") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  const std::string path = "/listings/" + std::string{api.sell(anna, 4500, 1)["id"]};
  auto as_anna = as_browser;
  as_anna.token = anna.token;
  as_anna.fields["cookie"] = "csrf_token=1; access_token=" + anna.token;
  auto as_anybody = as_browser;
  as_anybody.fields["cookie"] = "csrf_token=2";
  for (const auto& address : {path, "/people/" + anna.id, std::string{"/account"}})
    CHECK(api.call("GET", address, as_anna).text == api.call("GET", address, as_anybody).text);

  REQUIRE(api.call("DELETE", "/v1" + path, {.token = anna.token}).status == 200);
  REQUIRE(api.call("GET", "/v1" + path, {.token = anna.token}).status == 200);
  const auto removed = api.call("GET", path, as_anna);
  CHECK(removed.status == 404);
  CHECK(!contains(removed.text, "<main"));
}

TEST_CASE("the link to the next page of a list does not expire") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  for (int i = 0; i < 25; ++i) api.sell(anna, 4500, 1, {{"title", "Lamp " + std::to_string(i)}});
  const auto next_link = [&] {
    const auto page = api.call("GET", "/", as_browser).text;
    const auto begin = page.find("/?cursor=");
    REQUIRE(begin != std::string::npos);
    return page.substr(begin, page.find('"', begin) - begin);
  };
  const auto link = next_link();
  api.clock.at = api.clock.at + std::chrono::days{400};
  CHECK(next_link() == link);
  const auto second = api.call("GET", link, as_browser);
  CHECK(second.status == 200);
  CHECK(contains(second.text, R"(<li class="card">)"));
  CHECK(!contains(second.text, R"(rel="next")"));
}

TEST_CASE("a small sitemap is always current, and a large one is kept for a while") {
  gateway_fixture api;
  const std::string path = "/sitemaps/listings-0-281474976710656.xml";
  const auto anna = api.sign_up("anna");
  api.sell(anna, 4500, 1);  // an empty market has no such sitemap
  const auto is_listed_at_once = [&] {
    REQUIRE(api.call("GET", path, as_browser).status == 200);
    const std::string id = api.sell(anna, 4500, 1)["id"];
    return contains(api.call("GET", path + "?" + id, as_browser).text, id);
  };
  CHECK(is_listed_at_once());
  for (int i = 2; i < 100; ++i) api.sell(anna, 4500, 1, {{"title", "Lamp " + std::to_string(i)}});
  CHECK(!is_listed_at_once());

  auto again = as_browser;
  again.fields["if-none-match"] = api.call("GET", path, as_browser).fields.at("ETag");
  CHECK(api.call("GET", path, again).status == 304);
  api.clock.at = api.clock.at + std::chrono::seconds{6};
  CHECK(api.call("GET", path, again).status == 200);
  const auto other = api.call("GET", path, {.fields = {{"host", "other.test"}}}).text;
  CHECK(contains(other, "http://other.test/listings/"));
  CHECK(!contains(api.call("GET", path, as_browser).text, "other.test"));
}

TEST_CASE("a client gets the feed only so often, and only the listed sitemaps exist") {
  gateway_fixture api;
  api.sell(api.sign_up("anna"), 4500, 1);
  const auto count_feeds = [&] {
    int count = 0;
    while (count < 70 && api.call("GET", "/feeds/google.xml").status == 200) ++count;
    return count;
  };
  CHECK(count_feeds() == 60);
  CHECK(api.call("GET", "/feeds/google.xml").code() == "rate_limited");
  CHECK(api.call("GET", "/feeds/google.xml", {.address = "192.0.2.2"}).status == 200);
  CHECK(api.call("GET", "/sitemaps/listings-1-2.xml").status == 404);
  CHECK(api.call("GET", "/sitemaps/listings-0-281474976710656.xml").status == 200);
}

TEST_CASE("long responses are compressed for clients that accept gzip") {
  gateway_fixture api;
  const auto plain = api.call("GET", "/v1/openapi.json");
  for (const auto* accepted : {"gzip", "br;q=1, gzip;q=0.5", "*"}) {
    const auto got =
        api.call("GET", "/v1/openapi.json", {.fields = {{"accept-encoding", accepted}}});
    CHECK(got.fields.at("Content-Encoding") == "gzip");
    CHECK(got.text.size() * 4 < plain.text.size());
  }
  for (const auto* accepted : {"", "br", "gzip;q=0", "gzip;q=0, *"}) {
    const auto got =
        api.call("GET", "/v1/openapi.json", {.fields = {{"accept-encoding", accepted}}});
    CHECK(got.text == plain.text);
  }
}

TEST_CASE("a slash too many is explained") {
  gateway_fixture api;
  const auto refused = api.call("GET", "/v1/listings/");
  CHECK(refused.code() == "not_found");
  CHECK(refused.body["detail"] == "Leave out the slash at the end of the address.");
}

TEST_CASE("a problem never repeats half a character") {
  gateway_fixture api;
  const auto anna = api.sign_up("anna");
  for (int shift = 0; shift < 4; ++shift) {
    std::string name(static_cast<std::size_t>(shift), 'x');
    for (int i = 0; i < 100; ++i) name += "\xF0\x9F\x9A\xB2";
    request_parts with{.token = anna.token};
    with.raw_body = "{\"" + name + "\":1}";
    // The fixture parses the response, which fails for invalid UTF-8.
    CHECK(api.call("POST", "/v1/me/seller", with).code() == "unknown_field");
    CHECK(api.call("GET", "/v1/listings?" + name + "=1").code() == "unknown_parameter");
  }
  CHECK(api.call("GET", "/v1/listings?%FF=1").code() == "malformed_request");
}

TEST_CASE("a file whose encoding is chosen is not compressed per request") {
  http_request request;
  request.fields.emplace_back("accept-encoding", "gzip");
  http_response response;
  response.body.assign(4096, 'x');
  response.fields.emplace_back("Vary", "Accept-Encoding");
  compress_response(request, response);
  CHECK(response.body.size() == 4096);
  CHECK(response.fields.size() == 1);
}

TEST_CASE("the 404 for an unknown path is not cached") {
  gateway_fixture api;
  for (const auto* path : {"/v1/nothing", "/assets/nothing.js"})
    CHECK(api.call("GET", path).fields.at("Cache-Control") == "no-store");
}
