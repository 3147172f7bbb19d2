#include <algorithm>

#include "actors/accounting/movements.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/balance.hpp"
#include "actors/trade/order/order.hpp"
#include "gateway/api/accounting/book_reads.hpp"
#include "gateway/api/accounting/month_parameter.hpp"
#include "gateway/api/shared/download.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

using accounting::movement;

constexpr std::size_t statement_movements_max = 200'000;
constexpr std::size_t shown_movements_max = 1000;  ///< of each currency
constexpr std::size_t statement_part_movements = 1000;
constexpr std::size_t statement_orders_at_once = 50;

struct statement_movement {
  instant posted_at;               //!< When it was written into the books.
  accounting::movement_kind kind;  //!< The cause of the movement.
  //! The order, payout or other resource that caused it.
  entity_id subject_id;
  money commission;  //!< The market's fee in this movement.
  money amount;      //!< The change of the balance, after `commission`.
  money balance;     //!< The balance after this movement.
};
struct movement_total {
  accounting::movement_kind kind;  //!< The kind of the movements that are added up.
  std::int64_t count;              //!< Their number.
  money commission;                //!< The sum of their commissions.
  money amount;                    //!< The sum of their amounts.
};
//! The part of a statement in one currency.
struct currency_statement {
  money opening_balance;                    //!< The balance at the start of the month.
  money closing_balance;                    //!< The balance after the month's last movement.
  std::vector<movement_total> totals = {};  //!< The sums of all movements, by kind.
  //! The first 1,000 movements of the month.
  std::vector<statement_movement> movements = {};
  //! There are further movements. The CSV file has all.
  bool has_more = false;
};
//! A seller's balance and its movements in one month.
struct seller_statement {
  user_id seller_id;  //!< The owner of the balance.
  std::string month;  //!< Such as `2026-01`.
  bool is_final;      //!< The month has ended.
  //! One part for each currency.
  std::vector<currency_statement> currencies = {};
};
RESALEHUB_DESCRIBE(statement_movement, posted_at, kind, subject_id, commission, amount, balance)
RESALEHUB_DESCRIBE(movement_total, kind, count, commission, amount)
RESALEHUB_DESCRIBE(currency_statement, opening_balance, closing_balance, totals, movements,
                   has_more)
RESALEHUB_DESCRIBE(seller_statement, seller_id, month, is_final, currencies)

// -- reading --------------------------------------------------------------------------------------

/// Takes the buyer's fee out of commissions whose sale does not name it, in the proportion of the
/// sale.
task<result<done>> separate_buyer_fees(request_context& context, std::vector<movement>& movements) {
  std::vector<movement*> unsure;
  for (auto& one : movements)
    if (one.commission != 0 && !one.names_buyer_fee) unsure.push_back(&one);
  for (std::size_t first = 0; first < unsure.size(); first += statement_orders_at_once) {
    std::vector<order_id> ids;
    for (auto n = first; n < std::min(first + statement_orders_at_once, unsure.size()); ++n)
      ids.emplace_back(unsure[n]->subject);
    CO_TRY(orders, co_await read_order_amounts(context.loop, ids));
    for (std::size_t n = 0; n < orders.size(); ++n) {
      const auto sale = order::sale_of(orders[n]);
      auto& fees = unsure[first + n]->commission;
      if (sale.buyer_fee == 0) continue;
      const auto part = ledger::split(std::abs(fees), {sale.commission, sale.buyer_fee})[0];
      fees = fees < 0 ? -part : part;
    }
  }
  co_return done{};
}

