#include "actors/money/books_comparison.hpp"

#include <algorithm>
#include <utility>

#include "actors/entity/row_key.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/payment_books.hpp"

namespace resalehub::books {

namespace {

/// A page is merged on an event loop, which this many rows hold up for about a millisecond.
constexpr std::uint32_t compared_rows_max = 500;

}  // namespace

comparison::comparison(const books_id& id, instant recent_from)
    : id_(id),
      recent_from_(recent_from),
      clearing_{{.index = std::string{payment::clearing_index}, .limit = compared_rows_max}},
      statement_{{.index = statement_index(id), .limit = compared_rows_max, .slot = id.slot}},
      ledger_{{.index = std::string{ledger::transactions_index}, .limit = compared_rows_max}},
      debts_{{.index = std::string{balance::debts_index}, .limit = compared_rows_max}} {}

std::optional<scan> comparison::next_scan() const {
  for (const auto* one : {&clearing_, &statement_, &ledger_, &debts_})
    if (one->needs_page()) return one->next;
  return std::nullopt;
}

void comparison::add_page(std::vector<listed_row> rows) {
  auto* index = ledger_.needs_page() ? &ledger_ : &debts_;
  if (statement_.needs_page()) index = &statement_;
  if (clearing_.needs_page()) index = &clearing_;
  index->is_read = rows.empty();
  if (!rows.empty()) index->next.from = rows.back().key + '\0';
  std::ranges::move(rows, std::back_inserter(index->rows));
  for (const auto& row : std::exchange(clearing_.rows, {}))
    clearing_payments_.insert(*row_key::id_at_end(row.key, payment_id::kind));
  for (const auto& row : std::exchange(debts_.rows, {})) {
    const auto debt = unpack_trusted<money>(row.value, "a stored debt can be read");
    found_.sums[debt.currency].seller_debts += debt.amount;
  }
  merge();
}

/// The keys of both indexes begin with the text of their source, so taking the lower key each time
/// brings the rows of a source together.
void comparison::merge() {
  while (!statement_.needs_page() && !ledger_.needs_page()) {
    auto& lines = statement_.rows;
    auto& posted = ledger_.rows;
    if (lines.empty() && posted.empty()) return finish_source();
    if (posted.empty() || (!lines.empty() && lines.front().key < posted.front().key)) {
      add_statement_row(
          unpack_trusted<statement_row>(lines.front().value, "a stored line can be read"));
      lines.pop_front();
    } else {
      add_ledger_row(posted.front().value);
      posted.pop_front();
    }
  }
}

void comparison::add_statement_row(const statement_row& row) {
  const auto& line = row.line;
  const auto [amount, unit] = line.amount;
  auto& all = found_.sums[unit];
  if (!row.is_correction) all.statement += amount - line.fee;
  all.fees += line.fee;
  if (line.kind == psp::line_kind::fee) all.fees -= amount;
  else if (line.kind == psp::line_kind::owner) all.withdrawn -= amount;
  else
    add_to_source(
        line.source, unit,
        {.side = book_side::statement, .name = line.reference, .amount = amount, .at = line.at});
}

void comparison::add_ledger_row(std::string_view value) {
  using ledger::account_kind;
  const auto one = unpack_trusted<ledger::transaction>(value, "a stored transaction can be read");
  if (one.source == id_) return;
  auto& all = found_.sums[one.currency];
  for (const auto& [account, owner, credit] : one.entries) {
    if (account == account_kind::commission) all.commission += credit;
    if (account == account_kind::postage) all.postage += credit;
    if (account == account_kind::carrier) all.carrier += credit;
    if (account == account_kind::owner) all.paid_in += credit;
    if (account != account_kind::provider) continue;
    all.provider -= credit;
    add_to_source(one.source, one.currency,
                  {.side = book_side::ledger,
                   .name = std::string{name_of(one.reason)},
                   .amount = -credit,
                   .at = one.at});
  }
}

void comparison::add_to_source(const std::optional<entity_id>& source, currency unit,
                               compared_transaction one) {
  if (source != source_) finish_source();
  source_ = source;
  const source_sums first{.compared = {.source_id = source, .currency = unit},
                          .changed_at = one.at};
  auto& [sum, changed_at] = source_sums_.try_emplace(unit, first).first->second;
  (one.side == book_side::statement ? sum.statement : sum.ledger) += one.amount;
  // Foreign lines wait for nothing in the ledger, so a new one must not hide the older ones.
  changed_at = source ? std::max(changed_at, one.at) : std::min(changed_at, one.at);
  const auto listed = std::ranges::count(sum.transactions, one.side, &compared_transaction::side);
  if (std::cmp_less(listed, transactions_max)) sum.transactions.push_back(std::move(one));
}

void comparison::finish_source() {
  for (auto& [unit, one] : std::exchange(source_sums_, {})) {
    if (one.compared.statement == one.compared.ledger) continue;
    const bool is_clearing = source_ && clearing_payments_.contains(*source_);
    if (one.changed_at > recent_from_ || is_clearing) ++found_.recent_differences;
    else if (found_.difference_count++ < differences_max)
      found_.differences.push_back(std::move(one.compared));
  }
}

}  // namespace resalehub::books
