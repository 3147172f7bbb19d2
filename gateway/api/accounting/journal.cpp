// The journal of a period. The opening balances are summed from the ledger. The transactions come
// from their copies in the audit log, which are sorted by time.

#include <map>

#include "actors/entity/row_key.hpp"
#include "actors/money/ledger.hpp"
#include "actors/runtime/feed/audit_log.hpp"
#include "gateway/api/shared/download.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

constexpr std::uint32_t journal_ledger_rows = 500;
constexpr std::uint32_t journal_blocks = 100;

/// hledger takes the type of an account from the start of its name.
std::string_view journal_account(ledger::account_kind kind) {
  using enum ledger::account_kind;
  switch (kind) {
    case provider: return "assets:provider";
    case payment: return "liabilities:payments";
    case seller: return "liabilities:sellers";
    case payout: return "liabilities:payouts";
    case postage_held: return "liabilities:postage_held";
    case carrier: return "liabilities:carrier";
    case commission: return "revenues:commission";
    case postage: return "revenues:postage";
    case provider_fees: return "expenses:provider_fees";
    case owner: break;
  }
  return "equity:owner";
}

std::string journal_date(instant at) { return to_rfc3339(at).substr(0, 10); }

class journal_file : public download_source {
 public:
  journal_file(instant from, instant to)
      : from_(from),
        to_(to),
        next_{.index = std::string{ledger::transactions_index}, .limit = journal_ledger_rows} {
    if (from == instant{}) start_transactions();
  }

  task<result<bool>> write_part(loop_state& loop, csv::writer& out) final {
    auto wanted = next_;
    wanted.deadline = loop.shared.deadline();
    CO_TRY(rows, co_await loop.entities->scan_index(std::move(wanted)));
    const bool has_more = rows.size() == next_.limit;
    if (!is_opened_) {
      for (const auto& row : rows) add_to_opening(decoded(row.value));
    } else {
      for (const auto& row : rows) CO_TRY_VOID(write_block(row.value, out));
    }
    if (has_more) next_.from = rows.back().key + '\0';
    if (has_more || is_opened_) co_return has_more;
    write_opening(out);
    start_transactions();
    co_return true;
  }

 private:
  /// The transaction of the opening balances has no source.
  virtual void write(const ledger::transaction& one, std::string_view reason, csv::writer& out) = 0;

  static ledger::transaction decoded(std::string_view value) {
    return unpack_trusted<ledger::transaction>(value, "a stored transaction can be read");
  }

  void add_to_opening(const ledger::transaction& one) {
    if (one.at >= from_) return;
    for (const auto& entry : one.entries) opening_[one.currency][entry.account] += entry.amount;
  }

  void write_opening(csv::writer& out) {
    for (const auto& [unit, balances] : opening_) {
      ledger::transaction all{.source = {},
                              .reason = {},
                              .at = from_,
                              .currency = unit,
                              .entries = {}};
      for (const auto& [account, amount] : balances)
        if (amount != 0) all.entries.push_back({account, {}, amount});
      if (!all.entries.empty()) write(all, "opening_balances", out);
    }
  }

  /// A block is never older than its transactions, but a wrong clock can make it any time younger.
  /// So the scan has no end.
  void start_transactions() {
    is_opened_ = true;
    next_ = {.index = audit_log::index_of(audit_log::topic::money),
             .from = row_key::ascending(static_cast<std::uint64_t>(from_.unix_ms)),
             .limit = journal_blocks};
  }

  result<done> write_block(std::string_view value, csv::writer& out) {
    const auto block = audit_log::read_block(value);
    if (block.transactions.empty())
      return problem{code::internal, "A block of the audit log is damaged."};
    for (const auto& copy : block.transactions)
      if (const auto one = decoded(copy); from_ <= one.at && one.at < to_)
        write(one, name_of(one.reason), out);
    return done{};
  }

  instant from_;
  instant to_;
  scan next_;
  bool is_opened_ = false;
  std::map<currency, std::map<ledger::account_kind, std::int64_t>> opening_;
};

class csv_journal final : public journal_file {
 public:
  using journal_file::journal_file;

