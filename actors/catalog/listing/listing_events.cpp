#include "actors/catalog/listing/listing_events.hpp"

#include "actors/accounts/picture_use.hpp"
#include "actors/catalog/auctions/auction_events.hpp"
#include "actors/catalog/listing/listing_watching.hpp"
#include "actors/catalog/search.hpp"
#include "actors/catalog/sold_prices.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/staff_list.hpp"
#include "base/bug.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::listing {

bool ends_offers(const event& e) {
  return std::holds_alternative<stock_ran_out>(e) || std::holds_alternative<closed>(e) ||
         std::holds_alternative<rejected>(e) || std::holds_alternative<changes_requested>(e) ||
         std::holds_alternative<removed>(e);
}

bool is_internal(const event& e) {
  return std::holds_alternative<offer_added>(e) || std::holds_alternative<vacation_noted>(e) ||
         std::holds_alternative<watching_noted>(e) || std::holds_alternative<extras_changed>(e) ||
         std::holds_alternative<hidden_pictures_set>(e) ||
         std::holds_alternative<edition_kept>(e) || std::holds_alternative<edition_pinned>(e) ||
         std::holds_alternative<price_agreed>(e) || std::holds_alternative<sale_noted>(e) ||
         is_one_of<auctions::bid_placed, auctions::bidders_reminded, auctions::maximum_lowered>(e);
}

void add_sold_out_or_restocked_event(phase after, std::int64_t stock, std::vector<event>& events) {
  if (after == phase::published && stock == 0) events.push_back(stock_ran_out{});
  if (after == phase::sold_out && stock > 0) events.push_back(restocked{});
}

static picture::id_list images_of(const details& of) {
  return of.images.value_or(picture::id_list{});
}

