// The calls of the port "payment" (actors/ports/psp.hpp) for the books: the balance and the balance
// transactions of the marketplace's own account, and the changes since a backup.

#include <algorithm>
#include <sstream>

#include "gateway/providers/stripe/drivers.hpp"

namespace resalehub::stripe {
namespace {

/// A transaction can appear some time after its `created`, so each pass reads this much again.
constexpr std::int64_t overlap_s = 7200;

/// Stripe lists the newest transactions first. A pass goes back from them to `since_s`.
struct statement_cursor {
  std::int64_t since_s = 0;
  std::int64_t newest_s = 0;  ///< of all transactions so far
  std::string last_id = {};   ///< empty at the start of a pass

  static statement_cursor parse(const std::string& text) {
    statement_cursor parsed;
    std::istringstream{text} >> parsed.since_s >> parsed.newest_s >> parsed.last_id;
    return parsed;
  }
  std::string text() const {
    return std::to_string(since_s) + ' ' + std::to_string(newest_s) + ' ' + last_id;
  }
};

psp::line_kind kind_of_transaction(const api_object& transaction) {
  const auto type = transaction.text("type");
  const auto is_one_of = [&](std::initializer_list<std::string_view> types) {
    return std::ranges::count(types, type) > 0;
  };
  if (is_one_of({"charge", "payment", "payment_failure_refund", "payment_refund",
                 "payment_reversal", "refund", "refund_failure", "transfer", "transfer_cancel",
                 "transfer_failure", "transfer_refund"}) ||
      transaction.text("reporting_category").starts_with("dispute"))
    return psp::line_kind::trade;
  if (is_one_of({"stripe_fee", "stripe_fx_fee", "tax_fee"})) return psp::line_kind::fee;
  if (is_one_of({"payout", "payout_cancel", "payout_failure", "topup", "topup_reversal"}))
    return psp::line_kind::owner;
  return psp::line_kind::other;
}

/// `source` is a charge, a refund, a dispute, a transfer or its reversal.
std::optional<entity_id> entity_of_source(const api_object& source) {
  const auto intent = source.member("payment_intent");
  if (intent.is_of_trial() || source.is_of_trial()) return std::nullopt;
  if (payment_id::has_same_kind(intent.owner())) return intent.owner();
  // A reversal from the Dashboard has no metadata.
  const auto group = source.text("transfer_group") + source.text("transfer/transfer_group");
  const auto payout = entity_id_from_text(group).value_or(source.owner());
  return payout_id::has_same_kind(payout) ? std::optional{payout} : std::nullopt;
}

// -- the changes since a backup -------------------------------------------------------------------

struct change_list {
  const char* path;
  std::string_view expanded;
  const char* intent;  ///< its path in an item; null if the item is the intent
};
/// The balance transactions lack payments and refunds that have moved no money yet.
constexpr change_list change_lists[] = {
    {"/v1/balance_transactions", "data.source.payment_intent", "source/payment_intent"},
    {"/v1/refunds", "data.payment_intent", "payment_intent"},
    {"/v1/payment_intents", "", nullptr}};

/// Metadata has at most 50 values of 500 characters, and a cart at most 100 sellers.
constexpr std::size_t sales_per_metadata_value = 4;
std::string sales_metadata_name(std::size_t number) {
  return "resalehub_sales_" + std::to_string(number);
}

/// The Dashboard can edit metadata, so a malformed sale is left out.
std::vector<psp::paid_sale> sales_of_intent(const api_object& intent) {
  std::vector<psp::paid_sale> sales;
  for (std::size_t number = 0;; ++number) {
    const auto value = intent.text("metadata/" + sales_metadata_name(number));
    if (value.empty()) return sales;
    std::istringstream words{value};
    std::int64_t amount = 0;
    std::int64_t earning = 0;
    for (std::string order_text, seller_text;
         words >> order_text >> seller_text >> amount >> earning;) {
      const auto order = id_from_text<order_id>(order_text);
      const auto seller = id_from_text<user_id>(seller_text);
      if (order && seller && std::min(amount, earning) >= 0 &&
          std::max(amount, earning) <= money_amount_max)
        sales.push_back({.order = *order, .seller = *seller, .amount = amount, .earning = earning});
    }
  }
}

void add_change(psp::change_page& page, const change_list& list, const api_object& item,
                const std::string& market) {
  if (const auto source = entity_of_source(item.member("source"));
      source && payout_id::has_same_kind(*source))
    page.payouts.emplace_back(*source);
  const auto intent = list.intent != nullptr ? item.member(list.intent) : item;
  const auto unit = intent.unit();
  if (!unit || intent.is_of_trial() || !payment_id::has_same_kind(intent.owner())) return;
  if (const auto mark = intent.text("metadata/resalehub_market"); !mark.empty() && mark != market)
    return;
  page.payments.push_back(
      {.id = payment_id{intent.owner()},
       .reference = intent.text("id"),
       .amount = {intent.number("amount"), *unit},
       .created_at = intent.time("created"),
       .buyer = id_from_text<user_id>(intent.text("metadata/resalehub_buyer")).value_or(user_id{}),
       .checkout_id = id_from_text<checkout_id>(intent.text("metadata/resalehub_checkout"))
                          .value_or(checkout_id{}),
       .sales = sales_of_intent(intent)});
}

}  // namespace

void add_sales_to_intent(form& intent, const std::vector<psp::paid_sale>& sales) {
  for (std::size_t number = 0; const auto& one : sales) {
    auto& value =
        intent["metadata[" + sales_metadata_name(number++ / sales_per_metadata_value) + ']'];
    if (!value.empty()) value += ' ';
    value += to_text(one.order) + ' ' + to_text(one.seller) + ' ' + std::to_string(one.amount) +
             ' ' + std::to_string(one.earning);
  }
}

/// The cursor is the number of a list, and the id of the last item that was read there.
void perform(const port_call& call, const psp::list_changes& c) {
  std::size_t number = 0;
  std::string last_id;
  std::istringstream{c.cursor} >> number >> last_id;
  const auto& list = change_lists[std::min(number, std::size(change_lists) - 1)];
  api_request read{.path = list.path,
                   .parameters = {{"limit", std::to_string(psp::statement_lines_max)},
                                  {"created[gte]", std::to_string(c.since.unix_ms / 1000)}}};
  if (!list.expanded.empty()) read.parameters["expand[0]"] = list.expanded;
  if (number == 0) read.parameters["expand[1]"] = "data.source.transfer";
  if (!last_id.empty()) read.parameters["starting_after"] = last_id;
  call.get(read, [call, number, list](const api_object& listed) {
    psp::change_page page;
    if (listed.is_refusal())
      page.refusal =
          std::string{"Stripe refuses to list "} + list.path + ": " + listed.error_code();
    const auto items = listed.items("data");
    for (const auto& one : items) add_change(page, list, one, call.market_mark());
    if (listed.is_true("has_more") && !items.empty())
      page.cursor = std::to_string(number) + ' ' + items.back().text("id");
    else if (number + 1 < std::size(change_lists)) page.cursor = std::to_string(number + 1);
    call.finish(packed(page));
  });
}

void perform(const port_call& call, const psp::read_statement& c) {
  auto cursor = statement_cursor::parse(c.cursor);
  form parameters{{"limit", std::to_string(psp::statement_lines_max)},
                  {"created[gte]", std::to_string(cursor.since_s)},
                  {"expand[0]", "data.source.payment_intent"},
                  {"expand[1]", "data.source.transfer"}};
  if (!cursor.last_id.empty()) parameters["starting_after"] = cursor.last_id;
  const api_request read{.path = "/v1/balance_transactions", .parameters = parameters};
  call.get_existing(read, [call, cursor](const api_object& listed) mutable {
    const auto transactions = listed.items("data");
    psp::statement_page page{.has_more = listed.is_true("has_more") && !transactions.empty()};
    for (const auto& one : transactions) {
      cursor.newest_s = std::max(cursor.newest_s, one.number("created"));
      cursor.last_id = one.text("id");
      const auto unit = one.unit();
      if (!unit) continue;
      const auto kind = kind_of_transaction(one);
      page.lines.push_back({.reference = one.text("id"),
                            .kind = kind,
                            .source = kind == psp::line_kind::trade
                                          ? entity_of_source(one.member("source"))
                                          : std::nullopt,
                            .amount = {one.number("amount"), *unit},
                            .fee = one.number("fee"),
                            .at = one.time("created")});
    }
    if (!page.has_more)
      cursor = {.since_s = std::max<std::int64_t>(cursor.newest_s - overlap_s, 0),
                .newest_s = cursor.newest_s};
    page.cursor = cursor.text();
    call.finish(packed(page));
  });
}

void perform(const port_call& call, const psp::read_balance&) {
  call.get_existing({.path = "/v1/balance"}, [call](const api_object& balance) {
    std::map<currency, psp::currency_funds> funds;
    for (const auto& one : balance.items("available"))
      if (const auto unit = one.unit()) funds[*unit].available += one.number("amount");
    for (const auto& one : balance.items("pending"))
      if (const auto unit = one.unit()) funds[*unit].pending += one.number("amount");
    psp::provider_balance all;
    for (const auto& [unit, one] : funds)
      all.funds.push_back({.currency = unit, .available = one.available, .pending = one.pending});
    call.finish(packed(all));
  });
}

}  // namespace resalehub::stripe
