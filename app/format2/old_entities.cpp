#include "app/format2/old_entities.hpp"

#include <algorithm>

#include "base/encoding/message_pack.hpp"

namespace resalehub::format2 {
namespace {

constexpr std::size_t old_sessions_max = 20;

// Each of the following structs has the members of all events of one kind of entity. Events that
// `fold` does not name change nothing that is migrated.

struct person_event {
  std::string email;
  std::string password_hash;
  std::string display_name;
  std::uint64_t session;
  resalehub::cart_id cart_id;
};
RESALEHUB_DESCRIBE(person_event, email, password_hash, display_name, session, cart_id)

void fold(old_person& person, std::string_view name, person_event& event, instant at) {
  if (name == "registration_started") {
    person.status = "registering";
    person.email = std::move(event.email);
    person.password_hash = std::move(event.password_hash);
    person.display_name = std::move(event.display_name);
    person.created_at = at;
  } else if (name == "registered") {
    person.status = "active";
    person.created_at = at;
  } else if (name == "registration_refused") {
    person = {.id = person.id};
  } else if (name == "session_opened") {
    person.sessions_started = event.session;
    person.sessions[event.session] = {.started_at = at, .refreshed_at = at};
    if (person.sessions.size() > old_sessions_max) person.sessions.erase(person.sessions.begin());
  } else if (name == "session_refreshed" && person.sessions.contains(event.session)) {
    auto& session = person.sessions[event.session];
    ++session.generation;
    session.refreshed_at = at;
  } else if (name == "session_ended" || name == "session_revoked") {
    person.sessions.erase(event.session);
  } else if (name == "seller_opened") {
    person.sells = true;
  } else if (name == "cart_opened") {
    person.cart = event.cart_id;
  } else if (name == "cart_closed") {
    person.cart.reset();
  }
}

struct old_claim {
  user_id owner{};
  std::uint64_t version = 0;
};
struct claim_event {
  user_id owner;
};
RESALEHUB_DESCRIBE(claim_event, owner)

void fold(old_claim& claim, std::string_view name, claim_event& event, instant) {
  if (name == "claimed" || name == "released") claim.owner = event.owner;
}

struct listing_event {
  user_id seller;
  std::optional<std::string> title;
  std::optional<std::string> description;
  std::optional<std::string> category;
  std::optional<std::string> condition;
  std::optional<money> price;
  std::int64_t quantity;
  std::int64_t delta;
  checkout_id checkout;
  std::optional<instant> at;  ///< the seller's changes have it
};
RESALEHUB_DESCRIBE(listing_event, seller, title, description, category, condition, price, quantity,
                   delta, checkout, at)

void fold(old_listing& listing, std::string_view name, listing_event& event, instant at) {
  if (event.title) listing.title = *std::move(event.title);
  if (event.description) listing.description = *std::move(event.description);
  if (event.category) listing.category = *std::move(event.category);
  if (event.condition) listing.condition = *std::move(event.condition);
  if (event.price) listing.price = *event.price;
  if (event.at) listing.updated_at = *event.at;
  if (name == "created") {
    listing.seller = event.seller;
    listing.quantity = event.quantity;
    listing.status = "draft";
    listing.created_at = at;
  } else if (name == "published") {
    listing.status = name;
    listing.published_at = at;
  } else if (name == "paused" || name == "closed" || name == "removed") {
    listing.status = name;
  } else if (name == "resumed" || name == "restocked") {
    listing.status = "published";
  } else if (name == "ran_out") {
    listing.status = "sold_out";
  } else if (name == "stock_adjusted") {
    listing.quantity += event.delta;
  } else if (name == "stock_held") {
    listing.reserved.emplace(event.checkout, event.quantity);
  } else if (name == "hold_released" || name == "hold_converted") {
    if (name == "hold_converted") listing.sold += listing.reserved[event.checkout];
    listing.reserved.erase(event.checkout);
  }
}

struct cart_event {
  user_id owner;
  std::uint32_t line;
  std::int64_t quantity;
  std::string title;
  money unit_price;
  checkout_id checkout;
  std::vector<old_line> lines;
};
RESALEHUB_DESCRIBE(cart_event, owner, line, quantity, title, unit_price, checkout, lines)

/// The one event of a cart whose `line` is not a number.
struct added_line_event {
  old_line line;
};
RESALEHUB_DESCRIBE(added_line_event, line)

void fold(old_cart& cart, std::string_view name, cart_event& event, instant at) {
  const auto line = std::ranges::find(cart.lines, event.line, &old_line::number);
  const bool has_line = line != cart.lines.end();
  if (name == "opened") {
    cart.owner = event.owner;
    cart.created_at = at;
  } else if (name == "quantity_set" && has_line) {
    line->quantity = event.quantity;
  } else if (name == "item_repriced" && has_line) {
    line->quantity = event.quantity;
    line->title = std::move(event.title);
    line->unit_price = event.unit_price;
  } else if (name == "item_removed" && has_line) {
    cart.lines.erase(line);
  } else if (name == "lines_bought") {
    cart.remove(event.lines);
    cart.bought_by.push_back(event.checkout);
  } else if (name == "completed") {
    cart.is_completed = true;
  }
}

struct checkout_event {
  user_id buyer;
  std::optional<cart_id> cart;
  std::vector<old_line> lines;
  money total;
  instant expires_at;
  std::string ending;
  order_group_id group;
  std::vector<old_placement> orders;
};
RESALEHUB_DESCRIBE(checkout_event, buyer, cart, lines, total, expires_at, ending, group, orders)

void fold(old_checkout& checkout, std::string_view name, checkout_event& event, instant at) {
  const auto move_to = [&](std::string_view status, std::string ending = "open") {
    checkout.status = status;
    checkout.ending = std::move(ending);
  };
  if (name == "started") {
    checkout.buyer = event.buyer;
    checkout.cart = event.cart;
    checkout.lines = std::move(event.lines);
    checkout.total = event.total;
    checkout.created_at = at;
    move_to("open");
  } else if (name == "reserving_started") {
    move_to("reserving");
  } else if (name == "reserved" || name == "payment_refused") {
    if (name == "reserved") checkout.expires_at = event.expires_at;
    move_to("reserved");
  } else if (name == "payment_started") {
    ++checkout.attempt;
    move_to("awaiting_payment");
  } else if (name == "voiding_started") {
    move_to("voiding", event.ending);
  } else if (name == "releasing_started") {
    move_to("releasing", event.ending);
  } else if (name == "cancel_asked" && checkout.ending == "open") {
    checkout.ending = "cancelled";
  } else if (name == "payment_captured") {
    checkout.group = event.group;
    checkout.orders = std::move(event.orders);
    checkout.captured_at = at;
    move_to("completing");
  } else if (name == "reopened") {
    move_to("open");
  } else if (name == "expired" || name == "cancelled" || name == "completed") {
    if (name != "expired") checkout.expires_at.reset();
    move_to(name);
  }
}

struct charge_event {
  std::string outcome;
};
RESALEHUB_DESCRIBE(charge_event, outcome)

void fold(old_charge& charge, std::string_view, charge_event& event, instant at) {
  if (event.outcome == "captured") charge.captured_at = at;
}

struct room_event {
  listing_id about;
  user_id buyer;
  user_id seller;
  user_id sender;
  user_id member;
  std::uint64_t seq;
};
RESALEHUB_DESCRIBE(room_event, about, buyer, seller, sender, member, seq)

void fold(old_room& room, std::string_view name, room_event& event, instant at) {
  const auto& author = name == "posted" ? event.sender : event.member;
  auto& read_seq = author == room.buyer ? room.buyer_read_seq : room.seller_read_seq;
  if (name == "opened") {
    room.listing = event.about;
    room.buyer = event.buyer;
    room.seller = event.seller;
    room.created_at = at;
  } else if (name == "posted") {
    if (read_seq == room.last_seq) read_seq = event.seq;
    room.last_seq = event.seq;
  } else if (name == "read_marked") {
    read_seq = event.seq;
  }
}

template <class Event, class Entity>
bool fold_packed(Entity& entity, const old_event& stored) {
  Event event{};
  if (!unpack(stored.members, event)) return false;
  fold(entity, stored.name, event, stored.at);
  return true;
}

template <class Event, class Entity>
result<Entity> fold_history(const old_store& store, const entity_id& id, Entity entity,
                            bool is_first_only = false) {
  const auto visit = [&](const old_event& stored) { return fold_packed<Event>(entity, stored); };
  TRY(version, store.visit_events(id, visit, is_first_only));
  entity.version = version;
  return entity;
}

}  // namespace

void old_cart::remove(const std::vector<old_line>& bought) {
  for (const auto& one : bought)
    for (auto& line : lines)
      if (line.listing_id == one.listing_id) line.quantity -= one.quantity;
  std::erase_if(lines, [](const old_line& line) { return line.quantity <= 0; });
}

result<old_person> read_person(const old_store& store, const user_id& id) {
  return fold_history<person_event>(store, id, old_person{.id = id});
}

result<user_id> read_owner_of_address(const old_store& store, const std::string& email) {
  const entity_id id{"eml", derive_slot("email", email), derive_ulid("email", email)};
  TRY(claim, fold_history<claim_event>(store, id, old_claim{}));
  return claim.owner;
}

result<old_listing> read_listing(const old_store& store, const listing_id& id, bool is_first_only) {
  return fold_history<listing_event>(store, id, old_listing{.id = id}, is_first_only);
}

result<old_cart> read_cart(const old_store& store, const cart_id& id) {
  old_cart cart{.id = id};
  const auto visit = [&](const old_event& stored) {
    if (stored.name != "item_added") return fold_packed<cart_event>(cart, stored);
    added_line_event event{};
    if (!unpack(stored.members, event)) return false;
    cart.lines_made = event.line.number;
    cart.lines.push_back(std::move(event.line));
    return true;
  };
  TRY(version, store.visit_events(id, visit));
  cart.version = version;
  return cart;
}

result<old_checkout> read_checkout(const old_store& store, const checkout_id& id) {
  return fold_history<checkout_event>(store, id, old_checkout{.id = id});
}

result<old_charge> read_charge(const old_store& store, const checkout_id& checkout,
                               std::uint32_t attempt) {
  const auto key = to_text(checkout) + '/' + std::to_string(attempt);
  const entity_id id{"pay", derive_slot("charge", key), derive_ulid("charge", key)};
  return fold_history<charge_event>(store, id, old_charge{});
}

result<old_room> read_room(const old_store& store, const room_id& id) {
  return fold_history<room_event>(store, id, old_room{.id = id});
}

}  // namespace resalehub::format2
