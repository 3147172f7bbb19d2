#include "app/format2/market_export.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>

#include "app/stop_signals.hpp"
#include "base/encoding/json.hpp"
#include "gateway/api/market/import/cart_record.hpp"
#include "gateway/api/market/import/checkout_record.hpp"
#include "gateway/api/market/import/conversation_record.hpp"
#include "gateway/api/market/import/listing_record.hpp"
#include "gateway/api/market/import/message_record.hpp"
#include "gateway/api/market/import/person_record.hpp"

namespace resalehub::format2 {
namespace {

namespace records = market_import;

/// Sets a bounded member of a record. The import checks the bounds.
template <class Bounded, class Value>
void set_member(Bounded& member, Value&& value) {
  member.value = std::forward<Value>(value);
}
template <class Bounded, class Value>
void set_member(std::optional<Bounded>& member, Value&& value) {
  member.emplace().value = std::forward<Value>(value);
}

records::past_money past_money_of(const money& value) {
  records::past_money written;
  set_member(written.amount, value.amount);
  set_member(written.currency, value.currency.text());
  return written;
}

class market_exporter {
 public:
  market_exporter(old_store& store, const std::filesystem::path& path, const backup_ports& ports)
      : store_(store),
        market_(store, ports.clock.now()),
        signals_(ports.signals),
        path_(path),
        file_(path, std::ios::binary) {}

  result<export_summary> run() {
    records::market_record header;
    set_member(header.format, 1);
    set_member(header.source, "format-2");
    header.own_ids = true;
    write(header);
    TRY_VOID(visit_all(&market_exporter::settle_person));
    TRY_VOID(visit_all(&market_exporter::export_checkout));
    TRY_VOID(visit_all(&market_exporter::export_person));
    TRY_VOID(visit_all(&market_exporter::export_listing));
    TRY_VOID(visit_all(&market_exporter::export_cart));
    TRY_VOID(visit_all(&market_exporter::export_room));
    write(records::end_record{.records = lines_ - 1});
    file_.close();
    TRY_VOID(check_file());
    summary_.work = market_.work();
    return summary_;
  }

 private:
  template <class Id>
  result<done> visit_all(result<done> (market_exporter::*step)(const Id&)) {
    return store_.visit_entities(Id::kind, [&](const entity_id& id) -> result<done> {
      if (!signals_.pause({})) return problem{code::internal, "A signal has stopped the command."};
      TRY_VOID((this->*step)(Id{id}));
      return check_file();
    });
  }

  template <class Record>
  void write(const Record& record) {
    file_ << to_json(record) << '\n';
    ++lines_;
  }

  result<done> check_file() const {
    if (!file_.fail()) return done{};
    return problem{code::internal, "The file " + path_.string() +
                                       " cannot be written: " + std::strerror(errno) + "."};
  }

  done leave_out() {
    ++summary_.left_out;
    return {};
  }

  result<done> settle_person(const user_id& id) { return market_.settle_person(id); }

  result<done> export_person(const user_id& id) {
    if (!market_.has_person(id)) return done{};
    TRY(person, market_.person(id));
    records::person_record record;
    set_member(record.id, to_text(id));
    set_member(record.email, person.email);
    set_member(record.display_name, person.display_name);
    set_member(record.password_hash, person.password_hash);
    record.created_at = person.created_at;
    record.seller = person.sells;
    record.version = person.version;
    record.open_cart = person.cart;
    record.sessions_started = person.sessions_started;
    auto& sessions = record.sessions.emplace();
    for (const auto& [number, session] : person.sessions)
      sessions.push_back({.number = number,
                          .generation = session.generation,
                          .started_at = session.started_at,
                          .refreshed_at = session.refreshed_at});
    write(record);
    return done{};
  }

  result<done> export_listing(const listing_id& id) {
    TRY(found, market_.listing(id));
    if (!market_.has_person(found.seller)) return leave_out();
    records::listing_record record;
    set_member(record.id, to_text(id));
    set_member(record.seller, to_text(found.seller));
    set_member(record.title, found.title);
    set_member(record.description, found.description);
    set_member(record.category, found.category);
    record.condition = enum_from_name<listing::condition>(found.condition);
    set_member(record.price, found.price);
    set_member(record.quantity, found.quantity);
    set_member(record.sold, found.sold);
    record.status = enum_from_name<records::listing_status>(found.status);
    record.created_at = found.created_at;
    record.updated_at = found.updated_at;
    record.published_at = found.published_at;
    record.version = found.version;
    write(record);
    if (found.status != "removed") summary_.listings.count(found.category, found.price.currency);
    return done{};
  }