seller_statement make_statement(seller_statement shown,
                                const std::map<currency, std::int64_t>& opening,
                                std::vector<movement> movements) {
  std::ranges::stable_sort(movements, {}, &movement::at);
  std::map<currency, currency_statement> by_currency;
  const auto statement_in = [&](currency unit, std::int64_t balance) -> currency_statement& {
    const currency_statement first{{balance, unit}, {balance, unit}};
    return by_currency.try_emplace(unit, first).first->second;
  };
  for (const auto& [unit, balance] : opening)
    if (balance != 0) statement_in(unit, balance);
  for (const auto& one : movements) {
    if (one.paid_directly != 0) continue;
    const auto unit = one.currency;
    auto& part = statement_in(unit, 0);
    part.closing_balance.amount += one.amount;
    part.movements.push_back({.posted_at = one.at,
                              .kind = one.kind,
                              .subject_id = one.subject,
                              .commission = {one.commission, unit},
                              .amount = {one.amount, unit},
                              .balance = part.closing_balance});
    auto total = std::ranges::lower_bound(part.totals, one.kind, {}, &movement_total::kind);
    if (total == part.totals.end() || total->kind != one.kind)
      total = part.totals.insert(total, {one.kind, 0, {0, unit}, {0, unit}});
    ++total->count;
    total->commission.amount += one.commission;
    total->amount.amount += one.amount;
  }
  for (auto& [unit, part] : by_currency) shown.currencies.push_back(std::move(part));
  return shown;
}

task<result<balance::statement_openings>> read_kept_openings(request_context& context,
                                                             user_id seller) {
  co_return co_await context.call(balance::derive_id(seller), balance::read_openings{});
}

/// A failure is ignored, because it only makes the next statement read more.
task<void> keep_new_opening(loop_state& loop, user_id seller,
                            const accounting::movement_reader& reader) {
  const auto found = reader.new_opening();
  if (!found) co_return;
  auto command =
      request_to(balance::derive_id(seller), *found, gateway_caller, loop.shared.deadline());
  [[maybe_unused]] const auto outcome = co_await loop.entities->call(std::move(command));
}

/// Reads the statement of the seller in the path, or else of the caller. The seller's sales since
/// the latest kept opening bound the whole, and the deadline each step.
task<result<seller_statement>> read_statement(request_context& context) {
  const auto& services = context.services();
  auto named = context.path_parameters.empty() ? result<user_id>{context.user()}
                                               : context.path_id<user_id>();
  CO_TRY(seller, std::move(named));
  if (seller.is_none()) co_return no_resource_problem();  // its empty text starts every key
  CO_TRY(month, month_of_request(context));
  const auto end = accounting::end_of(month);
  const seller_statement shown{.seller_id = seller,
                               .month = month,
                               .is_final = end <= services.now()};
  CO_TRY(kept, co_await read_kept_openings(context, seller));
  accounting::movement_reader reader{seller, accounting::start_of(month), end, kept,
                                     services.now()};
  std::vector<movement> movements;
  while (!reader.next_scans().empty()) {
    CO_TRY(found, co_await read_next_movements(context.loop, reader));
    movements.insert(movements.end(), found.begin(), found.end());
    if (movements.size() > statement_movements_max)
      co_return problem{code::limit_exceeded, "The month has too many movements. Use the journal."}
          .with("max", std::int64_t{statement_movements_max});
  }
  co_await keep_new_opening(context.loop, seller, reader);
  const auto rules = services.settings()->document().fees;
  const bool has_buyer_fees =
      std::ranges::count(rules, market::fee_payer::buyer, &market::fee_rule::payer) > 0;
  if (has_buyer_fees) CO_TRY_VOID(co_await separate_buyer_fees(context, movements));
  context.deadline = services.deadline();
  // The books outlive an account, so only an empty statement asks whether the account exists.
  if (context.row.is_for_staff() && movements.empty() && reader.opening().empty())
    CO_TRY_VOID(co_await context.call(seller, user::read_as_staff{}));
  co_return make_statement(shown, reader.opening(), std::move(movements));
}

// -- responding -----------------------------------------------------------------------------------

handler_result get_statement(request_context& context) {
  CO_TRY(shown, co_await read_statement(context));
  for (auto& part : shown.currencies) {
    part.has_more = part.movements.size() > shown_movements_max;
    if (part.has_more) part.movements.resize(shown_movements_max);
  }
  co_return json_response(200, std::move(shown));
}

