#include "gateway/messages/message_renderer.hpp"

#include <catch2/catch.hpp>

#include "tests/gateway/api/shared/message_samples.hpp"

namespace resalehub::message_samples {
namespace {

using Catch::Contains;

struct sending_market : sample_market {
  rendered_message send(const messaging::outgoing_message& message,
                        const std::vector<notice_facts>& facts = {}) const {
    return message_renderer{files, "https://shop.example"}.render(message, {document, revision}, {},
                                                                  facts);
  }
  rendered_message mail(const messaging::notice& notice) const {
    return send({.channel = messaging::channel::email, .notices = {notice}});
  }
};

}  // namespace

TEST_CASE_METHOD(sending_market, "a mail has the market's name, logo and colour",
                 "[notifications]") {
  CHECK_THAT(mail(sold).html.value(), !Contains("<img"));
  document.name = "Vélo Vert";
  document.colour = "#7a1fa2";
  document.logo = std::string(32, 'a');
  const auto sent = mail(sold);
  CHECK(sent.sender_name == "Vélo Vert");
  CHECK_THAT(sent.html.value(),
             Contains(">Vélo Vert<") && !Contains("Resale Hub") &&
                 Contains("a { color: " + market::derive_palette("#7a1fa2").light.action) &&
                 Contains("src=\"https://shop.example/v1/market/pictures/" + document.logo->value));
  document.logo_has_name = true;
  CHECK_THAT(mail(sold).html.value(),
             Contains(R"(alt="Vélo Vert")") && Contains(R"(<b style="display: none;)"));
}

TEST_CASE_METHOD(sending_market, "the operator's English name for the market comes first",
                 "[notifications]") {
  CHECK_FALSE(files.shop_name());
  add_file("de", R"({"words": {"shop": "Toms Laden"}})");
  CHECK(files.shop_name() == "Toms Laden");
  add_file("en", R"({"words": {"shop": "Tom's Shop"}})");
  CHECK(files.shop_name() == "Tom's Shop");
}

TEST_CASE_METHOD(sending_market, "the values of a digest cannot inject anything",
                 "[notifications]") {
  const messaging::notice hostile{.name = "order.placed",
                                  .values = R"({"title": "<b>'{footer}' #"})"};
  const auto digest =
      send({.channel = messaging::channel::email, .notices = {hostile, untracked}, .unlisted = 3});
  CHECK(digest.subject == "You have 5 new notifications");
  CHECK_THAT(digest.html.value(),
             Contains("Sold: &lt;b&gt;'{footer}' #") && Contains("and 3 more"));
  CHECK(digest.headers.empty());
}

TEST_CASE_METHOD(sending_market, "the owner's name and texts stay text", "[notifications]") {
  document.name = "<script>\"{content}";
  for (const auto* key : {"order.placed.subject", "order.placed.text", "open", "settings",
                          "unsubscribe.label", "unsubscribe.question", "topic.all"})
    document.languages[0].texts[std::string{"mail."} + key] = "<script>\nBcc: {market}";
  auto linked = sold;
  linked.link = "/orders";
  const auto sent = send(
      {.channel = messaging::channel::email, .notices = {linked}, .mailing = messaging::mailing{}});
  CHECK(sent.subject == "<script> Bcc: <script>\"{content}");
  const auto page = message_renderer{files, ""}.unsubscribe_page({document, 1}, "en", {}, false);
  for (const auto& html : {sent.html.value(), page})
    CHECK_THAT(html, !Contains("<script") &&
                         Contains("<p>&lt;script&gt;<br>\nBcc: &lt;script&gt;&quot;{content}"));
}

TEST_CASE_METHOD(sending_market, "each channel says who bought what, and all of it stays text",
                 "[notifications]") {
  const notice_facts facts{.name = "<b>Bea",
                           .items = {{"Tent", 2}, {"<Lamp>", 1}},
                           .picture = picture_id{1, ulid{1}},
                           .town = "Lyon",
                           .country = "FR"};
  const auto picture = "https://shop.example/v1/media/" + to_text(*facts.picture) + "?width=480";
  const auto by = [&](messaging::channel way, const std::string& locale = "en") {
    return send({.channel = way, .locale = locale, .notices = {sold}}, {facts});
  };
  const auto pushed = by(messaging::channel::push);
  CHECK(pushed.subject == "Sold: Tent + 1 more");
  CHECK_THAT(pushed.text, Catch::StartsWith("<b>Bea paid €1,250.05. Items: 2 × Tent, <Lamp>.") &&
                              Contains("goes to Lyon, France."));
  CHECK(pushed.image_url == picture);
  CHECK_THAT(by(messaging::channel::push, "de").text, Contains("nach Lyon, Frankreich."));
  CHECK_THAT(by(messaging::channel::sms).text, Catch::EndsWith("Sold: Tent + 1 more (<b>Bea)"));
  CHECK_THAT(by(messaging::channel::email).html.value(),
             Contains("<img src=\"" + picture) && !Contains("<b>Bea") && !Contains("<Lamp>"));

  document.languages[0].texts["mail.order.placed.text"] = "Well done.";
  CHECK_THAT(by(messaging::channel::push).text, Catch::StartsWith("Well done. Please ship"));
  document.languages[0].texts["mail.order.placed.full_text"] = "Thank {name}.";
  CHECK_THAT(by(messaging::channel::push).text, Catch::StartsWith("Thank <b>Bea. Items"));
}

TEST_CASE_METHOD(sending_market, "each channel tells a member from staff", "[notifications]") {
  const messaging::notice unread{.name = "room.unread", .values = "{}"};
  document.name = "Shop";
  document.languages[0].texts["mail.origin.member"] = "Trust this.";
  const std::string origin = "From a member, not from Shop.";
  for (const auto& body : {mail(unread).text, mail(unread).html.value()})
    CHECK_THAT(body, Contains(origin + " We never ask") && !Contains("Shop team"));
  CHECK(send({.channel = messaging::channel::push, .notices = {unread}}).text.starts_with(origin));
  CHECK(send({.channel = messaging::channel::sms, .notices = {unread}}).text ==
        "A member via Shop: You have a new message");
  CHECK_THAT(mail({.name = "room.fraud_warning", .values = "{}"}).html.value(),
             Contains("From the Shop team") && !Contains(origin));
}

TEST_CASE_METHOD(sending_market, "an SMS has plain spaces in its sums", "[notifications]") {
  document.name = "Vélo";
  const messaging::notice paid{.name = "payout.paid",
                               .values = R"({"amount": {"amount": 125000, "currency": "EUR"}})"};
  CHECK(send({.channel = messaging::channel::sms, .locale = "fr", .notices = {paid}}).text ==
        "Vélo: Versement de 1 250,00 € effectué");
}

TEST_CASE_METHOD(sending_market, "an SMS fits into one part if its alphabet allows that",
                 "[notifications]") {
  document.name = "Shop";
  document.languages[0].texts["mail.order.placed.subject"] = "Sold – “{title}”";
  const auto sms = [&](const std::string& title) {
    const messaging::notice sale{.name = "order.placed",
                                 .values = R"({"title": ")" + title + "\"}",
                                 .link = "/orders"};
    return send({.channel = messaging::channel::sms, .notices = {sale}}).text;
  };
  CHECK(sms("Möwe’s crêpe") == "Shop: Sold - \"Möwe's crepe\" https://shop.example/orders");
  CHECK(sms("Самокат") == "Shop: Sold – “Самокат” https://shop.example/orders");
  const auto shortened = sms(std::string(140, 'x'));
  CHECK(shortened.size() == 160);
  CHECK(shortened.ends_with("x...\" https://shop.example/orders"));
}

}  // namespace resalehub::message_samples
