#include "gateway/api/market/import/order_record.hpp"

#include "actors/market/delivery_table.hpp"
#include "actors/trade/order/order_adoption.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/trade/past_lines.hpp"
#include "gateway/api/market/import/listing_record.hpp"
#include "gateway/api/market/import/person_record.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub::market_import {
namespace {

result<sale_line> line_of_order(const record_context& context, const order_line_record& written,
                                std::size_t position, const user_id& seller, const order_id& id) {
  const auto at = "/lines/" + std::to_string(position);
  TRY(unit_price, money_of(written.unit_price, at + "/unit_price"));
  TRY_VOID(check_own_member(context, at + "/number", written.number.has_value()));
  // A line without a listing gets the id of one that does not exist, as after a removal.
  sale_line line{
      .number = static_cast<std::uint32_t>(
          written.number ? written.number->value : static_cast<std::int64_t>(position) + 1),
      .item = {.listing_id = {seller.slot, derive_ulid("lost listing", to_text(id), at)},
               .seller_id = seller,
               .title = written.title.value,
               .quantity = written.quantity ? written.quantity->value : 1,
               .unit_price = unit_price}};
  const bool is_foreign = !context.has_own_ids();
  if (const auto wrong =
          is_foreign ? validate_text(line.item.title, 1, written.title.max, text_form::title)
                     : std::nullopt)
    return invalid_field(at + "/title", wrong->code, wrong->detail);
  if (!written.listing) return line;
  const auto& listed = *context.find(record_type::listing, *written.listing);
  TRY(facts, decode_packed<listing_facts>(listed.facts));
  if (facts.seller != seller)
    return invalid_field(at + "/listing", code::validation_failed, "belongs to another seller");
  line.item.listing_id = listing_id{listed.id};
  if (is_foreign && !facts.category.empty()) line.category = facts.category;
  return line;
}

result<std::int64_t> amount_of_order(const std::optional<past_money>& written, currency unit,
                                     const std::string& pointer) {
  if (!written) return std::int64_t{0};
  if (written->currency.value != unit.text())
    return invalid_field(pointer, code::currency_mismatch, "must be in " + unit.text());
  return written->amount.value;
}

std::optional<problem> spread_discount(std::int64_t discount, order::details& sold) {
  if (discount == 0) return std::nullopt;
  if (discount > sum_line_totals(sold.lines).value().amount)
    return invalid_field("/discount", code::out_of_range, "must not exceed the sum of the lines");
  std::vector<std::int64_t> weights;
  for (const auto& line : sold.lines)
    weights.push_back(line.item.unit_price.amount * line.item.quantity);
  const auto parts = ledger::split(discount, weights);
  for (std::size_t n = 0; n < parts.size(); ++n)
    sold.discounts[sold.lines[n].number].seller = parts[n];
  return std::nullopt;
}

/// Call this when `past` has its lines and its status.
std::optional<problem> add_amounts_of_order(const order_record& record, order::past_order& past) {
  auto& sold = past.details;
  const auto unit = sold.lines.empty() ? currency{} : sold.lines.front().item.unit_price.currency;
  TRY_VOID(check_past_lines(sold.lines, unit));
  TRY(shipping, amount_of_order(record.shipping, unit, "/shipping"));
  TRY(buyer_fee, amount_of_order(record.buyer_fee, unit, "/buyer_fee"));
  TRY(discount, amount_of_order(record.discount, unit, "/discount"));
  TRY(total, amount_of_order(record.total, unit, "/total"));
  TRY(refunded, amount_of_order(record.refunded, unit, "/refunded"));
  TRY(commission, amount_of_order(record.commission, unit, "/commission"));
  TRY_VOID(spread_discount(discount, sold));
  sold.delivery_fee = shipping;
  sold.total = {record.total ? total : order::total_by_lines(sold) + buyer_fee, unit};
  const bool is_undone =
      past.status == order::phase::cancelled || past.status == order::phase::refunded;
  past.amounts.buyer_fee = buyer_fee;
  past.amounts.refunded = is_undone && !record.refunded ? sold.total.amount : refunded;
  if (record.commission) past.amounts.commission = commission;
  return std::nullopt;
}

/// The postal code is not checked: no parcel will go to this address.
std::optional<problem> check_members_of_order(const record_context& context,
                                              const order_record& record) {
  TRY_VOID(check_own_member(context, "/checkout_id", record.checkout_id.has_value()));
  TRY_VOID(check_own_member(context, "/order_group_id", record.order_group_id.has_value()));
  TRY_VOID(check_own_member(context, "/version", record.version.has_value()));
  if (context.has_own_ids()) return std::nullopt;
  if (record.address && !market::is_country_code(record.address->country.value))
    return invalid_field("/address/country", code::validation_failed,
                         "must be the two capital letters of a country, such as DE");
  TRY_VOID(check_past_time(context, "/placed_at", record.placed_at));
  return check_past_time(context, "/status_at", record.status_at);
}

result<order::past_order> past_order_in(const record_context& context, const order_record& record,
                                        const order_id& id) {
  TRY_VOID(check_members_of_order(context, record));
  const auto status = record.status.value_or(past_order_status::completed);
  const auto checkout = record.checkout_id.value_or(checkout_id{id.slot, id.unique});
  order::past_order past{
      .checkout = checkout,
      .details = {.group = record.order_group_id.value_or(order::group_of(checkout)),
                  .payment = {},
                  .buyer = context.id_of<user_id>(record_type::person, record.buyer),
                  .seller = context.id_of<user_id>(record_type::person, record.seller),
                  .lines = {},
                  .delivery = record.delivery.value_or(shipping_method::standard),
                  .total = {},
                  .placed_at = record.placed_at},
      .status = enum_from_name<order::phase>(name_of(status)).value(),
      .status_at = record.status_at,
      .shipment = record.shipment};
  auto& sold = past.details;
  if (!facts_of_person(context, record.buyer).is_deleted()) sold.address = record.address;
  for (const auto& written : record.lines) {
    TRY(line, line_of_order(context, written, sold.lines.size(), sold.seller, id));
    sold.lines.push_back(std::move(line));
  }
  TRY_VOID(add_amounts_of_order(record, past));
  TRY_VOID(order::check_past_order(id, past));
  // A checkout has the same limit, so that the totals of a day cannot overflow.
  if (sold.total.amount > money_amount_max && !context.has_own_ids())
    return invalid_field("/total", code::out_of_range, "is out of range");
  return past;
}

result<record_identity> identity_of_order(const record_context& context,
                                          const order_record& record) {
  const auto buyer = context.id_of<user_id>(record_type::person, record.buyer);
  TRY(id, context.new_id<order_id>(record.id, buyer.slot));
  TRY(past, past_order_in(context, record, id));
  const auto& lines = past.details.lines;
  order_facts facts{.buyer = buyer,
                    .seller = past.details.seller,
                    .title = lines.front().item.title,
                    .listings = {}};
  for (std::size_t n = 0; n < lines.size(); ++n)
    if (record.lines[n].listing) facts.listings.push_back(lines[n].item.listing_id);
  return record_identity{.id = id, .facts = packed(facts)};
}

}  // namespace