 private:
  void write(const ledger::transaction& one, std::string_view reason, csv::writer& out) override {
    const auto id_text = [](const entity_id& id) { return id.is_none() ? "" : to_text(id); };
    ++number_;
    for (const auto& [account, owner, amount] : one.entries) {
      out.number(number_).time(one.at).text(reason).text(id_text(one.source));
      out.text(journal_account(account)).text(id_text(owner)).text(one.currency.text());
      if (amount < 0) out.amount({-amount, one.currency}).text({});
      else out.text({}).amount({amount, one.currency});
      out.end_record();
    }
  }

  std::int64_t number_ = 0;
};

/// Has only ids and fixed words, so no text of a person can change its syntax.
class hledger_journal final : public journal_file {
 public:
  using journal_file::journal_file;

 private:
  void write(const ledger::transaction& one, std::string_view reason, csv::writer& out) override {
    // Without this directive, "1.000 KWD" could mean a thousand.
    std::string text = std::exchange(is_first_, false) ? "decimal-mark .\n\n" : "\n";
    text.append(journal_date(one.at)).append(" * ").append(reason);
    if (!one.source.is_none())
      text.append("  ; source:" + to_text(one.source) + ", posted_at:" + to_rfc3339(one.at));
    for (const auto& [account, owner, amount] : one.entries) {
      const auto name = journal_account(account);
      const auto debit = csv::decimal_text(-amount, one.currency.decimal_places(), '.');
      const auto used = std::min<std::size_t>(name.size() + debit.size(), 38);
      text.append("\n    ").append(name).append(40 - used, ' ');
      text.append(debit + ' ' + one.currency.text());
      if (!owner.is_none()) text.append("  ; owner:" + to_text(owner));
    }
    out.append_raw(text + '\n');
  }

  bool is_first_ = true;
};

result<instant> journal_day(const request_context& context, std::string_view name,
                            instant otherwise) {
  const auto given = context.query_parameters.text_value(name);
  if (!given) return otherwise;
  const auto day = given->size() == 10 ? from_rfc3339(std::string{*given} + "T00:00:00Z")
                                       : std::optional<instant>{};
  if (!day)
    return parameter_problem(
        name, "Give the parameter " + std::string{name} + " a date such as 2026-01-31.");
  return *day;
}

handler_result export_journal(request_context& context) {
  constexpr milliseconds day = std::chrono::days{1};
  const auto now = context.services().now();
  CO_TRY(from, journal_day(context, "from", instant{}));
  CO_TRY(last, journal_day(context, "to", now - milliseconds{now.unix_ms % day.count()}));
  if (last < from)
    co_return parameter_problem("to", "The last day, to, is before the first day, from.");
  download file{.file_name = "journal-" + journal_date(last)};
  if (context.row.at.pattern.ends_with(".csv")) {
    file.file_name += ".csv";
    file.columns = {"transaction", "posted_at", "reason", "source_id", "account",
                    "owner_id",    "currency",  "debit",  "credit"};
    file.source = std::make_shared<csv_journal>(from, last + day);
  } else {
    file.file_name += ".journal";
    file.source = std::make_shared<hledger_journal>(from, last + day);
  }
  co_return co_await respond_with_download(context, std::move(file));
}

}  // namespace

api_resource journal_routes() {
  constexpr parameter_spec from{.name = "from",
                                .description =
                                    "The first day in UTC, such as 2026-01-01. Without "
                                    "it, the journal starts with the market."};
  constexpr parameter_spec to{.name = "to",
                              .description = "The last day in UTC. The default is today."};
  return {.name = "Journal",
          .description =
              "The transactions of the ledger in a period, oldest first, after the opening "
              "balances. A file of any size is streamed.",
          .routes = {
              {.at = {http_method::get, "/v1/admin/journal.csv"},
               .summary = "Returns the journal as CSV, with a record for each entry.",
               .caller = access::administrator,
               .parameters = {from, to, separator_parameter},
               .handler = export_journal,
               .responses = {text_response_spec("text/csv", "transaction,posted_at,reason\r\n")},
               .problems = {code::invalid_transition}},
              {.at = {http_method::get, "/v1/admin/journal.hledger"},
               .summary = "Returns the journal in the format of hledger.",
               .caller = access::administrator,
               .parameters = {from, to},
               .handler = export_journal,
               .responses = {text_response_spec("text/plain", "decimal-mark .\n")},
               .problems = {code::invalid_transition}},
          }};
}

}  // namespace resalehub
