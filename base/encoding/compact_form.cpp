/// The compact form of packed bytes (message_pack.hpp declares the functions). It is the sequence
/// of MessagePack's items, in which a well-known name is its number and a repeated id, time or text
/// refers to its first occurrence. An item is a scalar, or the header of a map or an array.
///
///   compact := 0xC1 item*
///   item    := 0x20..0x7F | 0xE0..0xFF     one of the first 128 names
///            | 0xD4..0xD7 u8               one of the other names
///            | 0xC7 u8                     the remembered item that has this many after it
///            | 0xC8 item* 0xC9             a string that contains a packed struct
///            | 0xC1 u8                     a small number whose own byte stands for a name
///            | an item of MessagePack      remembered if it has 5 to 80 bytes

#include <algorithm>
#include <array>
#include <cstring>
#include <sstream>
#include <vector>

#include "base/data_format.hpp"
#include "base/encoding/compact_names.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub {
namespace {

// Stored rows contain the numbers of these names. So the lists never change, and names that are
// appended need a new data format. A name that is missing only takes more space.
constexpr const char* one_byte_names = R"(
  EUR account accounts address allowed_actions amount appended armed at attempt authorized available
  buyer buyer_fee buyer_id buyer_line_total buyer_unit_price by bytes captured cart.updated cart_id
  category cause change channel channels checkout checkout_id command commission commission_bp
  coupons created created_at currency data deadline_at disarmed discount display_name due email
  entity entries events failed_attempts fingerprint given group hold hold_ms holder
  holds_until_completed id inbox items keys kind last_seq line line_total lines link listing_id
  locale mailing name notice notices notified number open order order.paid order.placed
  order_group.created order_group_id order_version orders owner partition payment pending placed_at
  position quantity queued_send reason receive_ms recipient refused replayed reservation.converted
  reservation.held reserved return_ms round row seller seller_gets seller_id seq ship_ms shipments
  sold source stage state status step step_finished stored tag terms time_zone timers title to topic
  total totals type unit_price unlisted user values version
)";
constexpr const char* two_byte_names = R"(
  CHF GBP USD accept_price accepted account_ref add_coupon add_item archived available_at body book
  booked buyer_price cancel capture capture_requested carrier cart cart_claimed cart_closed
  cart_emptied cart_opened case_id changes charge_started chargeback chargebacks checkout.completed
  checkout.started claim claimed classified client_msg_id close_cart code complete complete_cart
  completed condition convert cost creation_request decline_code delivered delivery delivery_fee
  delta description destination details discounts earning earning.available email_key entry
  expire_reservation expires_at extend fields first_sales frozen held holds identified image
  is_idempotent is_of_guest is_open is_payment_clearing is_seller_restricted is_withheld item_added
  last_changed_seq last_line_number last_message latest line_held line_id line_shipping lines_bought
  list_version listing listing.created listing.published made_at main_currency member merge message
  method move_to_cart muted next next_payout_at offer offer_id opened order.accepted order.completed
  order.delivered order.received order.shipped order_id order_ids paid payment.authorized
  payment.captured payment_captured payment_id payment_method payment_started payout payout_id phase
  pickup_code pictures place_order placed port posted price problems provider provider_ref published
  published_at purchase queued_call read_seq received reference refund_id refunded refunds rejection
  release_target remind remove_coupon remove_item report reported request requested requirements
  reservation_converted reservation_expires_at reservation_ms reserve reserving_since
  reserving_started restock returned revision room.unread room_id sale save_for_later saved
  saved_for_later screening sender sender_id set_quantity shares shipment shipped shipping
  shipping_options standard standing started started_at stock_reserved subject text tracking_number
  unread until update updated_at url waiting waits_for_funds watching
)";
struct added_names {
  std::uint32_t since_format;
  const char* names;
};
constexpr added_names later_names[] = {{.since_format = 8, .names = R"(
  counts declines declines_max goods has_asked_network lease lease_asked lease_ended lease_granted
  leased leases may_pay network newcomer pieces quota regular replaced rival trust used window_end
)"},
                                       {.since_format = 9, .names = R"(
  bought buyer_check_started buyer_checked counted coupon_budget edition emptied fees ignored_answer
  is_view key label new_listing postage_without_fee quick_sale safeguards sale_noted stock_ran_out
  strikes updated value wanted
)"}};

// MessagePack has these bytes for extensions, which this program does not use.
enum compact_tag : std::uint8_t {
  escaped_number = 0xC1,
  repeated_item = 0xC7,
  struct_begin = 0xC8,
  struct_end = 0xC9,
  two_byte_name_first = 0xD4,
  two_byte_name_last = 0xD7,
};
constexpr std::size_t one_byte_name_count = 128;
constexpr std::size_t nested_structs_max = 4;

constexpr bool is_one_byte_name(std::uint8_t tag) {
  return (tag >= 0x20 && tag < 0x80) || tag >= 0xE0;
}
constexpr std::size_t number_of_name_tag(std::uint8_t tag) {
  return tag - (tag < 0x80 ? 0x20u : 0x80u);
}
constexpr char tag_of_name_number(std::size_t number) {
  return static_cast<char>(number + (number < 0x60 ? 0x20 : 0x80));
}
std::uint8_t byte_at(std::string_view bytes, std::size_t at) {
  return static_cast<std::uint8_t>(bytes[at]);
}

struct packed_item {
  std::string_view bytes = {};  ///< empty if the item is cut off, a float or an extension
  std::size_t text_offset = 0;  ///< where the content of a string starts; otherwise 0
};

/// Like `first_item`, for an item of several bytes that is no short string.
packed_item first_long_item(std::string_view rest) {
  const auto tag = byte_at(rest, 0);
  std::size_t size = 1;
  std::size_t length_bytes = 0;
  if (tag >= 0xC4 && tag <= 0xC6) length_bytes = std::size_t{1} << (tag - 0xC4);
  else if (tag >= 0xCC && tag <= 0xD3) size += std::size_t{1} << (tag & 3u);
  else if (tag >= 0xD9 && tag <= 0xDB) length_bytes = std::size_t{1} << (tag - 0xD9);
  else if (tag >= 0xDC) size += std::size_t{2} << (tag & 1u);
  else return {};
  if (length_bytes >= rest.size()) return {};
  std::size_t length = 0;
  for (std::size_t i = 1; i <= length_bytes; ++i) length = length << 8 | byte_at(rest, i);
  size += length_bytes + length;
  if (size > rest.size()) return {};
  return {{rest.data(), size}, tag >= 0xD9 && tag <= 0xDB ? 1 + length_bytes : 0};
}

/// Returns the item with which `rest` starts. `rest` must not be empty.
inline packed_item first_item(std::string_view rest) {
  const auto tag = byte_at(rest, 0);
  if ((tag & 0xE0) == 0xA0) {
    const std::size_t size = 1 + (tag & 0x1Fu);
    return size <= rest.size() ? packed_item{{rest.data(), size}, 1} : packed_item{};
  }
  if (tag <= 0xC0 || tag >= 0xE0 || tag == 0xC2 || tag == 0xC3) return {{rest.data(), 1}};
  return first_long_item(rest);
}

/// Returns true if the item is a string as `put_text` writes it, and starts like a packed struct.
/// No text in UTF-8 starts with the header of a short map.
bool looks_like_struct(const packed_item& item) {
  const auto size = item.bytes.size() - item.text_offset;
  if (item.text_offset == 0 || size == 0) return false;
  const auto first = byte_at(item.bytes, item.text_offset);
  if ((first & 0xF0) != 0x80 &&
      (first != 0xDE || size < 3 || item.bytes[item.text_offset + 1] != 0))
    return false;
  if (size < 32) return item.text_offset == 1;
  return item.text_offset == (size <= 0xFF ? 2u : (size <= 0xFFFF ? 3u : 5u));
}

/// The first and the last bytes of an item, which identify one of up to 16 bytes. They only help to
/// find items: the stored form does not depend on them.
struct item_ends {
  std::uint64_t first = 0;
  std::uint64_t last = 0;

  friend bool operator==(const item_ends&, const item_ends&) = default;
  std::size_t hash() const {
    constexpr std::uint64_t odd = 0x9E3779B97F4A7C15;
    return (first * odd + last) * odd >> 48;
  }
};

template <class Word>
item_ends load_ends(std::string_view item) {
  Word first = 0;
  Word last = 0;
  std::memcpy(&first, item.data(), sizeof first);
  std::memcpy(&last, item.data() + item.size() - sizeof last, sizeof last);
  return {first, last};
}

/// The item must have two bytes or more.
inline item_ends ends_of(std::string_view item) {
  if (item.size() >= 8) return load_ends<std::uint64_t>(item);
  return item.size() >= 4 ? load_ends<std::uint32_t>(item) : load_ends<std::uint16_t>(item);
}

/// The packed names by their numbers. The two empty ids count as names.
class well_known_names {
 public:
  well_known_names() {
    add_words(one_byte_names);
    check(items_.size() == one_byte_name_count, "each tag for a name has a name");
    pack(items_.emplace_back(), entity_id{});
    pack(items_.emplace_back(), id<0>{});
    add_words(two_byte_names);
    formats_.resize(items_.size());
    for (const auto& [format, names] : later_names) {
      add_words(names);
      formats_.resize(items_.size(), format);
    }
    for (const auto& item : items_) {
      ends_.push_back(ends_of(item));
      slots_[find_slot(item, ends_.back())] = static_cast<std::uint16_t>(ends_.size());
    }
  }

  static const well_known_names& all() {
    static const well_known_names names;
    return names;
  }
  /// Returns the number of the name plus 1, or 0 if the item is no name in this format.
  std::size_t find(std::string_view item, const item_ends& ends, std::uint32_t format) const {
    const std::size_t found = slots_[find_slot(item, ends)];
    return found != 0 && formats_[found - 1] <= format ? found : 0;
  }
  /// Returns an empty text for an unknown number.
  std::string_view at(std::size_t number) const {
    return number < items_.size() ? items_[number] : std::string_view{};
  }

 private:
  void add_words(const char* list) {
    std::istringstream words(list);
    for (std::string word; words >> word;) packing::put_text(items_.emplace_back(), word);
  }
  std::size_t find_slot(std::string_view item, const item_ends& ends) const {
    const auto is_item = [&](std::size_t number) {
      return ends_[number] == ends && items_[number].size() == item.size() &&
             (item.size() <= sizeof ends || items_[number] == item);
    };
    auto slot = ends.hash() % slots_.size();
    while (slots_[slot] != 0 && !is_item(slots_[slot] - 1u)) slot = (slot + 1) % slots_.size();
    return slot;
  }

  std::vector<std::string> items_;
  std::vector<item_ends> ends_;
  std::vector<std::uint32_t> formats_;  ///< the first format of each name; 0: every format
  std::array<std::uint16_t, 4096> slots_{};
};

/// The last 256 items that a later one may refer to. The limit on their size bounds how much a
/// damaged value can grow.
class remembered_items {
 public:
  static bool accepts(std::string_view item) { return item.size() >= 5 && item.size() <= 80; }
  void add(std::string_view item) { items_[count_++ % items_.size()] = item; }
  std::size_t count() const { return count_; }
  /// Returns an empty text if there is no item that has this many after it.
  std::string_view before(std::size_t later_items) const {
    if (later_items >= std::min(count_, items_.size())) return {};
    return items_[(count_ - 1 - later_items) % items_.size()];
  }

 private:
  std::array<std::string_view, 256> items_;
  std::size_t count_ = 0;
};

class compact_writer {
 public:
  /// No item takes more than twice its bytes.
  compact_writer(std::size_t packed_bytes, std::uint32_t format)
      : format_(format), out_(1 + 2 * packed_bytes, compact_marker) {}

  /// Returns false if the bytes, or a string that looks like a struct, are no sequence of items.
  bool add_items(std::string_view rest, std::size_t depth) {
    while (!rest.empty()) {
      const auto item = first_item(rest);
      if (item.bytes.empty()) return false;
      rest.remove_prefix(item.bytes.size());
      if (item.bytes.size() == 1) {
        if (is_one_byte_name(byte_at(item.bytes, 0))) add_byte(escaped_number);
        out_[size_++] = item.bytes[0];
      } else if (depth < nested_structs_max && looks_like_struct(item)) {
        add_byte(struct_begin);
        if (!add_items(item.bytes.substr(item.text_offset), depth + 1)) return false;
        add_byte(struct_end);
      } else {
        add_scalar(item.bytes);
      }
    }
    return true;
  }

  std::string take() && {
    out_.resize(size_);
    return std::move(out_);
  }

 private:
  void add_byte(std::size_t byte) { out_[size_++] = static_cast<char>(byte); }

  void add_scalar(std::string_view item) {
    const auto ends = ends_of(item);
    if (const auto found = names_.find(item, ends, format_); found != 0) return add_name(found - 1);
    if (remembered_items::accepts(item)) {
      auto& count_with_item = counts_[ends.hash() % counts_.size()];
      const auto later_items = static_cast<std::uint16_t>(remembered_.count() - count_with_item);
      if (remembered_.before(later_items) == item) {
        add_byte(repeated_item);
        return add_byte(later_items);
      }
      remembered_.add(item);
      count_with_item = static_cast<std::uint16_t>(remembered_.count());
    }
    size_ += item.copy(out_.data() + size_, item.size());
  }

  void add_name(std::size_t number) {
    if (number < one_byte_name_count) {
      out_[size_++] = tag_of_name_number(number);
      return;
    }
    add_byte(two_byte_name_first + ((number - one_byte_name_count) >> 8));
    add_byte((number - one_byte_name_count) & 0xFF);
  }

  const well_known_names& names_ = well_known_names::all();
  const std::uint32_t format_;
  std::string out_;
  std::size_t size_ = 1;
  remembered_items remembered_;
  /// By the hash of an item: the count of remembered items just after it was added.
  std::array<std::uint16_t, 1024> counts_{};
};

class compact_reader {
 public:
  explicit compact_reader(std::string_view items) : rest_(items) {}

  /// Appends the items up to the end of the bytes or, in a nested struct, of that struct. Returns
  /// false if they are damaged.
  bool read_items(std::string& out, std::size_t depth) {
    while (!rest_.empty()) {
      const auto tag = byte_at(rest_, 0);
      if (tag == struct_begin || tag == struct_end) {
        rest_.remove_prefix(1);
        if (tag == struct_end) return depth > 0;
        std::string nested;
        if (depth == nested_structs_max || !read_items(nested, depth + 1)) return false;
        packing::put_text(out, nested);
      } else {
        const auto item = read_item(tag);
        if (item.empty()) return false;
        out.append(item);
      }
    }
    return depth == 0;
  }

 private:
  std::string_view take(std::size_t size) {
    const auto taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    return taken;
  }

  /// Returns the packed item, or an empty text if it is damaged.
  std::string_view read_item(std::uint8_t tag) {
    if (is_one_byte_name(tag)) {
      take(1);
      return names_.at(number_of_name_tag(tag));
    }
    const bool is_name = tag >= two_byte_name_first && tag <= two_byte_name_last;
    if (is_name || tag == escaped_number || tag == repeated_item) {
      const auto second = take(2).substr(1);
      if (second.empty() || tag == escaped_number) return second;
      if (tag == repeated_item) return remembered_.before(byte_at(second, 0));
      return names_.at(one_byte_name_count + (std::size_t{tag} - two_byte_name_first) * 256 +
                       byte_at(second, 0));
    }
    const auto item = take(first_item(rest_).bytes.size());
    if (remembered_items::accepts(item)) remembered_.add(item);
    return item;
  }

  const well_known_names& names_ = well_known_names::all();
  std::string_view rest_;
  remembered_items remembered_;
};

}  // namespace

std::string to_compact_form(std::string packed_bytes) {
  return to_compact_form(std::move(packed_bytes), oldest_data_format);
}

std::string to_compact_form(std::string packed_bytes, std::uint32_t format) {
  // If a string only looks like a struct, such as a hash, the second attempt opens no string.
  for (const auto depth : {std::size_t{0}, nested_structs_max})
    if (compact_writer writer{packed_bytes.size(), format}; writer.add_items(packed_bytes, depth))
      return std::move(writer).take();
  return packed_bytes;
}

bool expand_compact_form(std::string_view& bytes, std::string& buffer) {
  if (!bytes.starts_with(compact_marker)) return true;
  buffer.clear();
  buffer.reserve(4 * bytes.size());
  if (!compact_reader{bytes.substr(1)}.read_items(buffer, 0)) return false;
  bytes = buffer;
  return true;
}

}  // namespace resalehub
