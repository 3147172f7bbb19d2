#include "actors/verify/verifier.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

// -- ledger ---------------------------------------------------------------------------------------

struct ledger_entry_view {
  ledger::account_kind account;
  std::optional<entity_id> owner_id;
  money amount;
};
struct transaction_view {
  entity_id source_id;
  ledger::reason reason;
  instant posted_at;
  std::vector<ledger_entry_view> entries;
};
BOOST_DESCRIBE_STRUCT(ledger_entry_view, (), (account, owner_id, amount))
BOOST_DESCRIBE_STRUCT(transaction_view, (), (source_id, reason, posted_at, entries))

result<std::string> transaction_to_json(listed_row& row) {
  ledger::transaction stored{};
  check(unpack(row.value, stored), "a stored transaction can be read");
  transaction_view shown{.source_id = stored.source,
                         .reason = stored.reason,
                         .posted_at = stored.at,
                         .entries = {}};
  for (const auto& [account, owner, amount] : stored.entries)
    shown.entries.push_back({.account = account,
                             .owner_id = owner.is_none() ? std::nullopt : std::optional{owner},
                             .amount = {amount, stored.currency}});
  return to_json(shown);
}

handler_result list_transactions(request_context& context) {
  list_query rows{.index = std::string{ledger::transactions_index}};
  if (const auto text = context.query_parameters.text_value("source_id")) {
    const auto source = entity_id_from_text(*text);
    if (!source) co_return problem{code::invalid_parameter, "source_id is not an id."};
    rows.from = ledger::key_prefix(*source);
    rows.to = keys::prefix_end_key(rows.from);
    rows.slot = source->slot;
  }
  co_return co_await respond_with_index_rows(context, std::move(rows), transaction_to_json);
}

// -- verify ---------------------------------------------------------------------------------------

/// A scan is repeated, because a long verification should survive a change of leader.
constexpr int verify_scan_attempts_max = 5;
/// Each split or merge changes the partition map three times.
constexpr int verify_restarts_max = 9;

handler_result verify_market(request_context& context) {
  const auto& services = context.services();
  const auto& partitions = services.ports.partitions;
  auto map_version = partitions.version();
  verify::verifier verifier{partitions.count(), services.now()};
  int restarts = 0;
  int failures = 0;
  while (const auto* range = verifier.next_scan()) {
    scan wanted;
    wanted.index = range->index;
    wanted.from = range->from;
    wanted.limit = range->limit;
    wanted.partition = range->partition;
    wanted.deadline =
        services.ports.clock.steady_now() + milliseconds{services.options.request_deadline_ms};
    const auto rows = co_await context.loop.entities->scan_index(std::move(wanted));
    failures = rows ? 0 : failures + 1;
    if (failures == verify_scan_attempts_max) co_return rows.problem();
    if (rows) verifier.add_page(*rows);
    if (map_version != partitions.version()) {
      if (++restarts > verify_restarts_max)
        co_return problem{code::shard_unavailable, "Verify when the splits and merges have ended."};
      map_version = partitions.version();
      verifier = {partitions.count(), services.now()};
    }
    if (verifier.collected_bytes() > services.options.verify_read_bytes)
      co_return problem{code::limit_exceeded, "The market has more data than verify.read_bytes."};
  }
  co_return json_response(200, to_json(verify::check_invariants(verifier.facts())));
}

}  // namespace

api_resource book_routes() {
  return {
      .name = "Books",
      .description = "The ledger, and the check of the invariants across entities.",
      .example_values = R"({
        "source_id": "pay_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "owner_id": null, "currency": "EUR",
        "provider": 4500, "payments": 0, "sellers": 4275, "payouts": 0, "commission": 225,
        "violations": [], "in_flight": []
      })",
      .routes = {
          admin_route({.method = http_method::get,
                       .pattern = "/admin/ledger",
                       .summary = "Lists the transactions of the ledger, sorted by their source.",
                       .description = "A credit is positive, a debit negative.",
                       .parameters = {{.name = "source_id",
                                       .description = "Only what this payment, order, balance or "
                                                      "payout has posted."},
                                      limit_parameter,
                                      cursor_parameter},
                       .handler = list_transactions,
                       .responses = {page_response_spec<transaction_view>()}}),
          admin_route({.method = http_method::get,
                       .pattern = "/admin/verify",
                       .summary = "Checks the invariants of the whole market.",
                       .description = "It reads all entities, which can take minutes. The market "
                                      "is sound if `violations` is empty.",
                       .handler = verify_market,
                       .responses = {json_response_spec<verify::verification>()},
                       .problems = {code::limit_exceeded}}),
      }};
}

}  // namespace resalehub
