#pragma once
/// The part of the settings that the shop needs for any page. It lacks the long texts, and has the
/// colours that follow from the main one. Pure functions, any thread.

#include "actors/market/active_settings.hpp"
#include "actors/market/settings_check.hpp"
#include "gateway/api/market/markdown.hpp"
#include "gateway/api/market/public_modules.hpp"

namespace resalehub::market {

struct page_title {
  identifier id;          //!< Names the page in its address.
  translated_line title;  //!< The title, by language.
};
struct offered_language {
  std::string code;  //!< A language tag, such as `de`.
  std::string name;  //!< The name to show in a menu of languages.
  bool has_texts;    //!< The owner has changed or added texts.
};
RESALEHUB_DESCRIBE(page_title, id, title)
RESALEHUB_DESCRIBE(offered_language, code, name, has_texts)

//! The public settings from which a shop or an app is drawn.
struct storefront {
  std::uint64_t revision;  //!< Grows with each change of the settings.
  std::string name;        //!< The name of the market.
  translated_line slogan;  //!< One line about the market, by language.
  std::string colour;      //!< The owner's main colour, as `#rrggbb`.
  //! Readable colours for light and dark pages, derived from the owner's.
  market::palette palette;
  std::optional<picture_hash> logo;       //!< The hash of the logo.
  std::optional<picture_hash> dark_logo;  //!< Replaces `logo` on dark pages.
  bool logo_has_name;                     //!< Do not write the name beside the logo.
  //! The hash of the picture for tabs and home screens.
  std::optional<picture_hash> icon;
  std::vector<page_section> front_page;  //!< The sections of the front page, in order.
  //! The text of each section of `front_page`, as elements by language.
  std::vector<markdown::elements_by_language> formatted_sections;
  std::vector<page_title> pages;          //!< The pages that the owner has written.
  std::vector<footer_link> footer_links;  //!< The links at the foot of each page.
  //! The languages of the market. The first is its default.
  std::vector<offered_language> languages;
  std::string time_zone;  //!< The market's zone, such as `Europe/Berlin`.
  //! The countries in which the market trades.
  decltype(market_settings::countries) countries;
  resalehub::currency currency;                 //!< The main currency.
  std::vector<resalehub::currency> currencies;  //!< All currencies that a price can have.
  std::vector<category> categories;             //!< The categories, with their fields.
  std::int64_t classified_days;                 //!< A classified ad expires after this many days.
  std::vector<fee_rule> fees;                   //!< The rules from which the market's fees follow.
  //! Items can be bought here in at least one category.
  bool has_checkout;
  //! The sizes and prices of parcels. Null until all nodes support them.
  std::optional<delivery_table> delivery;
  //! The legal duties that the market has turned on.
  legal_duties duties;
  safeguard_settings safeguards;            //!< The values in force, in the main currency.
  std::optional<announced_fees> next_fees;  //!< Set if the owner has announced other fees.
  public_modules modules;
};
RESALEHUB_DESCRIBE(storefront, revision, name, slogan, colour, palette, logo, dark_logo,
                   logo_has_name, icon, front_page, formatted_sections, pages, footer_links,
                   languages, time_zone, countries, currency, currencies, categories,
                   classified_days, fees, has_checkout, delivery, duties, safeguards, next_fees,
                   modules)

struct own_texts {
  std::string language;  //!< The tag of the language.
  //! The owner's wording, by the key of the text that it replaces.
  decltype(market_language::texts) texts;
};
RESALEHUB_DESCRIBE(own_texts, language, texts)

storefront storefront_of(const active_settings& settings);

/// Returns true if only members may look at the market, and the owner has not made the page with
/// this id public. A page that does not exist counts as private, so that visitors cannot guess ids.
bool is_private_page(const active_settings& settings, std::string_view id);
bool leads_to_private_page(const active_settings& settings, const footer_link& link);
/// Returns the storefront for people who may not look: without the front page and private pages.
storefront visitor_storefront_of(const active_settings& settings);

/// Returns the path at which the public listener serves a picture of the settings.
inline std::string picture_path(const picture_hash& hash) {
  return std::string{pictures_path} + hash.value;
}

}  // namespace resalehub::market