class statement_file final : public download_source {
 public:
  explicit statement_file(seller_statement shown) : shown_(std::move(shown)) {}

  task<result<bool>> write_part(loop_state&, csv::writer& out) override {
    if (currency_ == shown_.currencies.size()) co_return false;
    const auto& part = shown_.currencies[currency_];
    const auto unit = part.opening_balance.currency.text();
    const auto write_balance = [&](instant at, std::string_view name, const money& balance) {
      out.time(at).text(name).text({}).text(unit).text({}).text({}).amount(balance).end_record();
    };
    if (next_ == 0)
      write_balance(accounting::start_of(shown_.month), "opening_balance", part.opening_balance);
    const auto end = std::min(next_ + statement_part_movements, part.movements.size());
    for (; next_ < end; ++next_) {
      const auto& one = part.movements[next_];
      out.time(one.posted_at).text(name_of(one.kind)).text(to_text(one.subject_id)).text(unit);
      out.amount(one.commission).amount(one.amount).amount(one.balance).end_record();
    }
    if (next_ < part.movements.size()) co_return true;
    write_balance(accounting::end_of(shown_.month) - milliseconds{1}, "closing_balance",
                  part.closing_balance);
    next_ = 0;
    co_return ++currency_ < shown_.currencies.size();
  }

 private:
  seller_statement shown_;
  std::size_t currency_ = 0;
  std::size_t next_ = 0;
};

handler_result export_statement(request_context& context) {
  CO_TRY(shown, co_await read_statement(context));
  download file{.file_name = "statement-" + shown.month + ".csv",
                .columns = {"posted_at", "kind", "subject_id", "currency", "commission", "amount",
                            "balance"}};
  file.source = std::make_shared<statement_file>(std::move(shown));
  co_return co_await respond_with_download(context, std::move(file));
}

route statement_route(route row) {
  row.description =
      "It is read from the ledger. `amount` is the change of the balance, after `commission`. Each "
      "currency has its first 1,000 movements; the CSV file has all.";
  row.parameters = {month_parameter};
  row.handler = get_statement;
  row.responses = {json_response_spec<seller_statement>()};
  row.problems = {code::limit_exceeded};
  return row;
}

route statement_file_route(route row) {
  row.parameters = {month_parameter, separator_parameter};
  row.handler = export_statement;
  row.responses = {text_response_spec(
      "text/csv", "posted_at,kind,subject_id,currency,commission,amount,balance\r\n")};
  row.problems = {code::limit_exceeded};
  return row;
}

}  // namespace

api_resource statement_routes() {
  using enum http_method;
  return {.name = "Statements",
          .description = "The changes of a seller's balance in one month.",
          .path_parameters = {{"id", "The id of the seller."}},
          .example_values = R"({
            "month": "2026-01", "is_final": true, "count": 1, "has_more": false,
            "subject_id": "ord_VF413HFM8DKN4HV8VW6KXXS31Z5N3"
          })",
          .open_to = circle::everybody,
          .routes = {
              statement_route({.at = {get, "/v1/me/seller/statement"},
                               .summary = "Returns the caller's statement of a month.",
                               .scope = "payouts"}),
              statement_file_route({.at = {get, "/v1/me/seller/statement.csv"},
                                    .urgency = urgency::background,
                                    .summary = "Returns the caller's statement as CSV.",
                                    .scope = "payouts"}),
              statement_route({.at = {get, "/v1/admin/users/{id}/statement"},
                               .summary = "Returns a seller's statement of a month.",
                               .caller = access::support}),
              statement_file_route({.at = {get, "/v1/admin/users/{id}/statement.csv"},
                                    .summary = "Returns a seller's statement as CSV.",
                                    .caller = access::support}),
          }};
}

}  // namespace resalehub