void report_picture_uses(const state& s, const event& e, std::vector<effect>& effects) {
  const auto report = [&](const picture::id_list& after) {
    picture::report_uses(images_of(s.details), after, effects);
  };
  if (const auto* made = std::get_if<created>(&e)) report(images_of(made->details));
  if (const auto* taken = std::get_if<adopted>(&e)) report(images_of(taken->details));
  if (const auto* added = std::get_if<pictures_adopted>(&e)) report(added->images);
  if (const auto* edit = std::get_if<edited>(&e); edit && edit->changes.values.images)
    report(images_of(edit->changes.values));
  if (std::holds_alternative<removed>(e)) report({});
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void add_buyer_reservation(state& s, const entity_id& holder,
                           const stock_reservation& reservation) {
  if (!checkout_id::has_same_kind(holder)) return;
  auto& own = s.holds_by_buyer[reservation.buyer];
  if (own.checkouts.insert(checkout_id{holder}).second) own.quantity += reservation.quantity;
}
void remove_buyer_reservation(state& s, const entity_id& holder,
                              const stock_reservation& reservation) {
  if (!checkout_id::has_same_kind(holder)) return;
  auto& own = s.holds_by_buyer[reservation.buyer];
  if (own.checkouts.erase(checkout_id{holder}) > 0) own.quantity -= reservation.quantity;
  if (own.checkouts.empty()) s.holds_by_buyer.erase(reservation.buyer);
}

void apply_event(state& s, const created& e) {
  s.id = e.id;
  s.seller = e.seller;
  s.creation_request = e.creation_request;
  s.details = e.details;
  s.quantity = e.quantity;
  s.phase = phase::draft;
  s.created_at = s.updated_at = e.at;
}
void apply_event(state& s, const adopted& e) {
  s.id = e.id;
  s.seller = e.seller;
  s.details = e.details;
  s.quantity = e.quantity;
  s.sold = e.sold;
  s.phase = e.phase;
  s.ad.mark = e.mark;
  s.created_at = e.created_at;
  s.updated_at = e.updated_at;
  s.published_at = e.published_at;
  s.adoption = adoption_facts{.sold_before = e.sold,
                              .done_pictures = e.done_pictures,
                              .was_published = e.published_at.has_value()};
}
void apply_event(state& s, const pictures_adopted& e) {
  s.details.images = e.images;
  if (s.adoption) s.adoption->done_pictures = e.done_pictures;
}
void stop_adopting_pictures(state& s) {
  if (s.adoption) s.adoption->done_pictures = all_pictures_done;
}
void apply_event(state& s, const edited& e) {
  if (e.changes.values.images && images_of(e.changes.values) != images_of(s.details))
    stop_adopting_pictures(s);
  e.changes.apply_to(s.details);
  s.updated_at = e.at;
}
void apply_event(state&, const corrected&) {}
void apply_event(state&, const refiled&) {}
void apply_event(state& s, const published& e) {
  s.phase = phase::published;
  s.published_at = s.updated_at = e.at;
}
void set_phase(state& s, phase to, instant at) {
  s.phase = to;
  s.is_paused_for_vacation = false;
  s.updated_at = at;
}
void apply_event(state& s, const paused& e) {
  set_phase(s, phase::paused, e.at);
  s.is_paused_for_vacation = e.for_vacation;
}
void apply_event(state& s, const resumed& e) { set_phase(s, phase::published, e.at); }
void apply_event(state& s, const closed& e) { set_phase(s, phase::closed, e.at); }
void apply_event(state& s, const removed& e) {
  set_phase(s, phase::removed, e.at);
  stop_adopting_pictures(s);
}
void apply_event(state& s, const ad_marked& e) {
  s.ad.mark = e.mark;
  s.updated_at = e.at;
}
void apply_event(state& s, const ad_renewed& e) { s.ad.expires_at = e.expires_at; }
void apply_event(state& s, const ad_expired& e) { set_phase(s, phase::paused, e.at); }
void apply_event(state& s, const ad_ended&) { s.ad = {}; }
void hide(state& s, phase to, moderation::content_status status, instant at) {
  if (s.phase == phase::closed || (s.phase == phase::paused && !s.is_paused_for_vacation))
    s.review.phase_if_approved = s.phase;
  s.review.standing.status = status;
  s.review.held_edit = {};
  s.review.is_edit_waiting.reset();
  set_phase(s, to, at);
}
void apply_event(state& s, const submitted& e) {
  s.review.standing.revision = e.revision;
  s.review.is_held_by_safeguards = e.is_held_by_safeguards;
  hide(s, phase::pending_review, moderation::content_status::pending, e.at);
}
void apply_event(state& s, const changes_requested& e) {
  hide(s, phase::changes_requested, moderation::content_status::changes_requested, e.at);
}
void apply_event(state& s, const rejected& e) {
  hide(s, phase::rejected, moderation::content_status::rejected, e.at);
}
void apply_event(state& s, const approved& e) {
  s.review.standing.status = moderation::content_status::approved;
  s.review.phase_if_approved = phase::published;
  if (!s.published_at) s.published_at = e.at;
  set_phase(s, phase::paused, e.at);
}
void apply_event(state& s, const edit_held& e) {
  s.review.held_edit = e.changes;
  s.review.edit_revision = e.revision;
  s.review.is_edit_waiting = e.is_waiting;
}
void apply_event(state& s, const held_edit_ended&) {
  s.review.held_edit = {};
  s.review.is_edit_waiting.reset();
}
void apply_event(state& s, const hidden_pictures_set& e) { s.review.hidden_pictures = e.pictures; }
void apply_event(state& s, const edition_kept& e) { s.editions = e.count; }
void apply_event(state& s, const edition_pinned&) { s.editions = pinned(s.editions); }
void apply_event(state& s, const stock_adjusted& e) {
  s.quantity += e.delta;
  s.updated_at = e.at;
}
void apply_event(state& s, const sale_undone& e) { s.sold -= e.quantity; }
void apply_event(state& s, const stock_ran_out&) { s.phase = phase::sold_out; }
void apply_event(state& s, const restocked&) {
  s.phase = phase::published;
  s.last_sale.reset();
}
void apply_event(state& s, const price_agreed& e) { s.agreed = e; }
void apply_event(state& s, const sale_noted& e) { s.last_sale = e; }
void apply_event(state& s, const extras_changed& e) { s.extras = e.extras; }
void apply_event(state& s, const offer_added& e) {
  std::erase_if(s.offers, [&](const known_offer& one) { return one.id == e.replaced; });
  s.offers.push_back(e.offer);
}
void apply_event(state& s, const watching_noted& e) { s.watching = e.watching; }
void apply_event(state& s, const vacation_noted& e) {
  s.vacation_notice = e.notice;
  s.is_seller_away = e.is_away;
  s.is_seller_restricted = e.is_seller_restricted;
}
void apply_event(state& s, const stock_reserved& e) {
  const stock_reservation reservation{.round = e.round, .quantity = e.quantity, .buyer = e.buyer};
  if (!s.holds.emplace(e.holder, reservation).second) return;
  s.held += e.quantity;
  add_buyer_reservation(s, e.holder, reservation);
}
void apply_event(state& s, const reservation_released& e) {
  const auto found = s.holds.find(e.holder);
  if (found == s.holds.end()) return;
  remove_buyer_reservation(s, e.holder, found->second);
  s.held -= found->second.quantity;
  if (!has_bug(bug::reservation_released_twice)) s.holds.erase(found);
}
void apply_event(state& s, const reservation_converted& e) {
  const auto found = s.holds.find(e.holder);
  if (found == s.holds.end()) return;
  remove_buyer_reservation(s, e.holder, found->second);
  s.held -= found->second.quantity;
  s.sold += found->second.quantity;
  s.holds.erase(found);
}

}  // namespace

