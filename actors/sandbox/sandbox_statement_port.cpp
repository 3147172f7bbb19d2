#include "actors/sandbox/sandbox_statement_port.hpp"

#include <map>

#include "actors/entity/row_key.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_statement.hpp"

namespace resalehub {
namespace {

/// A cursor is one of these letters, which names the index, and the last key that was read there.
constexpr char captures_mark = 'c';
constexpr char stored_lines_mark = 's';

/// Reads one page of the statement, or adds up all pages for the balance.
class sandbox_statement_reader final
    : public scan_sink,
      public std::enable_shared_from_this<sandbox_statement_reader> {
 public:
  sandbox_statement_reader(entity_router& entities, bool wants_balance, steady_instant deadline,
                           external_port::callback done)
      : entities_(entities),
        wants_balance_(wants_balance),
        deadline_(deadline),
        done_(std::move(done)) {}

  void read_after(const std::string& cursor) {
    reads_captures_ = !cursor.starts_with(stored_lines_mark);
    const auto index =
        reads_captures_ ? sandbox_charge::captures_index : sandbox_statement::lines_index;
    entities_.list({.index = std::string{index},
                    .from = cursor.size() > 1 ? cursor.substr(1) + '\0' : std::string{},
                    .limit = wants_balance_ ? 1000U : std::uint32_t{psp::statement_lines_max},
                    .deadline = deadline_,
                    .sink = shared_from_this()});
  }

  void deliver_scan(scan_response response) override {
    if (!response.outcome) return done_(std::move(response.outcome).problem());
    const auto& rows = *response.outcome;
    psp::statement_page page{.has_more = reads_captures_ || !rows.empty()};
    for (const auto& row : rows) page.lines.push_back(take_line(row));
    if (!rows.empty())
      page.cursor = (reads_captures_ ? captures_mark : stored_lines_mark) + rows.back().key;
    else if (reads_captures_) page.cursor = stored_lines_mark;
    if (!wants_balance_) return done_(packed(page));
    if (page.has_more) return read_after(page.cursor);
    psp::provider_balance balance;
    for (const auto& [unit, funds] : funds_)
      balance.funds.push_back(
          {.currency = unit, .available = funds.available, .pending = funds.pending});
    done_(packed(balance));
  }

 private:
  psp::statement_line take_line(const listed_row& row) {
    if (!reads_captures_) {
      auto line = unpack_trusted<psp::statement_line>(row.value);
      funds_[line.amount.currency].available += line.amount.amount - line.fee;
      return line;
    }
    const auto capture = unpack_trusted<sandbox_charge::capture_row>(row.value);
    auto line = sandbox_charge::line_of(*row_key::id_at_end<charge_id>(row.key), capture);
    auto& funds = funds_[line.amount.currency];
    (capture.is_pending ? funds.pending : funds.available) += line.amount.amount - line.fee;
    return line;
  }

  entity_router& entities_;
  const bool wants_balance_;
  const steady_instant deadline_;
  const external_port::callback done_;
  bool reads_captures_ = true;
  std::map<currency, psp::currency_funds> funds_;
};

}  // namespace

bool read_sandbox_statement(entity_router& entities, const std::string& request,
                            steady_instant deadline, external_port::callback& done) {
  std::variant<psp::read_statement, psp::read_balance> wanted;
  if (!unpack(request, wanted)) return false;
  const auto* page = std::get_if<psp::read_statement>(&wanted);
  std::make_shared<sandbox_statement_reader>(entities, page == nullptr, deadline, std::move(done))
      ->read_after(page ? page->cursor : std::string{});
  return true;
}

}  // namespace resalehub
