#include "gateway/pages/page_frame.hpp"

#include <algorithm>

#include "gateway/api/catalog/sponsored_hits.hpp"
#include "gateway/api/market/storefront.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/market_look.hpp"
#include "gateway/pages/page_parts.hpp"
#include "gateway/pages/shop_build.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/server/client_address.hpp"
#include "gateway/server/copy_guard.hpp"

namespace resalehub {
namespace {

// -- head -----------------------------------------------------------------------------------------

void add_page_addresses(html& out, const page_visit& visit, const std::string& path) {
  if (path.empty()) return out.add(R"(<meta name="robots" content="noindex">)");
  const auto url = visit.canonical_url(path, visit.texts.language());
  out.add(R"(<link rel="canonical" href="{}"><meta property="og:url" content="{}">)", url, url);
  const auto& languages = visit.settings.document().languages;
  if (languages.size() < 2) return;
  for (const auto& language : languages)
    out.add(R"(<link rel="alternate" hreflang="{}" href="{}">)", language.code.value,
            visit.canonical_url(path, language.code.value));
  out.add(R"(<link rel="alternate" hreflang="x-default" href="{}{}">)", visit.site, path);
}

void add_page_head(html& out, const page_visit& visit, served_page& page) {
  const auto& market = visit.settings.document();
  const auto& name = market.name.value;
  if (page.title.empty()) out.add("<title>{}</title>", name);
  else out.add("<title>{} · {}</title>", page.title, name);
  if (page.description.empty()) page.description = visit.texts.translate(market.slogan);
  if (page.description.empty()) page.description = visit.texts.text("browse.heading");
  if (page.preview_title.empty()) page.preview_title = page.title.empty() ? name : page.title;
  out.add(R"(<meta name="description" content="{}"><meta property="og:type" content="{}">)"
          R"(<meta property="og:site_name" content="{}"><meta property="og:title" content="{}">)"
          R"(<meta property="og:description" content="{}">)",
          page.description, page.preview_type, name, page.preview_title, page.description);
  if (!page.preview_picture_path.empty())
    out.add(R"(<meta name="twitter:card" content="summary_large_image">)");
  else if (market.logo) page.preview_picture_path = market::picture_path(*market.logo);
  if (!page.preview_picture_path.empty())
    out.add(R"(<meta property="og:image" content="{}{}">)", visit.site, page.preview_picture_path);
  add_page_addresses(out, visit, page.path);
  out.add("{}{}", page.head, visit.edition->head);
}

// -- top bar --------------------------------------------------------------------------------------

/// Without a logo, the last of several words is set on a price sticker.
void add_brand(html& out, const page_visit& visit) {
  const auto& market = visit.settings.document();
  const std::string_view name = market.name.value;
  const auto space = name.rfind(' ');
  out.add(R"(<a class="logo" href="{}"><span class="brand">)", visit.link("/"));
  if (market.logo) out.add(R"(<img src="{}" alt="">)", market::picture_path(*market.logo));
  if (market.logo && market.dark_logo)
    out.add(R"(<img class="dark-logo" src="{}" alt="">)", market::picture_path(*market.dark_logo));
  if (market.logo && market.logo_has_name.value_or(false))
    out.add(R"(<span class="hidden">{}</span>)", name);
  else if (market.logo || space == std::string_view::npos) out.add("<span>{}</span>", name);
  else out.add("<span>{}<b>{}</b></span>", name.substr(0, space + 1), name.substr(space + 1));
  out.add("</span></a>");
}

void add_search_field(html& out, const page_visit& visit) {
  const auto& path = visit.request.path;
  const auto& label = visit.texts.text("browse.searchLabel");
  out.add(R"(<form role="search" class="search-field" action="{}" aria-label="{}">)"
          R"(<input id="search" name="q" aria-label="{}" placeholder="{}" value="{}" )"
          R"(autocomplete="off" enterkeyhint="search" maxlength="64">)",
          path.starts_with("/categories/") ? path : "/", visit.texts.text("browse.search"), label,
          label, find_query_value(visit.request.query, "q").value_or(""));
  if (visit.names_language)
    out.add(R"(<input type="hidden" name="{}" value="{}">)", language_parameter,
            visit.texts.language());
  out.add(R"(<button class="button round" aria-label="{}">{}</button></form>)",
          visit.texts.text("browse.searchMarket"), shop_icon("search"));
}

void add_main_navigation(html& out, const page_visit& visit) {
  const auto item = [&](std::string_view address, const std::string& icon, std::string_view key) {
    out.add(R"(<a href="{}">{}<span>{}</span></a>)", address, shop_icon(icon),
            visit.texts.text(key));
  };
  const bool has_checkout = visit.settings.has_checkout();
  out.add(R"(<div class="shopping-links">)");
  if (visit.has_session) item("/wishlist", "heart", "wishes.title");
  if (visit.has_session && has_checkout) item("/cart", "cart", "nav.cart");
  out.add(R"(</div><nav class="main-nav" aria-label="{}">)", visit.texts.text("nav.label"));
  item(visit.link("/"), "home", "nav.home");
  item("#search", "search", "nav.search");
  item("/sell", "sell", "nav.sell");
  if (visit.has_session) {
    item("/messages", "messages", "nav.messages");
    if (has_checkout) item("/orders", "orders", "nav.orders");
    item("/account", "account", "nav.account");
  } else {
    item(page_parts::sign_in_address(visit), "account", "nav.signIn");
  }
  out.add("</nav>");
}

void add_switches(html& out, const page_visit& visit) {
  auto& texts = visit.texts;
  out.add(R"(<div class="switches">)");
  if (visit.has_session)
    out.add(R"(<a class="button round bell" href="/notifications" aria-label="{}">{}</a>)",
            texts.text("notifications.title"), shop_icon("bell"));
  out.add(R"(<a class="button round" href="{}" aria-label="{}">{}</a>)",
          with_parameter("/support", "from", visit.request.path), texts.text("support.contact"),
          shop_icon("help"));
  if (visit.settings.document().languages.size() > 1) {
    auto code = texts.language().substr(0, texts.language().find('-'));
    for (auto& letter : code) letter = static_cast<char>(letter & ~0x20);  // upper case
    out.add("{}", page_parts::button("round", make_html(R"({} <span class="hidden">{}</span>)",
                                                        code, texts.text("nav.chooseLanguage"))));
  }
  out.add("{}</div>", page_parts::round_button(
                          "scheme", texts.text("nav.scheme." + std::string{visit.scheme})));
}

// -- footer ---------------------------------------------------------------------------------------

void add_footer(html& out, const page_visit& visit) {
  auto& texts = visit.texts;
  const auto& market = visit.settings.document();
  out.add(R"(<footer class="footer"><p><strong>{}</strong> {}</p><div>)", market.name.value,
          texts.translate(market.slogan));
  for (const auto& page : market.pages) {
    const auto path = "/pages/" + page.id.value;
    const auto leads_there = [&](const market::footer_link& one) { return one.link.value == path; };
    if (!market::is_private_page(visit.settings, page.id.value) &&
        std::ranges::none_of(market.footer_links, leads_there))
      out.add(R"(<a href="{}">{}</a>)", visit.link(path), texts.translate(page.title));
  }
  for (const auto& one : market.footer_links)
    if (!market::leads_to_private_page(visit.settings, one))
      out.add("{}", page_parts::owner_link(one.link.value, "", texts.translate(one.title)));
  const auto legal = visit.pages.legal.known.value_or(legal_pages::view{});
  for (const auto& one : legal.data)
    out.add(R"(<a href="{}">{}</a>)", visit.link("/legal/" + std::string{name_of(one.page)}),
            texts.text("legal.pages.", one.page));
  out.add(R"(<a href="{}">{}</a>)", visit.link("/ranking"), texts.text("browse.howRanked"));
  if (visit.settings.duties().notices.on)
    out.add(R"(<a href="{}" rel="nofollow">{}</a>)", visit.link("/report"),
            texts.text("legal.reportContent"));
  out.add("</div></footer>");
}

/// Returns the document up to the ending of the edition.
std::string document_start(const page_visit& visit, served_page& page) {
  const auto& frame = shop_document_frame();
  auto& texts = visit.texts;
  html out;
  out.reserve(16 << 10);
  out.add(R"(<!doctype html><html lang="{}" dir="{}" data-scheme="{}">{})", texts.language(),
          texts.is_right_to_left() ? "rtl" : "ltr", visit.scheme, frame.before_title);
  add_page_head(out, visit, page);
  out.add("{}", frame.before_root);
  // The notes stand outside the root, so they stay when the shop takes over. base.css and boot.ts
  // show the first one in a browser that is too old for the shop.
  out.add(R"(<aside class="page-note" id="old-browser" hidden>{}</aside>)",
          texts.text("states.oldBrowser"));
  if (serves_copy) out.add(R"(<aside class="page-note">{}</aside>)", texts.text("states.isCopy"));
  out.add(R"(<div id="root" data-served><a class="skip" href="#main">{}</a><header class="top">)",
          texts.text("nav.skip"));
  add_brand(out, visit);
  add_search_field(out, visit);
  add_main_navigation(out, visit);
  add_switches(out, visit);
  out.add("</header>{}", page.main);
  if (page.main.empty()) {
    out.add(R"(<noscript><p class="message">{}</p></noscript>)", texts.text("states.needsScripts"));
  } else {
    add_footer(out, visit);
    if (const auto& legal = visit.pages.legal.known) write_json_member(page.data, "legal", *legal);
  }
  out.add(R"(</div><script type="application/json" id="served-data">{}}</script>)",
          html::json(page.data));
  return std::move(out).release();
}

/// Cuts the tokens out of the document, because each belongs to one reader and counts once.
void add_pieces(written_page& out, const page_visit& visit, std::string_view document,
                const std::vector<std::string>& ad_tokens) {
  for (const auto& token : ad_tokens) {
    const auto at = document.find(token);
    const auto claims = read_own_ad_token(visit.loop.shared, token);
    if (at == std::string_view::npos || !claims) continue;  // the clock has jumped past its end
    out.pieces.push_back({.text = std::string{document.substr(0, at)}});
    out.ads.push_back(*claims);
    document.remove_prefix(at + token.size());
  }
  out.pieces.push_back({.text = std::string{document}});
}

/// Equal documents have equal tags on all nodes that run the same program.
std::string tag_of_document(const std::string& start, const page_piece& ending) {
  return '"' + std::to_string(std::hash<std::string>{}(start)) + '-' +
         std::to_string(ending.checksum) + '"';
}

}  // namespace

page_pointer frame_page(const page_visit& visit, int status, served_page page) {
  if (status == 200 && visit.is_written(page.data)) return visit.previous;
  auto out = std::make_shared<written_page>(written_page{
      .head = {.status = status, .content_type = "text/html; charset=utf-8", .route = "pages"},
      .data = page.data,
      .seller = page.seller});
  auto& fields = out->head.fields;
  fields = {{"Cache-Control", page.ad_tokens.empty() ? "no-cache" : "private, no-cache"},
            {"Content-Security-Policy", visit.edition->security_policy},
            {"Referrer-Policy", "strict-origin-when-cross-origin"},
            {"Vary", "Accept-Language, Cookie"},
            {"Vary", "Accept-Encoding"}};
  if (serves_copy) fields.emplace_back("X-Robots-Tag", "noindex");
  const auto document = document_start(visit, page);
  add_pieces(*out, visit, document, page.ad_tokens);
  out->right_until = visit.right_until;
  if (status == 200 && page.ad_tokens.empty()) {
    out->tag = tag_of_document(document, visit.edition->ending);
    fields.emplace_back("ETag", "W/" + out->tag);  // it holds with and without gzip
  }
  return out;
}

http_response response_with_page(const page_visit& visit, written_page& page) {
  auto out = page.head;
  if (page.pieces.empty()) return out;
  if (!page.tag.empty() && matches_if_none_match(visit.request, page.tag)) {
    out.status = 304;
    return out;
  }
  const bool is_gzipped = accepts_gzip(visit.request);
  if (is_gzipped) out.fields.emplace_back("Content-Encoding", "gzip");
  page_body body{is_gzipped};
  for (std::size_t i = 0; i < page.pieces.size(); ++i) {
    auto& piece = page.pieces[i];
    if (is_gzipped && piece.deflated.empty()) visit.pages.compressor.compress(piece);
    body.add(piece);
    if (i < page.ads.size())
      body.add_text(
          issue_ad_token_to(client_limit_key(visit.request), visit.loop.shared, page.ads[i]));
  }
  out.body = std::move(body).finish(visit.edition->ending);
  return out;
}

}  // namespace resalehub