void apply(state& s, const event& e) {
  const auto before = sale_terms_of(s);
  visit_one([&](const auto& one) { apply_event(s, one); }, e);
  if (ends_offers(e)) s.offers.clear();
  ++s.version;
  note_occasions(s, before);
  const bool is_by_buyer = std::holds_alternative<stock_reserved>(e) ||
                           std::holds_alternative<reservation_released>(e) ||
                           std::holds_alternative<reservation_converted>(e);
  if (!is_by_buyer && !is_internal(e)) s.version_for_clients = s.version;
}

void rebuild_lookups(state& s) {
  for (const auto& [holder, reservation] : s.holds) add_buyer_reservation(s, holder, reservation);
}

// -- index ----------------------------------------------------------------------------------------

std::string seller_index_group(const user_id& seller) { return "seller/" + to_text(seller); }

std::string publication_time_index(std::string_view group) {
  return std::string{group} + "/published";
}
std::string creation_time_index(std::string_view group) { return std::string{group} + "/created"; }
std::string price_index(std::string_view group, const currency& of) {
  return std::string{group} + "/price/" + of.text();
}

/// The name has a digest in the form of an id, because an `sku` may be long and have any character.
std::string sku_index(const user_id& seller, std::string_view sku) {
  return "skus/" + to_text(listing_id{seller.slot, derive_ulid("sku", to_text(seller), sku)});
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  staff_list::add_rows(s, rows);
  if (s.phase == phase::absent || s.phase == phase::removed) return;
  const auto& price = s.details.price.value;
  const auto value = packed(filter_fields{.category = s.details.category.value,
                                          .condition = s.details.condition,
                                          .price = price,
                                          .status = s.phase});
  const auto add = [&](std::string index, const std::string& key) {
    rows.push_back({.index = std::move(index), .key = key, .value = value});
  };
  const auto own = seller_index_group(s.seller);
  add(publication_time_index(own),
      row_key::newest_first(s.published_at.value_or(s.created_at), s.id));
  add(creation_time_index(own), row_key::newest_first(s.created_at, s.id));
  add(price_index(own, price.currency), row_key::lowest_amount_first(price.amount, s.id));
  if (const auto sku = sku_of(s.details))
    add(sku_index(s.seller, *sku), row_key::newest_first(s.created_at, s.id));
  if (s.phase == phase::published &&
      (!s.auction || s.auction->status == auctions::stage::running)) {
    auto found = search::make_document(s);
    found.card.auction = auctions::shown_summary(s);
    rows.push_back({.index = std::string{search::documents_index},
                    .key = row_key::of_id(s.id),
                    .value = packed(found)});
  }
  add_sold_price_row(s, rows);
}

// -- public events --------------------------------------------------------------------------------

