#pragma once
/// The settings of a market: the document that its owner edits in the browser, and that `resalehub
/// market export` prints (docs/rules/settings.md). settings_check.hpp checks what the types do
/// not. Values, any thread.

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "actors/entity/ids.hpp"
#include "actors/market/auctions/auction_settings.hpp"
#include "actors/market/business_terms.hpp"
#include "actors/market/duties.hpp"
#include "actors/market/extras_settings.hpp"
#include "actors/market/membership_settings.hpp"
#include "actors/market/safeguards.hpp"
#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/money.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub::market {

inline constexpr std::size_t document_bytes_max = 900'000;  ///< as JSON without white space
inline constexpr std::size_t languages_max = 20;
inline constexpr std::size_t categories_max = 2000;
inline constexpr std::size_t category_depth_max = 5;
inline constexpr std::size_t fields_max = 20;      ///< of one category, with the inherited ones
inline constexpr std::size_t field_ids_max = 200;  ///< different ids in the whole market
inline constexpr std::size_t options_max = 500;    ///< of one field
inline constexpr std::size_t fee_rules_max = 50;
inline constexpr std::size_t parcel_sizes_max = 12;
inline constexpr std::size_t delivery_zones_max = 20;
inline constexpr std::size_t sections_max = 12;
inline constexpr std::size_t section_items_max = 24;
inline constexpr std::size_t pages_max = 20;
inline constexpr std::size_t footer_links_max = 12;
inline constexpr std::size_t synonym_groups_max = 1000;  ///< of one language
inline constexpr std::size_t synonyms_max = 10;          ///< in one group
inline constexpr std::size_t synonym_words_max = 4;
inline constexpr std::int64_t field_number_max = 1'000'000'000;

/// Lower-case letters, digits and hyphens. The id of a category also has dots.
using identifier = text<1, 64, text_form::printable_ascii>;
/// The hash that `POST /v1/admin/market/pictures` has returned.
using picture_hash = text<32, 32, text_form::printable_ascii>;
/// Two capital letters of ISO 3166.
using country_code = text<2, 2, text_form::printable_ascii>;
/// A text by the code of its language. See `translate`.
using translated_line = std::map<std::string, text<1, 200>>;
using translated_paragraphs = std::map<std::string, text<1, 50'000, text_form::paragraph>>;
/// An `https://` or `mailto:` address, or a path of the shop such as `/pages/about`.
using link_target = text<1, 500, text_form::printable_ascii>;

// -- categories -----------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(field_kind, choice, choices, number, yes_no, text)

