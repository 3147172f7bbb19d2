// The calls of the port "payment" (actors/ports/psp.hpp) for the books: the balance and the balance
// transactions of the marketplace's own account.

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
  const auto payout = entity_id_from_text(source.text("transfer_group")).value_or(source.owner());
  return payout_id::has_same_kind(payout) ? std::optional{payout} : std::nullopt;
}

}  // namespace

void perform(const port_call& call, const psp::read_statement& c) {
  auto cursor = statement_cursor::parse(c.cursor);
  form parameters{{"limit", std::to_string(psp::statement_lines_max)},
                  {"created[gte]", std::to_string(cursor.since_s)},
                  {"expand[0]", "data.source.payment_intent"}};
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
