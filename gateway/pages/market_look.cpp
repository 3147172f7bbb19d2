#include "gateway/pages/market_look.hpp"

#include "base/encoding/json.hpp"
#include "base/text.hpp"
#include "gateway/api/market/storefront.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/session_cookies.hpp"
#include "gateway/pages/addresses.hpp"
#include "gateway/pages/page_texts.hpp"

namespace resalehub {
namespace {

struct manifest_icon {
  std::string src;
  std::string sizes = "any";
  std::string purpose = "any";
};
struct web_app_manifest {
  std::string id = "/";
  std::string name;
  std::string short_name;
  std::string description;
  std::string lang;
  std::string start_url = "/";
  std::string scope = "/";
  std::string display = "standalone";
  std::string theme_color;
  std::string background_color = "#ffffff";
  std::vector<manifest_icon> icons;
};
RESALEHUB_DESCRIBE(manifest_icon, src, sizes, purpose)
RESALEHUB_DESCRIBE(web_app_manifest, id, name, short_name, description, lang, start_url, scope,
                   display, theme_color, background_color, icons)

/// Removes the first item of a header's list, and returns it.
std::string_view take_header_item(std::string_view& list, char separator) {
  const auto item = list.substr(0, list.find(separator));
  list.remove_prefix(std::min(item.size() + 1, list.size()));
  return trimmed(item);
}

std::string icon_path_of(const market::active_settings& settings) {
  const auto& icon = settings.document().icon;
  if (icon) return market::picture_path(*icon);
  return std::string{default_icon_path} + "?revision=" + std::to_string(settings.revision());
}

/// web/src/styles/tokens.css chooses between the two schemes, in a way that the build has lowered.
std::string palette_css(const market::active_settings& settings) {
  const auto& palette = settings.palette();
  std::string css = ":root{";
  members_of<market::colour_scheme>.for_each([&](auto member) {
    std::string name{member.name};
    std::ranges::replace(name, '_', '-');
    css += "--light-" + name + ':' + member.of(&palette.light) + ';';
    css += "--dark-" + name + ':' + member.of(&palette.dark) + ';';
  });
  return css + '}';
}

}  // namespace

const market::market_language& choose_page_language(const market::active_settings& settings,
                                                    const http_request& request) {
  if (const auto named = find_query_value(request.query, language_parameter))
    if (const auto* found = settings.find_language(*named)) return *found;
  if (const auto chosen = cookie_of(request, "language"))
    if (const auto* found = settings.find_language(*chosen)) return *found;
  // Browsers send the languages in the order of their weights.
  for (auto accepted = request.field("accept-language").value_or(""); !accepted.empty();) {
    auto range = take_header_item(accepted, ',');
    if (const auto* found = settings.find_language(take_header_item(range, ';'))) return *found;
  }
  return settings.document().languages.front();
}

std::string choose_date_locale(const std::string& language, const http_request& request) {
  for (auto accepted = request.field("accept-language").value_or(""); !accepted.empty();) {
    auto range = take_header_item(accepted, ',');
    auto region = take_header_item(range, ';');
    if (take_header_item(region, '-') != language) continue;
    auto locale = language + '-' + std::string{region};
    if (is_known_date_locale(locale)) return locale;
  }
  return language;
}

std::string palette_style_source(const market::active_settings& settings) {
  return "'sha256-" + to_padded_base64(sha256_digest(palette_css(settings))) + '\'';
}

html look_elements(const market::active_settings& settings) {
  const auto icon = icon_path_of(settings);
  auto out = make_html(R"(<link rel="icon" href="{}">)", icon);
  if (settings.document().icon) out.add(R"(<link rel="apple-touch-icon" href="{}">)", icon);
  out.add(R"(<link rel="manifest" href="{}"><style id="palette">{}</style>)", manifest_path,
          html::trusted(palette_css(settings)));
  return out;
}

html settings_elements(const market::active_settings& settings,
                       const market::market_language& language) {
  return make_html(R"(<script type="application/json" id="market">{}</script>)"
                   R"(<script type="application/json" id="market-texts">{}</script>)",
                   html::json(to_json(market::visitor_storefront_of(settings))),
                   html::json(to_json(market::own_texts{language.code.value, language.texts})));
}

std::string manifest_json(const market::active_settings& settings,
                          const market::market_language& language) {
  const auto& document = settings.document();
  std::vector<manifest_icon> icons{{.src = icon_path_of(settings)}};
  // A phone cuts its own shape out of such an icon. It could cut off a part of the owner's.
  if (!document.icon)
    icons.push_back({.src = icon_path_of(settings) + '&' + std::string{maskable_parameter} + "=1",
                     .purpose = "maskable"});
  return to_json(web_app_manifest{
      .name = document.name.value,
      .short_name = document.name.value,
      .description = std::string{settings.translate(document.slogan, language.code.value)},
      .lang = language.code.value,
      .theme_color = settings.palette().light.action,
      .icons = std::move(icons)});
}

std::string default_icon_svg(const market::active_settings& settings, bool is_maskable) {
  const auto& name = settings.document().name.value;
  const auto is_continuation = [](char c) { return (c & 0xc0) == 0x80; };
  const std::string letter(name.begin(),
                           std::find_if_not(name.begin() + 1, name.end(), is_continuation));
  const auto& colours = settings.palette().light;
  const auto* corner = is_maskable ? "-8" : "0";
  return make_html(R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="{}">)"
                   R"(<rect x="{}" y="{}" width="100%" height="100%" rx="{}" fill="{}"/>)"
                   R"(<text x="32" y="46" font-family="sans-serif" font-size="40" )"
                   R"(font-weight="700" text-anchor="middle" fill="{}">{}</text></svg>)",
                   is_maskable ? "-8 -8 80 80" : "0 0 64 64", corner, corner,
                   is_maskable ? "0" : "14", colours.action, colours.on_action, letter)
      .release();
}

}  // namespace resalehub
