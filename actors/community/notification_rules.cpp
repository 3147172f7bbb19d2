#include "actors/community/notification_rules.hpp"

#include <algorithm>

#include "actors/catalog/saved_searches.hpp"
#include "actors/market/restriction_commands.hpp"
#include "actors/trade/room_commands.hpp"
#include "base/encoding/json.hpp"

namespace resalehub {

const channel_table& default_channels() {
  using enum messaging::channel;
  // clang-format off: a table
  static const channel_table table{
      {"orders", {inbox, email, push}},
      {"payments", {inbox, email, push}},
      {"disputes", {inbox, email, sms, push}},
      {"offers", {inbox, email, push}},
      {"payouts", {inbox, email, sms, push}},
      {"questions", {inbox, email, push}},
      {"reviews", {inbox, email, push}},
      {"wishlist", {inbox, email, push}},
      {"searches", {inbox, email, push}},
      {"chat", {inbox, email, push}},
      {"support", {inbox, email, push}},
      {"account", {inbox, email, sms, push}},
      {"updates", {inbox}},
  };
  // clang-format on
  return table;
}

namespace {

constexpr notification_rule rules[] = {
    {"order_group.created", audience::buyer, "orders", "/checkouts/{id}"},
    {"order.placed", audience::seller, "orders", "/orders/{id}"},
    {"order.accepted", audience::buyer, "updates", "/orders/{id}"},
    {"order.ship_reminded", audience::seller, "orders", "/orders/{id}"},
    {"order.shipped", audience::buyer, "orders", "/orders/{id}"},
    {"order.delivered", audience::buyer, "orders", "/orders/{id}"},
    {"order.receipt_reminded", audience::buyer, "orders", "/orders/{id}"},
    {"order.received", audience::counterparty, "orders", "/orders/{id}"},
    {"order.completed", audience::seller, "updates", "/orders/{id}"},
    {"order.cancelled", audience::counterparty, "orders", "/orders/{id}"},
    {"order.refund_requested", audience::seller, "payments", "/orders/{id}"},
    {"order.refund_delayed", audience::everybody, "payments", "/orders/{id}"},
    {"order.cancelled_label_used", audience::seller, "payments", "/orders/{id}"},
    {"order.refunded_by_provider", audience::seller, "payments", "/orders/{id}"},
    {"order.refund_reversed", audience::seller, "payments", "/orders/{id}"},
    {"order.charged_back", audience::seller, "payments", "/orders/{id}"},
    {"order.chargeback_reversed", audience::seller, "payments", "/orders/{id}"},
    {"order.refunded", audience::seller, "payments", "/orders/{id}"},
    {"order.chargeback_opened", audience::seller, "payments", "/orders/{id}"},
    {"order.inquiry_opened", audience::seller, "payments", "/orders/{id}"},
    {"order.return_requested", audience::seller, "orders", "/orders/{id}"},
    {"order.withdrawn", audience::seller, "orders", "/orders/{id}"},
    {"order.withdrawal_confirmed", audience::buyer, "orders", "/orders/{id}"},
    {"order.return_rejected", audience::counterparty, "orders", "/orders/{id}"},
    {"order.return_approved", audience::counterparty, "orders", "/orders/{id}"},
    {"order.return_cancelled", audience::counterparty, "orders", "/orders/{id}"},
    {"order.return_shipped", audience::seller, "orders", "/orders/{id}"},
    {"order.returned", audience::counterparty, "orders", "/orders/{id}"},
    {"order.return_incomplete", audience::buyer, "orders", "/orders/{id}"},
    {"order.return_undelivered", audience::everybody, "orders", "/orders/{id}"},
    {"shipment.label_created", audience::named_side, "orders", "/orders/{order_id}"},
    {"shipment.label_failed", audience::named_side, "orders", "/orders/{order_id}"},
    {"shipment.out_for_delivery", audience::counterparty, "orders", "/orders/{order_id}"},
    {"shipment.at_pickup_point", audience::counterparty, "orders", "/orders/{order_id}"},
    {"shipment.delivery_failed", audience::counterparty, "orders", "/orders/{order_id}"},
    {"shipment.returned_to_sender", audience::everybody, "orders", "/orders/{order_id}"},
    {"shipment.lost", audience::everybody, "orders", "/orders/{order_id}"},
    {"payment.action_required", audience::buyer, "updates", "/checkouts/{checkout_id}"},
    {"payment.failed", audience::buyer, "payments", "/checkouts/{checkout_id}"},
    {"payment.chargeback_updated", audience::buyer, "updates", "/checkouts/{checkout_id}"},
    {"payment.charged_back", audience::buyer, "payments", "/checkouts/{checkout_id}"},
    {"refund.succeeded", audience::buyer, "payments", "/orders/{order_id}"},
    {"refund.failed", audience::buyer, "payments", "/orders/{order_id}"},
    {"dispute.opened", audience::counterparty, "disputes", "/disputes/{id}"},
    {"dispute.responded", audience::counterparty, "disputes", "/disputes/{id}"},
    {"dispute.proposed", audience::counterparty, "disputes", "/disputes/{id}"},
    {"dispute.escalated", audience::counterparty, "disputes", "/disputes/{id}"},
    {"dispute.resolved", audience::everybody, "disputes", "/disputes/{id}"},
    {"dispute.appealed", audience::counterparty, "disputes", "/disputes/{id}"},
    {"dispute.closed", audience::counterparty, "updates", "/disputes/{id}"},
    {"dispute.withdrawn", audience::counterparty, "disputes", "/disputes/{id}"},
    {"dispute.question_asked", audience::everybody, "disputes", "/disputes/{id}"},
    {"staff.dispute_escalated", audience::everybody, "disputes", "/staff/disputes/{dispute_id}"},
    {"staff.dispute_answered", audience::everybody, "disputes", "/staff/disputes/{dispute_id}"},
    {"staff.approval_requested", audience::everybody, "support", "/staff/approvals"},
    {"staff.settings_changed", audience::everybody, "support", "/owner/history"},
    {"staff.legal_page_published", audience::everybody, "support", "/staff/legal"},
    {"staff.coupon_changed", audience::everybody, "support", "/staff/coupons"},
    {"staff.data_exported", audience::everybody, "support", "/staff/audit-log"},
    {"staff.second_factor_reset", audience::everybody, "support", "/staff/audit-log"},
    {"review.requested", audience::everybody, "reviews", "/orders/{order_id}"},
    {"review.published", audience::counterparty, "reviews", "/orders/{order_id}"},
    {"review.replied", audience::counterparty, "reviews", "/orders/{order_id}"},
    {"wishlist.cheaper", audience::everybody, "wishlist", "/listings/{listing_id}"},
    {"wishlist.back_on_sale", audience::everybody, "wishlist", "/listings/{listing_id}"},
    {"wishlist.nearly_gone", audience::everybody, "wishlist", "/listings/{listing_id}"},
    {"saved_search.matched", audience::everybody, "searches",
     "/wishlist/searches/{saved_search_id}"},
    {"saved_search.seller_published", audience::everybody, "searches",
     "/wishlist/searches/{saved_search_id}"},
    {"listing.expired", audience::seller, "questions", "/listings/{id}"},
    {"offer.made", audience::counterparty, "offers", "/offers"},
    {"offer.countered", audience::counterparty, "offers", "/offers"},
    {"offer.accepted", audience::counterparty, "offers", "/offers"},
    {"offer.rejected", audience::counterparty, "offers", "/offers"},
    {"offer.withdrawn", audience::counterparty, "updates", "/offers"},
    {"offer.expired", audience::everybody, "updates", "/offers"},
    {"offer.superseded", audience::buyer, "updates", "/offers"},
    {"earning.available", audience::seller, "updates", "/sell/payouts"},
    {"campaign.exhausted", audience::seller, "updates", "/sell/campaigns/{id}"},
    {"campaign.out_of_credit", audience::seller, "payouts", "/sell/campaigns/{id}"},
    {"payout.created", audience::seller, "updates", "/sell/payouts"},
    {"payout.paid", audience::seller, "payouts", "/sell/payouts"},
    {"payout.failed", audience::seller, "payouts", "/sell/payouts"},
    {"payout.cancelled", audience::seller, "payouts", "/sell/payouts"},
    {"payout.kept", audience::seller, "payouts", "/sell/payouts"},
    {"payout.returned", audience::seller, "payouts", "/sell/payouts"},
    {"balance.written_off", audience::seller, "payouts", "/sell/payouts"},
    {"payout_account.link_created", audience::seller, "payouts", "/sell/payouts"},
    {"payout_account.updated", audience::seller, "payouts", "/sell/payouts"},
    {"tax_record.requested", audience::seller, "payouts", "/sell/tax"},
    {"tax_record.reminded", audience::seller, "payouts", "/sell/tax"},
    {"tax_record.payouts_released", audience::seller, "payouts", "/sell/tax"},
    {"question.approved", audience::seller, "questions", "/listings/{listing_id}"},
    {"question.answered", audience::buyer, "questions", "/listings/{listing_id}"},
    {"case.decided", audience::everybody, "support", "/cases/{id}"},
    {"report.decided", audience::everybody, "support", "/support"},
    {"support_ticket.answered", audience::everybody, "support", "/support/{id}"},
    {"room.unread", audience::everybody, "chat", "/messages/{id}"},
    {"user.password_reset", audience::everybody, "account", "/account/security"},
    {"user.sign_in_changed", audience::everybody, "account", "/account/security"},
    {"user.second_factor_kept", audience::everybody, "account", "/account/security"},
    {"user.second_factor_guessed", audience::everybody, "account", "/account/security"},
    {"user.suspended", audience::everybody, "account", "/account"},
    {"user.banned", audience::everybody, "account", "/account"},
    {"user.reinstated", audience::everybody, "account", "/account"},
    {"user.api_key_created", audience::everybody, "account", "/account/api-keys"},
    {"user.accessed_by_support", audience::everybody, "account", "/account/api-keys"},
    {"user.deletion_requested", audience::everybody, "account", "/account/privacy"},
    {"user.password_changed", audience::everybody, "account", "/account"},
    {"webhook_endpoint.delivery_exhausted", audience::everybody, "account",
     "/sell/integration/{id}"},
    {"webhook_endpoint.disabled", audience::everybody, "account", "/sell/integration/{id}"},
};

/// The fields of an event's data that decide on the audience, the link and the sums.
struct event_subject {
  std::optional<user_id> seller_id;
  std::optional<std::string> by;
  std::optional<resalehub::checkout_id> checkout_id;
  std::optional<resalehub::order_id> order_id;
  std::optional<resalehub::listing_id> listing_id;
  std::optional<saved_searches::search_id> saved_search_id;
  std::optional<std::int64_t> quantity;
  std::optional<user_id> buyer_id;
  std::optional<user_id> author_id;  ///< of a question
  std::optional<instant> expires_at;
  std::optional<bool> follows_decision;
  std::optional<restriction::restriction_id> restriction_id;
  std::optional<resalehub::dispute_id> dispute_id;
  std::optional<bool> is_pickup;
};
RESALEHUB_DESCRIBE(event_subject, seller_id, by, checkout_id, order_id, listing_id, saved_search_id,
                   quantity, buyer_id, author_id, expires_at, follows_decision, restriction_id,
                   dispute_id, is_pickup)

bool is_in_audience(audience to, const event_subject& subject, const user_id& account) {
  const bool is_seller = subject.seller_id == account;
  const bool is_named = subject.by == (is_seller ? "seller" : "buyer");
  if (to == audience::counterparty) return !is_named;
  if (to == audience::named_side) return is_named;
  return to == audience::everybody || to == (is_seller ? audience::seller : audience::buyer);
}

std::string link_of(std::string_view pattern, const feed_event& event,
                    const event_subject& subject) {
  const auto open = pattern.find("/{");
  std::string link{pattern.substr(0, open)};
  if (open == std::string_view::npos) return link;
  const auto name = pattern.substr(open + 2, pattern.size() - open - 3);
  auto id = name == "id" ? event.entity : entity_id{};
  members_of<event_subject>.for_each([&](auto member) {
    if constexpr (is_typed_id<typename decltype(member)::type::value_type>)
      if (member.name == name && member.of(&subject)) id = *member.of(&subject);
  });
  return id.is_none() ? link : link + "/" + to_text(id);
}

/// The events of an offer have the prices of one piece. Its notices name the sums.
void sum_up_pieces(messaging::notice_values& shown, std::int64_t quantity) {
  using messaging::notice_fields;
  auto& fields = shown.values;
  shown.set(&notice_fields::pieces, std::to_string(quantity));
  shown.set(&notice_fields::piece_price, fields.buyer_price ? fields.buyer_price : fields.amount);
  for (auto* each : {&fields.amount, &fields.buyer_price, &fields.seller_gets})
    if (*each) *each = multiply(**each, quantity);
}

/// Returns true for the steps after which an offer waits for somebody. They also open its room.
bool is_open_offer_step(std::string_view type) {
  return type == "offer.made" || type == "offer.countered" || type == "offer.accepted";
}

/// See `notice_fields::has_later_parts`.
constexpr std::string_view types_with_later_parts[] = {"order.cancelled", "order.return_shipped",
                                                       "shipment.label_created", "refund.succeeded",
                                                       "payout.cancelled"};

void choose_wording(messaging::notice_values& shown, std::string_view type,
                    const event_subject& subject) {
  using messaging::notice_fields;
  if (std::ranges::count(types_with_later_parts, type) > 0)
    shown.set(&notice_fields::has_later_parts, true);
  if (subject.is_pickup) shown.set(&notice_fields::variant, std::string{"pickup"});
  // The deadline ends a return without any proof that it has arrived.
  if (type == "order.returned" && subject.by == "system")
    shown.set(&notice_fields::variant, std::string{"unconfirmed"});
  if (type == "shipment.returned_to_sender" && subject.by == "buyer")
    shown.set(&notice_fields::variant, std::string{"of_return"});
}

/// Adds the values that follow from the event's data.
void derive_values(messaging::notice_values& shown, std::string_view type,
                   const event_subject& subject, const user_id& account) {
  using messaging::notice_fields;
  auto& fields = shown.values;
  const bool is_seller = subject.seller_id == account;
  if (is_seller) fields.buyer_price.reset();
  else fields.seller_gets.reset();
  if (type.starts_with("offer.") && subject.quantity > 1) sum_up_pieces(shown, *subject.quantity);
  if (is_open_offer_step(type)) shown.set(&notice_fields::deadline_at, subject.expires_at);
  if (fields.outcome == "refund_full" || fields.outcome == "return_then_refund")
    shown.set(&notice_fields::refund, fields.amount);
  if (!subject.listing_id || !subject.seller_id) return;
  const auto& other_side = subject.buyer_id ? subject.buyer_id : subject.author_id;
  shown.set(&notice_fields::person_id, is_seller ? other_side : subject.seller_id);
}

}  // namespace

std::span<const notification_rule> notification_rules() { return rules; }

const notification_rule* find_notification_rule(std::string_view event_type) {
  const auto* found = std::ranges::find(rules, event_type, &notification_rule::event_type);
  return found != std::end(rules) ? found : nullptr;
}

std::optional<messaging::notice> notice_of(const feed_event& event, const user_id& account,
                                           market_parts parts) {
  const auto* rule = find_notification_rule(event.type);
  if (rule == nullptr) return std::nullopt;
  const auto subject = decode_any_format<event_subject>(event.data);
  auto values = decode_any_format<messaging::notice_values>(event.data);
  if (!subject || !values || !is_in_audience(rule->to, *subject, account)) return std::nullopt;
  // The notice about the decision has said the outcome already.
  if (subject->follows_decision.value_or(false)) return std::nullopt;
  // The restriction sends its own notice, with the reasons.
  if (subject->restriction_id) return std::nullopt;
  derive_values(*values, event.type, *subject, account);
  // Events are JSON before data format 7, in which an offer opens no room.
  const bool is_packed = !is_json_object(event.data);
  if (is_packed) choose_wording(*values, event.type, *subject);
  auto link = link_of(rule->link, event, *subject);
  if (is_packed && is_open_offer_step(event.type) && subject->buyer_id && subject->listing_id)
    link = "/messages/" + to_text(room::derive_id(*subject->buyer_id, *subject->listing_id, parts));
  return messaging::notice{.name = event.type,
                           .values = is_packed ? packed(*values) : to_json(values->values),
                           .link = std::move(link)};
}

}  // namespace resalehub