//! One value of a choice.
struct field_option {
  identifier id;          //!< The value that listings store.
  translated_line names;  //!< The label by language code.
  bool retired = false;   //!< If true, listings keep it, but no seller can choose it.
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(field_option, id, names, retired)

//! A property of the listings in a category, such as a size.
struct category_field {
  //! The key under which listings store the value. Fields with the same id have the same `kind` in
  //! all categories.
  identifier id;
  translated_line names;  //!< The label by language code.
  //! `choice` takes one of `options`, and `choices` several. Default: `text`.
  field_kind kind = field_kind::text;
  //! The values of a `choice` or `choices`; otherwise empty.
  std::vector<field_option> options = {};
  std::optional<text<1, 16>> unit = {};  //!< The unit of a `number`, such as `cm`, or null.
  //! The lowest value of a `number`. Null: no bound.
  std::optional<bounded_integer<-field_number_max, field_number_max>> min = {};
  //! The highest value of a `number`. Null: no bound.
  std::optional<bounded_integer<-field_number_max, field_number_max>> max = {};
  bool required = false;  //!< If true, new listings need a value, also drafts.
  bool filter = false;    //!< If true, searches can filter by it. Not for `text`.
  bool on_card = false;   //!< If true, lists of listings show its value.
  bool retired = false;   //!< If true, listings keep their value, but sellers cannot set one.
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(category_field, id, names, kind, options, unit, min, max, required, filter,
                   on_card, retired)

BOOST_DEFINE_ENUM_CLASS(way_to_sell, buy, contact)

//! A node in the market's tree of categories.
struct category {
  identifier id;  //!< Begins with the parent's id and a dot: `bikes.city` belongs to `bikes`.
  translated_line names;                     //!< The label by language code.
  std::vector<category> children = {};       //!< The subcategories. The tree has at most 5 levels.
  std::optional<picture_hash> picture = {};  //!< A hash for `/v1/market/pictures/{hash}`, or null.
  //! The category's own fields, which its children inherit.
  std::vector<category_field> fields = {};
  //! `contact` means classified ads, without cart, offers and checkout. Null: that of the parent,
  //! or `buy`.
  std::optional<market::way_to_sell> way_to_sell = {};
  //! If true, listings stay in it and its children, but no new one can enter.
  bool retired = false;
  /// It declares no format: the default settings have it, and must stay savable during an upgrade.
  //! The weight of a typical item with its packing, in grams. Null: that of the parent.
  std::optional<bounded_integer<1, 1'000'000>> weight_g = {};
  static constexpr std::string_view packed_only_if_set[] = {"weight_g"};
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(category, id, names, children, picture, fields, way_to_sell, retired, weight_g)

// -- fees -----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(fee_payer, seller, buyer)

//! A fee on sales. For each payer, the first rule that matches a listing applies.
struct fee_rule {
  fee_payer payer = fee_payer::seller;  //!< The side that pays the fee. Default: `seller`.
  //! Limits the rule to this category and its children. Null: all.
  std::optional<identifier> category = {};
  //! Limits the rule to this currency; null: all. Required with `fixed`, `floor` or `cap`.
  std::optional<resalehub::currency> currency = {};
  //! The share of the price, in hundredths of a percent: 800 is 8%.
  bounded_integer<0, 10'000> percent_bp = 0;
  bounded_integer<0, 1'000'000'000> fixed = 0;  //!< Added for each piece, in minor units.
  bounded_integer<0, 1'000'000'000> floor = 0;  //!< The lowest fee for a piece, in minor units.
  //! The highest fee for a piece, in minor units. Null: no limit.
  std::optional<bounded_integer<0, 1'000'000'000>> cap = {};
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(fee_rule, payer, category, currency, percent_bp, fixed, floor, cap)

/// At its start, the market saves a revision in which these rules replace the present ones.
//! A change of the fees that is announced for a later time.
struct announced_fees {
  instant starts_at;           //!< When the new rules take effect.
  std::vector<fee_rule> fees;  //!< The rules that then replace all present ones.
};
RESALEHUB_DESCRIBE(announced_fees, starts_at, fees)

// -- delivery -------------------------------------------------------------------------------------

//! A size that sellers can choose for shipping. Its weight and measures must be above 0.
struct parcel_size {
  identifier id;                  //!< Names the size in listings and in the prices of zones.
  translated_line names;          //!< The label by language code.
  translated_line examples = {};  //!< Items that fit in, by language code.
  bounded_integer<0, 1'000'000> weight_g = 0;  //!< The highest weight, in grams.
  bounded_integer<0, 1000> length_cm = 0;      //!< The greatest length, in centimetres.
  bounded_integer<0, 1000> width_cm = 0;       //!< The greatest width, in centimetres.
  bounded_integer<0, 1000> height_cm = 0;      //!< The greatest height, in centimetres.
  //! The size is proposed in these categories and their children.
  std::vector<identifier> categories = {};
  bool retired = false;  //!< If true, listings keep it, but no seller can choose it.
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(parcel_size, id, names, examples, weight_g, length_cm, width_cm, height_cm,
                   categories, retired)

struct parcel_price {
  identifier size;         //!< The `id` of one of the table's `sizes`.
  resalehub::price price;  //!< The postage for one parcel of this size.
};
RESALEHUB_DESCRIBE(parcel_price, size, price)

//! Destinations that share their postage prices.
struct delivery_zone {
  identifier id;          //!< Unique among the zones.
  translated_line names;  //!< The label by language code.
  bool domestic = false;  //!< If true, it matches only parcels that stay in their country.
  //! The buyer's countries, as ISO 3166 codes. Empty: all.
  std::vector<country_code> countries = {};
  std::vector<parcel_price> prices = {};  //!< At most one for each size and currency.
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(delivery_zone, id, names, domestic, countries, prices)

//! The market's parcel sizes and their prices.
struct delivery_table {
  std::vector<parcel_size> sizes = {};  //!< Up to 12 sizes that sellers choose from.
  //! The first zone that matches a parcel decides its price, even if it has none for the size.
  std::vector<delivery_zone> zones = {};
  //! The categories in which pick-up is proposed instead of a size.
  std::vector<identifier> pickup_categories = {};
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(delivery_table, sizes, zones, pickup_categories)

// -- look -----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(section_kind, picture, categories, chosen_listings, newest_listings, text)

//! A part of the front page.
struct page_section {
  //! The content that goes with the title, text and button. Default: `text`, which adds none.
  section_kind kind = section_kind::text;
  translated_line title = {};       //!< The heading by language code. May be empty.
  translated_paragraphs text = {};  //!< The body by language code. May be empty.
  //! For the kind `picture`: a hash for `/v1/market/pictures/{hash}`, or null.
  std::optional<picture_hash> picture = {};
  translated_line button = {};  //!< The label of `link` by language code.
  //! An `https://` or `mailto:` address, or a path of the shop. Null: no button.
  std::optional<link_target> link = {};
  //! For the kind `categories`: the ids to show. Empty: the top categories.
  std::vector<identifier> categories = {};
  //! For the kind `chosen_listings`: the ids to show. The shop omits those not for sale.
  std::vector<listing_id> listings = {};
  since_format<8, bool> markdown = {};  //!< If true, `text` is Markdown; otherwise it is plain.
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(page_section, kind, title, text, picture, button, link, categories, listings,
                   markdown)

//! A page that the owner has written, which the shop shows at `/pages/{id}`.
struct own_page {
  identifier id;               //!< Names the page in `/v1/market/pages/{name}`.
  translated_line title;       //!< The heading by language code.
  translated_paragraphs text;  //!< The body by language code.
  //! If true, `text` is Markdown. Otherwise it is plain, and a line that starts with "# " is a
  //! heading.
  since_format<8, bool> markdown = {};
  //! If true, everybody can read the page even while only members may look at the market.
  since_format<10, bool> is_public = {};
};
RESALEHUB_DESCRIBE(own_page, id, title, text, markdown, is_public)

struct footer_link {
  translated_line title;  //!< The label by language code.
  link_target link;       //!< An `https://` or `mailto:` address, or a path of the shop.
};
RESALEHUB_DESCRIBE(footer_link, title, link)

// -- the document ---------------------------------------------------------------------------------

/// A search for one of these words or phrases also finds the others.
using synonym_group = std::vector<text<1, 60>>;

//! A language that the shop offers.
struct market_language {
  text<2, 12, text_form::printable_ascii> code;  //!< A language tag such as `fr` or `pt-BR`.
  text<1, 40> name;                              //!< The language's name in the language itself.
  //! ICU messages by key, which replace the built-in texts.
  std::map<std::string, text<1, 2000, text_form::paragraph>> texts = {};
  //! Groups of words or phrases: a search for one also finds the others. Null: the built-in list of
  //! this language, if there is one.
  std::optional<std::vector<synonym_group>> synonyms = {};
  static constexpr bool has_defaults = true;
};
RESALEHUB_DESCRIBE(market_language, code, name, texts, synonyms)

//! The settings that the market's owner edits. All of them are public.
struct market_settings {
  text<1, 60> name;             //!< The market's name, as pages and mails show it.
  translated_line slogan = {};  //!< A short line for the front page, by language code.
  text<7, 7, text_form::printable_ascii> colour = "#0a6b45";  //!< The main colour, as `#rrggbb`.
  //! The colour of price stickers, as `#rrggbb`. Null: `#ffd83d`.
  since_format<8, text<7, 7, text_form::printable_ascii>> accent_colour = {};
  std::optional<picture_hash> logo = {};  //!< A hash for `/v1/market/pictures/{hash}`, or null.
  since_format<8, picture_hash> dark_logo = {};  //!< Replaces `logo` on dark pages, unless null.
  since_format<8, bool> logo_has_name = {};      //!< If true, `name` is not written beside `logo`.
  //! The site's icon: a hash for `/v1/market/pictures/{hash}`, or null.
  std::optional<picture_hash> icon = {};
  //! The sections from top to bottom. Empty: the categories and the newest listings.
  std::vector<page_section> front_page = {};
  std::vector<own_page> pages = {};            //!< Up to 20 pages that the owner has written.
  std::vector<footer_link> footer_links = {};  //!< Up to 12 links at the foot of the shop's pages.

