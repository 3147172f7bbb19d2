#include "gateway/api/market/storefront.hpp"

#include <algorithm>

namespace resalehub::market {

static void make_classified(std::vector<category>& siblings) {
  for (auto& one : siblings) {
    one.way_to_sell = way_to_sell::contact;
    make_classified(one.children);
  }
}

storefront storefront_of(const active_settings& settings) {
  const auto& document = settings.document();
  storefront out{.revision = settings.revision(),
                 .name = document.name.value,
                 .slogan = document.slogan,
                 .colour = document.colour.value,
                 .palette = settings.palette(),
                 .logo = document.logo,
                 .dark_logo = document.dark_logo,
                 .logo_has_name = document.logo && document.logo_has_name.value_or(false),
                 .icon = document.icon,
                 .front_page = document.front_page,
                 .formatted_sections = {},
                 .pages = {},
                 .footer_links = document.footer_links,
                 .languages = {},
                 .time_zone = document.time_zone.value,
                 .countries = document.countries,
                 .currency = document.currency,
                 .currencies = settings.currencies(),
                 .categories = document.categories,
                 .classified_days = document.classified_days.value,
                 .fees = document.fees,
                 .has_checkout = settings.has_checkout(),
                 .delivery = settings.delivery(),
                 .duties = settings.duties(),
                 .safeguards = settings.safeguards(),
                 .next_fees = document.next_fees,
                 .modules = public_modules_of(settings)};
  for (const auto& section : document.front_page)
    out.formatted_sections.push_back(
        markdown::parse_each(section.text, section.markdown.value_or(false)));
  for (const auto& page : document.pages) out.pages.push_back({page.id, page.title});
  for (const auto& language : document.languages)
    out.languages.push_back({.code = language.code.value,
                             .name = language.name.value,
                             .has_texts = !language.texts.empty()});
  if (!settings.has_payments()) make_classified(out.categories);
  return out;
}

bool is_private_page(const active_settings& settings, std::string_view id) {
  return settings.hides_listings() &&
         std::ranges::none_of(settings.document().pages, [&](const own_page& page) {
           return page.id.value == id && page.is_public.value_or(false);
         });
}

bool leads_to_private_page(const active_settings& settings, const footer_link& link) {
  constexpr std::string_view folder = "/pages/";
  std::string_view path = link.link.value;
  path = path.substr(0, path.find_first_of("?#"));
  return path.starts_with(folder) && is_private_page(settings, path.substr(folder.size()));
}

storefront visitor_storefront_of(const active_settings& settings) {
  auto out = storefront_of(settings);
  if (!settings.hides_listings()) return out;
  out.front_page.clear();
  out.formatted_sections.clear();
  std::erase_if(out.pages,
                [&](const page_title& page) { return is_private_page(settings, page.id.value); });
  std::erase_if(out.footer_links,
                [&](const footer_link& link) { return leads_to_private_page(settings, link); });
  return out;
}

}  // namespace resalehub::market
