#include "storage/log_dictionary.hpp"

#include <sstream>
#include <string>

namespace resalehub {
namespace {

/// Pieces of events, commands and rows in MessagePack. A word stands for a short string, and `#`
/// with two hexadecimal digits for one byte, such as the header of a map.
constexpr const char* packed_pieces = R"(
  #81 opened #84 id #c4 #12 main_currency EUR is_of_guest #c2 #81 cart_opened #81 cart_id #c4 #12
  #81 item_added #81 line #86 number listing_id #c4 #12 seller_id #c4 #12 title quantity #01
  unit_price #82 amount currency EUR total #82 amount #81 started checkout #c4 #12 buyer #c4 #12
  seller #c4 #12 lines offer #c0 coupons #90 line_shipping #80 shipments #90 address #c0 terms #85
  commission_bp ship_ms receive_ms return_ms hold_ms creation_request #81 claimed #81 claim #82
  #81 cart_claimed #80 #81 reserving_started #84 waiting #82 request expires_at #cf payment_method
  #81 hold #85 round #01 shipping_options #90 tag #83 kind hold attempt #00 number #81 available
  #81 stock_reserved #84 holder #c4 #16 #81 line_held #81 line #81 reserved #80 #81 convert #81
  #81 expire_reservation #81 round #81 payment_started #82 waiting method shares #91 #82 order
  started_at #81 charge_started #81 requested #84 checkout_id #81 identified #81 reference
  #81 authorized #80 #81 capture_requested #80 #81 captured #80 #81 payment_captured #83 group
  orders #91 #82 order_id #81 placed payment #c4 #12 placed_at #cf discounts #80 delivery standard
  delivery_fee pickup_code armed #91 #82 name next due #cf #81 remind #81 due #81 cart_emptied #80
  #81 step_finished #81 step #83 kind place_order attempt complete_cart close_cart #81 lines_bought
  #81 completed #81 checkout #81 cart_closed #80 returned #81 report #87 order_version commission
  stage open available_at #81 reported #81 held #81 booked #82 currency change #83 pending frozen
  #85 source #c4 #16 reason capture sale #82 entries #90 transactions #83 account provider owner
  #83 account payment owner #83 account seller owner #83 account commission owner #c4 #16
  notice #83 name values link channels #92 inbox email created_at #cf #81 notified #80 notices
  #81 stored channel email recipient locale unlisted keys #c0 mailing #82 user topic orders
  failed_attempts #81 appended #83 partition last_seq cart.updated checkout.started
  checkout.completed payment.authorized payment.captured order.placed order.paid
  order_group.created #88 type entity #c4 #16 version data accounts #90 position seq
  #81 queued_send #83 to #c4 #16 command #83 version #00 state #a0 timers #90 fingerprint #00
  given #84 bytes #a0 created #c2 version replayed #c2 refused #c0 row #c0 #86 at #cf #00 #00 #01
  by #c4 #16 events #91 currency EUR armed #90 disarmed #90 cause
)";

/// Pieces of stored responses and of public events in JSON.
constexpr const char* json_pieces =
    R"({"id":"crt_","status":"open","lines":[{"id":"1","listing_id":"lst_","seller_id":"usr_",)"
    R"("title":"","quantity":1,"unit_price":{"amount":0,"currency":"EUR"},"seller":{"id":"usr_",)"
    R"("display_name":""},"line_total":{"amount":0,"currency":"EUR"}}],"saved_for_later":[],)"
    R"("coupons":[],"problems":[],"totals":{"items":{"amount":0,"currency":"EUR"},"discount":)"
    R"({"amount":0,"currency":"EUR"},"total":{"amount":0,"currency":"EUR"}},"version":1,)"
    R"("allowed_actions":["add_item","set_quantity","accept_price","remove_item",)"
    R"("save_for_later","move_to_cart","add_coupon","remove_coupon","merge"]})"
    R"({"id":"chk_","status":"reserved","lines":[],"offer_id":null,"coupons":[],"shipments":[],)"
    R"("address":null,"requirements":[],"totals":{"items":{"amount":0,"currency":"EUR"},)"
    R"("shipping":{}},"reservation_expires_at":null,"order_group_id":null,"order_ids":[],)"
    R"("payment_id":null,"created_at":"","allowed_actions":["reserve","complete","cancel",)"
    R"("update","extend"]}{"cart_id":"crt_"}{"buyer_id":"usr_","checkout_id":"chk_","status":)"
    R"("authorized","amount":{"amount":0,"currency":"EUR"},"by":"buyer","deadline_at":""})"
    R"({"order_group_id":"grp_","order_ids":["ord_"],"payment_id":"pay_"})"
    R"({"available":0,"reserved":0,"sold":0})";

std::string make_dictionary() {
  constexpr std::size_t short_string_header = 0xa0;
  std::string bytes = json_pieces;
  std::istringstream words(packed_pieces);
  for (std::string word; words >> word;) {
    if (word.starts_with('#')) bytes += static_cast<char>(std::stoi(word.substr(1), nullptr, 16));
    else bytes += static_cast<char>(short_string_header + word.size()) + word;
  }
  return bytes;
}

}  // namespace

std::string_view log_dictionary() {
  static const std::string bytes = make_dictionary();
  return bytes;
}

}  // namespace resalehub