result<money> money_of(const past_money& written, const std::string& pointer) {
  const auto unit = currency::from_stored_text(written.currency.value);
  if (!unit)
    return invalid_field(pointer + "/currency", code::validation_failed,
                         "must be the code of a currency, such as EUR");
  return money{written.amount.value, *unit};
}

record_outline outline_of(const order_record& record) {
  record_outline outline{.id = record.id.value};
  auto& references = outline.references;
  references.push_back({"/buyer", record_type::person, record.buyer.value});
  references.push_back({"/seller", record_type::person, record.seller.value});
  for (std::size_t n = 0; n < record.lines.size(); ++n)
    if (const auto& listing = record.lines[n].listing)
      references.push_back(
          {"/lines/" + std::to_string(n) + "/listing", record_type::listing, listing->value});
  return outline;
}

task<result<record_identity>> check_record(const record_context& context,
                                           const order_record& record) {
  co_return identity_of_order(context, record);
}

task<result<adoption>> adopt_record(const record_context& context, const order_record& record) {
  const order_id id{context.links.id};
  CO_TRY(past, past_order_in(context, record, id));
  const order::adopt command{.past = std::move(past),
                             .first_version = first_version_of(record.version)};
  auto request = context.request.request_to(id, command);
  CO_TRY(answered, co_await context.request.send(std::move(request)));
  co_return answered.created ? adoption::created : adoption::unchanged;
}

}  // namespace resalehub::market_import
