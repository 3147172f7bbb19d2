#pragma once
/// An item for sale and its stock. The seller creates, edits and publishes it; checkouts reserve
/// stock and buy or release it. `available()` is never negative.
///
/// A reservation belongs to one round of a checkout. The checkout releases a round only after its
/// `hold` was answered, and releases again what a late retry has reserved, so the listing need not
/// remember reservations that have ended. An accepted offer reserves stock in the same way.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/accounts/person.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/catalog/auctions/auction.hpp"
#include "actors/catalog/classified.hpp"
#include "actors/catalog/edition.hpp"
#include "actors/catalog/listing/listing_news.hpp"
#include "actors/catalog/listing/paid_extras.hpp"
#include "actors/catalog/location.hpp"
#include "actors/catalog/product_safety.hpp"
#include "actors/catalog/shipping.hpp"
#include "actors/catalog/vacation.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/market/field_values.hpp"
#include "actors/market/moderation.hpp"
#include "actors/market/settings.hpp"
#include "base/bounded.hpp"
#include "base/partial.hpp"

namespace resalehub::listing {

/// Limit of the total quantity that is ever added to a listing.
inline constexpr std::int64_t quantity_max = 1'000'000'000;
/// Number of offers that a listing remembers. A further one supersedes the oldest.
inline constexpr std::size_t offers_max = 100;
inline constexpr std::size_t images_max = 12;

BOOST_DEFINE_ENUM_CLASS(language, en, de, fr, es)

BOOST_DEFINE_ENUM_CLASS(phase, absent, draft, published, paused, sold_out, closed, removed,
                        pending_review, changes_requested, rejected)

using sku_text = text<0, 100, text_form::line>;

/// The fields that the seller can edit. The settings add `fields` for each category.
struct details {
  //! The item's name in searches, carts and orders.
  personal<text<1, 140, text_form::title>> title;
  //! Plain text, which may have line breaks or be empty.
  personal<text<0, 20000, text_form::paragraph>> description;
  //! An id from `GET /v1/categories`, such as `bikes.city`.
  text<1, 64, text_form::printable_ascii> category;
  listing::condition condition;  //!< How worn the item is, from `new` down to `poor`.
  //! The seller's price for one piece, without the buyer's fee. In an auction, the starting or
  //! current price.
  resalehub::price price;
  //! The seller's own prices for delivery, one for each method. `express` needs `standard` or a
  //! `delivery.size`.
  std::optional<resalehub::shipping_options> shipping_options = {};
  //! Whether buyers can propose a price. True unless it was set to false.
  std::optional<bool> allow_offers = {};
  //! The language of the texts, by which search finds word forms. Without one, search uses the
  //! market's default.
  std::optional<listing::language> language = {};
  //! Where the item is, for everybody to see. Null if not stated.
  std::optional<item_location> location = {};
  //! Up to 12 ids of the seller's uploaded pictures; the first is the cover.
  std::optional<std::vector<picture_id>> images = {};
  //! The values of the category's fields, by field id. An edit replaces all of them.
  std::optional<personal<market::field_values>> fields = {};
  //! The parcel size and the countries to which the item is sent. An edit replaces the whole
  //! object.
  std::optional<delivery_terms> delivery = {};
  //! The manufacturer and the warnings, which a business in the EU must show. Null if not stated.
  std::optional<safety_details> product_safety = {};
  //! The seller's own number for the item, which need not be unique; an empty text clears it.
  //! Null without one, and for everybody but the seller.
  since_format<9, personal<sku_text>> sku = {};
};
RESALEHUB_DESCRIBE_GROUP(details, title, description, category, condition, price, shipping_options,
                         allow_offers, language, location, images, fields, delivery, product_safety,
                         sku)

/// Returns nothing for an empty `sku`, with which an edit clears it.
inline since_format<9, std::string> sku_of(const details& of) {
  if (!of.sku || of.sku->value.empty()) return std::nullopt;
  return of.sku->value;
}

/// Returns the free texts of a listing, to which the moderation rules apply.
std::string moderated_text(const details& of);

// -- request bodies -------------------------------------------------------------------------------

struct create_body {
  listing::details details;
  bounded_integer<1, 1'000'000> quantity;  //!< The number of pieces for sale.
};
/// A separate type, because its name becomes the name of the schema in the API.
//! Changes to a listing. A field that is missing or null stays as it is.
struct edit_body : partial<details> {};
struct adjust_stock_body {
  //! Pieces to add, or to take away if negative; not 0. At most `available` can be taken away.
  bounded_integer<-1'000'000, 1'000'000> delta;
  //! An optional note, which buyers do not see.
  std::optional<text<0, 500, text_form::paragraph>> reason = {};
  //! If set, the request is refused with `version_conflict` unless this is the listing's
  //! `quantity`.
  std::optional<bounded_integer<0, quantity_max>> expected_quantity = {};
};
RESALEHUB_DESCRIBE(create_body, details, quantity)
RESALEHUB_DESCRIBE(adjust_stock_body, delta, reason, expected_quantity)

// -- state ----------------------------------------------------------------------------------------

struct stock_reservation {
  std::uint32_t round;  ///< number of the reservation within its checkout
  std::int64_t quantity;
  user_id buyer;
};
RESALEHUB_DESCRIBE(stock_reservation, round, quantity, buyer)

struct buyer_reservations {
  std::int64_t quantity = 0;  ///< total of all `checkouts`
  std::set<checkout_id> checkouts;
};

struct known_offer {
  offer_id id;
  user_id buyer;
  instant made_at;
};
RESALEHUB_DESCRIBE(known_offer, id, buyer, made_at)

/// See listing_review.hpp.
struct review_state {
  moderation::standing standing;
  phase phase_if_approved = phase::published;
  partial<details> held_edit;
  std::uint32_t edit_revision = 0;
  std::vector<picture_id> hidden_pictures;           ///< as reported to them
  since_format<9, bool> is_held_by_safeguards = {};  ///< a clean edit then needs no moderator
  since_format<10, bool> is_edit_waiting = {};  ///< no moderator has decided on `held_edit` yet
};
RESALEHUB_DESCRIBE(review_state, standing, phase_if_approved, held_edit, edit_revision,
                   is_edit_waiting, hidden_pictures, is_held_by_safeguards)

/// Events of sold_prices.hpp. The state keeps the latest of each.
struct price_agreed {
  offer_id offer;
  money price;  ///< of one piece
  static constexpr bool changes_index_rows = false;
};
struct sale_noted {
  money price;  ///< of the last piece
  instant at;
};
RESALEHUB_DESCRIBE(price_agreed, offer, price)
RESALEHUB_DESCRIBE(sale_noted, price, at)

/// See listing_adoption.hpp.
struct adoption_facts {
  std::int64_t sold_before = 0;  ///< the part of `sold` that the other market has sold
  /// Bit n is set if picture n of the market file has arrived. All are set once the seller has
  /// changed the pictures or removed the listing.
  std::uint32_t done_pictures = 0;
  bool was_published = false;  ///< in the other market
};
RESALEHUB_DESCRIBE(adoption_facts, sold_before, done_pictures, was_published)
inline constexpr std::uint32_t all_pictures_done = (1U << images_max) - 1;

struct state {
  listing_id id;
  user_id seller;
  request_id creation_request;
  listing::details details;
  std::int64_t quantity = 0;  ///< total quantity added so far, including sold items
  std::int64_t sold = 0;
  std::int64_t held = 0;                         ///< total quantity of the reservations in `holds`
  std::map<entity_id, stock_reservation> holds;  ///< by checkout or offer
  /// The checkouts' reservations by buyer, to avoid searching thousands of `holds`. Not stored.
  std::map<user_id, buyer_reservations> holds_by_buyer;
  std::vector<known_offer> offers;    ///< the latest offer of each buyer, oldest first
  std::uint64_t vacation_notice = 0;  ///< number of the latest notice
  bool is_paused_for_vacation = false;
  bool is_seller_restricted = false;
  set_watched watching;
  listing::occasions occasions;
  bool is_seller_away = false;
  review_state review;
  /// The settings decide whether the listing is an ad, so this may be left from an earlier time.
  classified_ad ad;
  listing::phase phase = phase::absent;
  instant created_at;
  instant updated_at;
  std::optional<instant> published_at;
  std::uint64_t version = 0;
  /// The version that clients see and name in If-Match. Reservations and purchases do not change
  /// it, so that they do not get in the way of a seller who edits the listing. Selling out does.
  std::uint64_t version_for_clients = 0;
  kept_editions editions = {};
  std::optional<price_agreed> agreed = {};
  std::optional<sale_noted> last_sale = {};
  std::optional<adoption_facts> adoption = {};
  since_format<8, paid_extras> extras = {};
  since_format<8, auctions::state> auction = {};
  static constexpr std::string_view packed_only_if_set[] = {
      "delivery", "editions", "agreed", "last_sale", "product_safety", "adoption"};