  result<done> export_cart(const cart_id& id) {
    TRY(found, market_.cart(id));
    if (!market_.has_person(found.owner)) return leave_out();
    records::cart_record record;
    set_member(record.id, to_text(id));
    set_member(record.owner, to_text(found.owner));
    record.status =
        found.is_completed ? records::cart_status::completed : records::cart_status::open;
    set_member(record.last_line_number, found.lines_made);
    record.version = found.version;
    for (const auto& line : found.lines) {
      TRY(has_listing, market_.has_listing(line.listing_id));
      if (!has_listing) {
        leave_out();
        continue;
      }
      auto& written = record.lines.emplace_back();
      set_member(written.listing, to_text(line.listing_id));
      set_member(written.quantity, line.quantity);
      set_member(written.unit_price, line.unit_price);
      set_member(written.title, line.title);
      set_member(written.number, line.number);
    }
    write(record);
    return done{};
  }

  /// Also writes the orders: a paid checkout has all that they have, even before they are placed.
  result<done> export_checkout(const checkout_id& id) {
    TRY(found, market_.settle_checkout(id));
    if (!market_.has_person(found.buyer)) return leave_out();
    records::checkout_record record;
    set_member(record.id, to_text(id));
    set_member(record.buyer, to_text(found.buyer));
    record.cart = found.cart;
    record.created_at = found.created_at;
    record.status = enum_from_name<records::past_checkout_status>(found.status).value();
    record.reservation_expires_at = found.expires_at;
    record.order_group_id = found.group;
    set_member(record.version, static_cast<std::int64_t>(found.version));
    if (found.group) record.orders.emplace();
    for (const auto& placement : found.orders) {
      TRY_VOID(export_order(found, placement));
      set_member(record.orders->emplace_back(), to_text(placement.order_id));
    }
    for (const auto& line : found.lines) {
      TRY(has_listing, market_.has_listing(line.listing_id));
      if (!has_listing) return leave_out();
      auto& written = record.lines.emplace_back();
      set_member(written.number, line.number);
      set_member(written.listing, to_text(line.listing_id));
      set_member(written.seller, to_text(line.seller_id));
      set_member(written.title, line.title);
      set_member(written.quantity, line.quantity);
      written.unit_price = past_money_of(line.unit_price);
    }
    write(record);
    return done{};
  }

  result<done> export_order(const old_checkout& paid, const old_placement& placement) {
    if (!market_.has_person(placement.seller)) return leave_out();
    records::order_record record;
    set_member(record.id, to_text(placement.order_id));
    set_member(record.buyer, to_text(paid.buyer));
    set_member(record.seller, to_text(placement.seller));
    record.placed_at = paid.captured_at;
    record.status = records::past_order_status::paid;
    record.checkout_id = paid.id;
    record.order_group_id = paid.group;
    set_member(record.version, 1);
    for (const auto& line : paid.lines) {
      if (line.seller_id != placement.seller) continue;
      TRY(has_listing, market_.has_listing(line.listing_id));
      auto& written = record.lines.emplace_back();
      set_member(written.number, line.number);
      if (has_listing) set_member(written.listing, to_text(line.listing_id));
      set_member(written.title, line.title);
      set_member(written.quantity, line.quantity);
      written.unit_price = past_money_of(line.unit_price);
    }
    write(record);
    return done{};
  }

  result<done> export_room(const room_id& id) {
    TRY(found, read_room(store_, id));
    TRY(has_listing, market_.has_listing(found.listing));
    if (!has_listing || !market_.has_person(found.buyer)) return leave_out();
    records::conversation_record record;
    set_member(record.id, to_text(id));
    set_member(record.buyer, to_text(found.buyer));
    set_member(record.seller, to_text(found.seller));
    set_member(record.listing, to_text(found.listing));
    record.created_at = found.created_at;
    record.buyer_read_seq = found.buyer_read_seq;
    record.seller_read_seq = found.seller_read_seq;
    record.last_seq = found.last_seq;
    record.version = found.version;
    write(record);
    return store_.visit_rows(id, "messages/" + to_text(id),
                             [&](std::string_view json) { return export_message(id, json); });
  }

  result<done> export_message(const room_id& room, std::string_view json) {
    const auto message = from_json<old_message>(json);
    if (!message) return problem{code::internal, "A message of " + to_text(room) + " is damaged."};
    records::message_record record;
    set_member(record.id, to_text(message->id));
    set_member(record.conversation, to_text(room));
    set_member(record.sender, to_text(message->sender_id));
    set_member(record.text, message->text);
    record.created_at = message->created_at;
    record.seq = message->seq;
    set_member(record.client_msg_id, message->client_msg_id);
    write(record);
    return done{};
  }

  old_store& store_;
  settled_market market_;
  stop_signals& signals_;
  const std::filesystem::path path_;
  std::ofstream file_;
  std::uint64_t lines_ = 0;
  export_summary summary_{};
};

}  // namespace

result<export_summary> write_market_file(old_store& store, const std::filesystem::path& path,
                                         const backup_ports& ports) {
  return market_exporter{store, path, ports}.run();
}

}  // namespace resalehub::format2