  std::vector<market_language> languages = {};  //!< The shop's languages. The first is the default.
  //! The IANA time zone for people whose account has none, such as `Europe/Paris`.
  text<1, 64, text_form::printable_ascii> time_zone = "UTC";
  //! ISO 3166 codes of the countries in which people list and buy. Empty: all.
  std::vector<country_code> countries = {};
  resalehub::currency currency = {};  //!< The main currency, for price filters and advertising.
  //! The currencies that listings may have, including `currency`. Empty: all.
  std::vector<resalehub::currency> currencies = {};

  std::vector<category> categories = {};         //!< The top categories, each with its children.
  bounded_integer<1, 365> classified_days = 60;  //!< Days until a classified ad expires.
  //! For each payer, the first rule that matches applies. Without one, the payer pays no fee.
  std::vector<fee_rule> fees = {};
  //! Parcel sizes and postage. Null: the table of the preset `general`.
  std::optional<delivery_table> delivery = {};
  std::optional<legal_duties> duties = {};  //!< The legal features. Null: all are off.
  //! Null: the defaults, unless the operator's option `safeguards.enabled` is false.
  since_format<8, safeguard_settings> safeguards = {};
  since_format<8, announced_fees> next_fees = {};  //!< The announced change of `fees`, or null.
  since_format<8, extras_settings> extras = {};    //!< The extras for sellers. Null: off.
  //! The rules of a closed market. Null: the market is open.
  since_format<8, membership_settings> membership = {};
  since_format<8, auction_settings> auctions = {};  //!< The rules for auctions. Null: off.
  //! Sellers' deadlines and payout times. Null: the operator's options apply.
  since_format<9, business_terms> terms = {};
  //! Whether sellers may advertise and pay for clicks. Null means true.
  since_format<9, bool> paid_clicks = {};
};
RESALEHUB_DESCRIBE(market_settings, name, slogan, colour, accent_colour, logo, dark_logo,
                   logo_has_name, icon, front_page, pages, footer_links, languages, time_zone,
                   countries, currency, currencies, categories, classified_days, fees, delivery,
                   duties, safeguards, next_fees, extras, membership, auctions, terms, paid_clicks)

}  // namespace resalehub::market