  /// Returns the quantity that orders of this market have bought.
  std::int64_t sold_here() const { return sold - (adoption ? adoption->sold_before : 0); }
  std::int64_t stock() const { return quantity - sold; }
  std::int64_t available() const { return quantity - sold - held; }
};
RESALEHUB_DESCRIBE(state, id, seller, creation_request, details, quantity, sold, held, holds, phase,
                   created_at, updated_at, published_at, version, version_for_clients, offers,
                   vacation_notice, is_paused_for_vacation, is_seller_restricted, watching,
                   occasions, is_seller_away, review, ad, editions, agreed, last_sale, adoption,
                   extras, auction)
/// Defined in actors/office/totals.cpp.
void add_figures(const state& s, figure_list& figures);

// -- commands of the seller: the reply is the view ------------------------------------------------

/// Sent by the seller. Refused with seller_not_ready if the seller account is not open.
struct create {
  create_body body;
  user::seller_status seller;
};
struct edit {
  edit_body body;
  moderation::screening screening = {};
  /// Set if `screening` is for the whole listing, as this version has it after the edit.
  since_format<9, std::uint64_t> screened_version = {};
};
struct publish {
  moderation::screening screening = {};
  /// The `moderated_text` that was screened. Refused with version_conflict if it has changed.
  std::optional<std::string> screened_text = {};
};
struct pause {};
struct resume {};
struct close {};
struct remove {};
struct adjust_stock {
  adjust_stock_body body;
};

// -- lines of imports and of bulk changes: see listing_import.hpp ---------------------------------

/// A line changes an existing listing, or creates one with this status.
BOOST_DEFINE_ENUM_CLASS(import_mode, draft, published, update)
BOOST_DEFINE_ENUM_CLASS(wanted_status, unchanged, on_sale, published_if_draft, paused, sold,
                        renewed, closed, removed)
struct wanted_state {
  wanted_status status = wanted_status::unchanged;
  bool excludes_sold = false;  ///< the line's `quantity` leaves out the pieces that were sold here
  /// The version whose texts were screened. Only that version of a draft is published.
  std::optional<std::uint64_t> screened_version = {};
};
/// Sent by an import job for its seller. The reply is packed: true if the listing is new.
struct import_line {
  user_id seller;
  import_mode mode = import_mode::draft;
  edit_body fields = {};
  std::optional<std::int64_t> quantity = {};
  moderation::screening screening = {};
  /// Set if an update describes a state, so that the listing does only what leads there.
  since_format<9, wanted_state> wanted = {};
};
/// Sent by the seller. Returns what the update would do now, or its refusal.
struct try_line {
  import_line line;
  static constexpr std::uint32_t since_format = 9;
};
//! The main values of a listing before or after a line of an import.
struct listing_outline {
  std::string title;       //!< The item's name in searches, carts and orders.
  money price;             //!< The seller's price for one piece.
  std::int64_t available;  //!< Pieces that are neither sold nor reserved.
  phase status;            //!< The listing's `status`, as in `GET /v1/listings/{id}`.
};
struct line_effect {
  /// The names of the members of `details` that change, and `quantity`, `status` and `expiry`.
  std::vector<std::string> changed;
  listing_outline before;
  listing_outline after;
  std::int64_t sold;
  std::uint64_t version;
  std::optional<details> to_publish = {};  ///< set if the line publishes a draft
};
RESALEHUB_DESCRIBE(wanted_state, status, excludes_sold, screened_version)
RESALEHUB_DESCRIBE(import_line, seller, mode, fields, quantity, screening, wanted)
RESALEHUB_DESCRIBE(try_line, line)
RESALEHUB_DESCRIBE(listing_outline, title, price, available, status)
RESALEHUB_DESCRIBE(line_effect, changed, before, after, sold, version, to_publish)

// -- corrections by staff: see listing_correction.hpp ---------------------------------------------

using category_id = decltype(details::category);
struct correction_body {
  std::optional<decltype(details::title)> title = {};
  std::optional<category_id> category = {};
  decltype(details::fields) fields = {};
};
struct correct {
  correction_body body;
  static constexpr std::uint32_t since_format = 8;
};
struct refile {  ///< The reply is false if the listing is not in `from`, or is removed.
  category_id from;
  category_id to;
  static constexpr std::uint32_t since_format = 8;
};
struct corrected {};  ///< This event and the next one follow the `edited` with the changes.
struct refiled {};
struct read_filing {
  static constexpr std::uint32_t since_format = 8;
};
struct filing {
  std::string title;
  std::string category;
  market::field_values fields;
  std::uint64_t version;
};
RESALEHUB_DESCRIBE(correction_body, title, category, fields)
RESALEHUB_DESCRIBE(correct, body)
RESALEHUB_DESCRIBE(refile, from, to)
RESALEHUB_DESCRIBE(filing, title, category, fields, version)

// -- a listing of another market: see listing_adoption.hpp ----------------------------------------

/// The first event of such a listing.
struct adopted {
  listing_id id = {};
  user_id seller = {};
  listing::details details = {};
  std::int64_t quantity = 1;  ///< including `sold`
  std::int64_t sold = 0;
  listing::phase phase = phase::published;
  ad_mark mark = ad_mark::available;
  instant created_at = {};
  instant updated_at = {};
  std::optional<instant> published_at = {};
  std::uint32_t done_pictures = 0;
  std::uint64_t first_version = 0;
};
struct pictures_adopted {
  std::vector<picture_id> images;  ///< all pictures of the listing
  std::uint32_t done_pictures;
};
/// Sent by the operator. The reply is true if the listing is new. An existing listing takes only
/// the pictures that it still lacks.
struct adopt {
  adopted listing = {};  ///< without `images` and `done_pictures`
  /// Stored pictures of the seller, in the order of the market file; empty for one that is missing.
  std::vector<std::optional<picture_id>> pictures = {};
  /// An earlier version of this program has stored the listing, so the settings do not apply.
  bool is_migrated = false;
};
/// Sent by the operator. The reply is `adoption_facts::done_pictures`; 0 for an absent listing.
struct read_done_pictures {};
RESALEHUB_DESCRIBE(adopted, id, seller, details, quantity, sold, phase, mark, created_at,
                   updated_at, published_at, done_pictures, first_version)
RESALEHUB_DESCRIBE(pictures_adopted, images, done_pictures)
RESALEHUB_DESCRIBE(adopt, listing, pictures, is_migrated)

// -- commands of a checkout: the reply is the `availability` ---------------------------------

/// Sent by a checkout to reserve stock. The reply is an `availability`. Refused with
/// insufficient_stock (meta: available; your_checkout_id, if another checkout of the same buyer has
/// reserved what is missing), price_changed (meta: old, new), invalid_transition, not_found, or
/// forbidden if the buyer is the seller. A classified ad refuses with invalid_transition. The
/// prices of an offer are agreed, so they are not checked.
struct hold {
  std::uint32_t round;
  user_id buyer;
  std::int64_t quantity;
  money unit_price;
  resalehub::shipping_options shipping_options = {};
  std::optional<delivery_terms> delivery = {};  ///< as in the `quote`, like `shipping_options`
};
/// Sent by a checkout to end its reservation of this round, if there is one. The reply is an
/// `availability`.
struct release {
  std::uint32_t round;
  since_format<9, bool> is_excused = {};  ///< a hindrance has ended the offer, not its buyer
};
/// Sent by a checkout after the payment: its reserved stock becomes sold stock. The reply is an
/// `availability`.
struct convert {
  std::uint32_t round;
};
/// The commands that listings and accepted offers have in common.
using reservation_command = std::variant<hold, release, convert>;

// -- commands between offers and their listing: the reply is empty --------------------------------

struct add_offer {  ///< Sent by a new offer.
  user_id buyer;
  instant made_at;
};
/// Sent to an offer that can no longer be accepted. An accepted or ended offer ignores it.
struct supersede {};
/// Sent to an offer that has reserved the stock, but must not be paid any more.
struct void_agreement {
  static constexpr std::uint32_t since_format = 9;
};
RESALEHUB_DESCRIBE(add_offer, buyer, made_at)

/// Sent by an order: sold items are for sale again. It may overtake the `convert` of the same
/// items; `available()` is right in either order.
struct restock {
  std::int64_t quantity;
};
RESALEHUB_DESCRIBE(create, body, seller)
RESALEHUB_DESCRIBE(edit, body, screening, screened_version)
RESALEHUB_DESCRIBE(publish, screening, screened_text)
RESALEHUB_DESCRIBE(adjust_stock, body)
RESALEHUB_DESCRIBE(hold, round, buyer, quantity, unit_price, shipping_options, delivery)
RESALEHUB_DESCRIBE(release, round, is_excused)
RESALEHUB_DESCRIBE(convert, round)
RESALEHUB_DESCRIBE(restock, quantity)

// -- events ---------------------------------------------------------------------------------------

struct created {
  listing_id id;
  user_id seller;
  request_id creation_request;
  listing::details details;
  std::int64_t quantity;
  instant at;
};
struct edited {
  partial<details> changes;
  instant at;
};
struct published {
  instant at;
};
struct paused {
  instant at;
  bool for_vacation = false;
};
struct resumed {
  instant at;
};
struct closed {
  instant at;
};
struct removed {
  instant at;
};
struct stock_adjusted {
  std::int64_t delta;
  personal<std::string> reason;
  instant at;
};
struct stock_ran_out {};  ///< the phase changes from published to sold_out
struct restocked {};      ///< the phase changes from sold_out back to published
struct stock_reserved {
  entity_id holder;
  std::uint32_t round;
  std::int64_t quantity;
  user_id buyer;
  static constexpr bool changes_index_rows = false;
};
struct reservation_released {
  entity_id holder;
  static constexpr bool changes_index_rows = false;
};
struct reservation_converted {
  entity_id holder;
  static constexpr bool changes_index_rows = false;
};
struct offer_added {
  known_offer offer;
  std::optional<offer_id> replaced;
  static constexpr bool changes_index_rows = false;
};
struct vacation_noted {
  std::uint64_t notice;
  bool is_seller_restricted = false;
  bool is_away = false;
  static constexpr bool changes_index_rows = false;
};
struct watching_noted {
  set_watched watching;
  static constexpr bool changes_index_rows = false;
};
struct sale_undone {
  order_id order;
  std::int64_t quantity;
};
struct submitted {
  std::uint32_t revision;
  instant at;
  since_format<9, bool> is_held_by_safeguards = {};
};
struct approved {
  instant at;
};
struct changes_requested {
  instant at;
};
struct rejected {
  instant at;
};
struct edit_held {
  partial<details> changes;
  std::uint32_t revision;
  /// After a moderator's rejection, the event is repeated without this flag.
  since_format<10, bool> is_waiting = {};
};
struct held_edit_ended {};  ///< it was approved, withdrawn, or replaced by a clean edit
struct hidden_pictures_set {
  std::vector<picture_id> pictures;
};
using event =
    std::variant<created, edited, published, paused, resumed, closed, removed, stock_adjusted,
                 stock_ran_out, restocked, sale_undone, stock_reserved, reservation_released,
                 reservation_converted, offer_added, vacation_noted, watching_noted, submitted,
                 approved, changes_requested, rejected, edit_held, held_edit_ended,
                 hidden_pictures_set, ad_marked, ad_renewed, ad_expired, ad_ended, edition_kept,
                 edition_pinned, price_agreed, sale_noted, adopted, pictures_adopted, corrected,
                 refiled, extras_changed, auctions::auction_planned, auctions::auction_started,
                 auctions::bid_placed, auctions::bids_removed, auctions::auction_extended,
                 auctions::bidders_reminded, auctions::auction_won, auctions::auction_ended,
                 auctions::auction_shown, auctions::maximum_lowered>;
RESALEHUB_DESCRIBE(created, id, seller, creation_request, details, quantity, at)
RESALEHUB_DESCRIBE(edited, changes, at)
RESALEHUB_DESCRIBE(published, at)
RESALEHUB_DESCRIBE(paused, at, for_vacation)
RESALEHUB_DESCRIBE(resumed, at)
RESALEHUB_DESCRIBE(closed, at)
RESALEHUB_DESCRIBE(removed, at)
RESALEHUB_DESCRIBE(stock_adjusted, delta, reason, at)
RESALEHUB_DESCRIBE(submitted, revision, at, is_held_by_safeguards)
RESALEHUB_DESCRIBE(approved, at)
RESALEHUB_DESCRIBE(changes_requested, at)
RESALEHUB_DESCRIBE(rejected, at)
RESALEHUB_DESCRIBE(edit_held, changes, revision, is_waiting)
RESALEHUB_DESCRIBE(hidden_pictures_set, pictures)
RESALEHUB_DESCRIBE(sale_undone, order, quantity)
RESALEHUB_DESCRIBE(offer_added, offer, replaced)
RESALEHUB_DESCRIBE(vacation_noted, notice, is_seller_restricted, is_away)
RESALEHUB_DESCRIBE(watching_noted, watching)
RESALEHUB_DESCRIBE(stock_reserved, holder, round, quantity, buyer)
RESALEHUB_DESCRIBE(reservation_released, holder)
RESALEHUB_DESCRIBE(reservation_converted, holder)

// -- public events --------------------------------------------------------------------------------

/// The data of `listing.*`: the listing after the change.
struct event_data {
  user_id seller_id;
  std::string title;
  std::string category;
  money price;
  phase status;
};
/// The data of `stock.*` and `reservation.*`: the stock after the change.
struct stock_event_data {
  std::int64_t available;
  std::int64_t reserved;
  std::int64_t sold;
};
RESALEHUB_DESCRIBE(event_data, seller_id, title, category, price, status)
RESALEHUB_DESCRIBE(stock_event_data, available, reserved, sold)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Only the seller can read a draft or removed listing.
/// The reply is the `quote`, or not_found for a draft or removed listing.
struct read_quote {};
struct read_live_view {};  ///< Like `read`, but the reply is the `live_view`.

// -- answers --------------------------------------------------------------------------------------

//! An item that a seller offers, with its stock.
struct view {
  listing_id id;        //!< Names the listing in `/v1/listings/{id}`.
  user_id seller_id;    //!< The same as `seller.id`.
  rated_seller seller;  //!< The seller's public name and rating.
  listing::details details;
  std::int64_t quantity;   //!< All pieces of the listing, including sold and reserved ones.
  std::int64_t available;  //!< Pieces that are neither sold nor reserved.
  //! Only a `published` listing is on sale; `paused` can be resumed, `closed` cannot. Only the
  //! seller sees `draft`, `removed`, and the states of moderation: `pending_review` (waits for a
  //! moderator, see `case_id`), `changes_requested` (edit and publish it again) and `rejected`.
  phase status;
  //! For `If-Match`. Reservations and purchases do not change it, but selling out does.
  std::uint64_t version;
  instant created_at;  //!< When the draft was created.
  //! The time of the last edit, stock adjustment, mark or change of status. Purchases do not count.
  instant updated_at;
  //! When the listing was published; resuming does not change it. Null until then.
  std::optional<instant> published_at;
  //! The seller's possible actions now, such as `edit` or `pause`. Empty for everybody else, and
  //! while an auction has binding bids.
  std::vector<std::string> allowed_actions;
  //! The moderation case that hides the listing, or that holds an edit while the old texts stay
  //! public. Null without one, and for everybody but the seller.
  std::optional<moderation::case_id> case_id = {};
  money buyer_price = {};  //!< `price` with the buyer's fee, without delivery. Show this to buyers.
  //! Set by the category: `buy` has a checkout, and `contact` is a classified ad without one.
  market::way_to_sell way_to_sell = market::way_to_sell::buy;
  //! The mark and the expiry of an ad. Null unless `way_to_sell` is `contact`.
  std::optional<classified_ad> classified = {};
  bool is_unavailable = false;  //!< True while the seller is suspended or banned.
  //! True if the seller's vacation has paused the listing; otherwise null.
  since_format<8, bool> is_seller_away = {};
  //! The listing's fee and paid places. Null for everybody but the seller, and until an extra
  //! concerns the listing.
  since_format<8, extras_view> extras = {};
  since_format<8, auctions::summary> auction = {};  //!< Null for a listing with a fixed price.
};
RESALEHUB_DESCRIBE(view, id, seller_id, seller, details, quantity, available, status, version,
                   created_at, updated_at, published_at, allowed_actions, case_id, buyer_price,
                   way_to_sell, classified, is_unavailable, is_seller_away, extras, auction)

/// Sets what follows from the present settings: the buyer's price, the way to sell, and whether the
/// view has the part and the actions of an ad. The gateway calls it for each view that it sends.
void show_by_settings(view& shown, const market::active_settings& settings);

//! The part of a listing that is sent on its live channel.
struct live_view {
  listing_id id;           //!< Names the listing in `/v1/listings/{id}`.
  money price;             //!< The seller's price for one piece.
  std::int64_t quantity;   //!< All pieces, including sold and reserved ones.
  std::int64_t available;  //!< Pieces that are neither sold nor reserved.
  phase status;            //!< Only a `published` listing is on sale.
  std::uint64_t version;   //!< The listing's `version`.
  //! `price` with the buyer's fee. Null only in a response that data format 6 has stored.
  std::optional<money> buyer_price = {};
  //! The mark and the expiry of an ad. Null for other listings.
  std::optional<classified_ad> classified = {};
  //! Null for a listing with a fixed price.
  since_format<8, auctions::summary> auction = {};
};
RESALEHUB_DESCRIBE(live_view, id, price, quantity, available, status, version, buyer_price,
                   classified, auction)

BOOST_DEFINE_ENUM_CLASS(sale_status, off_sale, on_sale, sold_out)

struct quoted_auction {
  market::listing_fees fees;  ///< that the winner will pay
};
RESALEHUB_DESCRIBE(quoted_auction, fees)

/// The facts about a listing that carts and checkouts need.
struct quote {
  resalehub::listing_id listing_id;
  user_id seller_id;
  std::string title;
  money unit_price;
  /// The quantity that the caller can buy, including items reserved by the caller's checkouts.
  std::int64_t available;
  listing::sale_status sale_status;
  std::uint64_t version;
  resalehub::shipping_options shipping_options = {};
  bool allows_offers = true;
  std::string category = {};
  std::optional<delivery_terms> delivery = {};    ///< empty unless it has a size or countries
  std::optional<std::uint32_t> edition = {};      ///< see edition.hpp; empty: 0
  since_format<8, std::string> agreed_size = {};  ///< of the parcel; only an offer sets it
  since_format<9, quoted_auction> auction = {};   ///< set if the listing is sold by auction
  since_format<9, std::string> sku = {};
  static constexpr std::string_view packed_only_if_set[] = {"delivery", "edition"};
};
RESALEHUB_DESCRIBE(quote, listing_id, seller_id, title, unit_price, available, sale_status, version,
                   shipping_options, allows_offers, category, delivery, edition, agreed_size,
                   auction, sku)

struct availability {
  std::int64_t available;
};
RESALEHUB_DESCRIBE(availability, available)

// -- index rows -----------------------------------------------------------------------------------

/// All listings of a seller except removed ones are a group, which has an index for each sort
/// order. Other people find listings through search.hpp.
std::string seller_index_group(const user_id& seller);

/// Returns the name of the index that sorts a group's listings by publication time, newest first.
/// A listing that was never published counts with the time of its creation.
std::string publication_time_index(std::string_view group);
/// Returns the name of the index that sorts a group's listings by creation time, newest first.
std::string creation_time_index(std::string_view group);
/// Returns the name of the index of a group's listings in this currency, cheapest first.
std::string price_index(std::string_view group, const currency& of);
/// Returns the name of the index of a seller's listings with this `sku`. Its rows are like those of
/// `creation_time_index`.
std::string sku_index(const user_id& seller, std::string_view sku);
inline constexpr std::uint32_t sku_index_format = 10;

/// The value of each index row: the fields by which clients can filter.
struct filter_fields {
  std::string category;
  listing::condition condition;
  money price;
  phase status;
};
RESALEHUB_DESCRIBE(filter_fields, category, condition, price, status)

RESALEHUB_PROTOCOL(
    listing_id, view,
    command_list<
        client_reply<view, create, edit, publish, pause, resume, close, remove, adjust_stock, mark,
                     renew>,
        internal_reply<availability, hold, release, convert, restock>,
        internal_reply<bool, import_line, adopt, refile>,
        internal_reply<extras::benefit_period, extras::grant_benefit>,
        no_reply<extras::revoke_benefit, end_featuring, receive_answer>,
        no_reply<add_offer, vacation::notice, set_watched, moderation::verdict, expire,
                 erase_person, correct>,
        client_reply<auctions::view, auctions::plan_auction, auctions::place_bid, auctions::buy_now,
                     auctions::offer_to_next, auctions::lower_maximum, auctions::end_auction>,
        no_reply<auctions::drop_auction, auctions::remove_bids, auctions::advance_auction,
                 auctions::show_auction, auctions::strike_bidder>>,
    query_list<client_reply<view, read>, client_reply<live_view, read_live_view>,
               internal_reply<quote, read_quote>, internal_reply<edition_answer, read_edition>,
               internal_reply<std::uint32_t, read_done_pictures>,
               internal_reply<extras::benefit_period, extras::check_benefit>,
               internal_reply<moderation::submission, moderation::read_reported>,
               client_reply<filing, read_filing>, internal_reply<line_effect, try_line>,
               client_reply<auctions::view, auctions::read_auction>,
               client_reply<auctions::bid_history, auctions::read_bids>,
               client_reply<auctions::next_bid, auctions::read_next_bid>,
               client_reply<auctions::bidder_list, auctions::read_bidders>>)

}  // namespace resalehub::listing