constexpr auto listing_events = make_event_types<event_data>(
    {
        {"listing.created", "A seller created a draft."},
        {"listing.published",
         "A listing went on sale: at first, after a pause, or with new stock."},
        {"listing.submitted", "A listing waits for a moderator."},
        {"listing.approved",
         "A moderator approved a listing. It is paused until `listing.published` follows."},
        {"listing.changes_requested", "A moderator hid a listing until its seller changes it."},
        {"listing.rejected", "A rule or a moderator hid a listing."},
        {"listing.updated", "A listing was edited, or a classified ad was marked."},
        {"listing.corrected", "Staff corrected a listing. It follows `listing.updated`."},
        {"listing.moved", "Staff moved a category's listings. It follows `listing.updated`."},
        {"listing.price_changed", "An edit set a new price. It follows `listing.updated`."},
        {"listing.paused", "The seller paused a listing."},
        {"listing.expired",
         "A classified ad has expired. It is paused until its seller renews it."},
        {"listing.sold_out", "A listing has no stock left."},
        {"listing.closed", "The seller ended the sale."},
        {"listing.removed", "The seller removed a listing."},
    },
    R"({"title": "City bicycle", "category": "bikes.city", "status": "published"})");
constexpr auto stock_events = make_event_types<stock_event_data>({
    {"stock.adjusted", "The seller added or removed stock."},
    {"reservation.held", "Stock was reserved for a buyer."},
    {"reservation.released", "Reserved stock is available again."},
    {"reservation.converted", "Reserved stock was sold."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const auto add = [&](event_name<event_data> type) {
    feed.add(type,
             {.seller_id = s.seller,
              .title = s.details.title.value,
              .category = s.details.category.value,
              .price = s.details.price.value,
              .status = s.phase},
             {s.seller});
  };
  const auto add_stock = [&](event_name<stock_event_data> type) {
    feed.add(type, {.available = s.available(), .reserved = s.held, .sold = s.sold}, {s.seller});
  };
  using std::holds_alternative;
  if (holds_alternative<created>(e)) add(listing_events["listing.created"]);
  if (holds_alternative<published>(e) || holds_alternative<resumed>(e) ||
      holds_alternative<restocked>(e))
    add(listing_events["listing.published"]);
  if (const auto* edit = std::get_if<edited>(&e)) {
    add(listing_events["listing.updated"]);
    if (edit->changes.values.price == s.details.price) add(listing_events["listing.price_changed"]);
  }
  if (holds_alternative<corrected>(e)) add(listing_events["listing.corrected"]);
  if (holds_alternative<refiled>(e)) add(listing_events["listing.moved"]);
  if (holds_alternative<submitted>(e)) add(listing_events["listing.submitted"]);
  if (holds_alternative<approved>(e)) add(listing_events["listing.approved"]);
  if (holds_alternative<changes_requested>(e)) add(listing_events["listing.changes_requested"]);
  if (holds_alternative<rejected>(e)) add(listing_events["listing.rejected"]);
  if (holds_alternative<paused>(e)) add(listing_events["listing.paused"]);
  if (holds_alternative<ad_marked>(e)) add(listing_events["listing.updated"]);
  if (holds_alternative<ad_expired>(e)) add(listing_events["listing.expired"]);
  if (holds_alternative<stock_ran_out>(e)) add(listing_events["listing.sold_out"]);
  if (holds_alternative<closed>(e)) add(listing_events["listing.closed"]);
  if (holds_alternative<removed>(e)) add(listing_events["listing.removed"]);
  if (holds_alternative<stock_adjusted>(e)) add_stock(stock_events["stock.adjusted"]);
  if (holds_alternative<stock_reserved>(e)) add_stock(stock_events["reservation.held"]);
  if (holds_alternative<reservation_released>(e)) add_stock(stock_events["reservation.released"]);
  if (holds_alternative<reservation_converted>(e)) add_stock(stock_events["reservation.converted"]);
  auctions::add_auction_events(s, e, feed);
}

std::vector<event_type> public_event_types() {
  return auctions::with_auction_events(describe_events(listing_events, stock_events));
}

}  // namespace resalehub::listing
