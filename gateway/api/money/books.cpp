#include "actors/verify/invariants.hpp"
#include "actors/verify/verifier.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/worker_pool.hpp"
#include "storage/scratch_folder.hpp"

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
RESALEHUB_DESCRIBE(ledger_entry_view, account, owner_id, amount)
RESALEHUB_DESCRIBE(transaction_view, source_id, reason, posted_at, entries)

result<document_ptr> transaction_document(listed_row& row) {
  auto stored = unpack_trusted<ledger::transaction>(row.value, "a stored transaction can be read");
  transaction_view shown{.source_id = stored.source,
                         .reason = stored.reason,
                         .posted_at = stored.at,
                         .entries = {}};
  for (const auto& [account, owner, amount] : stored.entries)
    shown.entries.push_back({.account = account,
                             .owner_id = owner.is_none() ? std::nullopt : std::optional{owner},
                             .amount = {amount, stored.currency}});
  return to_document(std::move(shown));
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
  co_return co_await respond_with_index_rows(context, std::move(rows), transaction_document);
}

// -- verify ---------------------------------------------------------------------------------------

/// A scan is repeated, because a long verification should survive a change of leader.
constexpr int verify_scan_attempts_max = 5;
/// Each split or merge changes the partition map three times.
constexpr int verify_restarts_max = 9;
constexpr milliseconds stuck_delivery_age = std::chrono::minutes{1};
/// Less memory would make a file for every few records, and more does not make the check faster.
constexpr std::size_t verify_memory_bytes_min = 64 * 1024;
constexpr std::size_t verify_memory_bytes_max = 32 * 1024 * 1024;

std::unique_ptr<verify::checker> make_verify_checker(const gateway_services& services) {
  const auto& options = services.options;
  const scratch_folder folder{*options.set->data_dir, options.set->storage_free_min_bytes};
  return verify::make_checker(
      std::clamp<std::size_t>(options.set->verify_read_bytes, verify_memory_bytes_min,
                              verify_memory_bytes_max),
      [folder, &entropy = services.ports.entropy] { return create_scratch_file(folder, entropy); });
}

/// Passes the facts of the whole market to a new checker, which it stores in `checker`.
task<result<done>> read_market_facts(request_context& context,
                                     std::unique_ptr<verify::checker>& checker) {
  const auto& services = context.services();
  const auto& partitions = services.ports.partitions;
  const std::function<void()> renew_checker = [&] { checker = make_verify_checker(services); };
  for (int restarts = 0; restarts <= verify_restarts_max; ++restarts) {
    co_await services.verify_thread->run(renew_checker);
    const auto map_version = partitions.version();
    verify::verifier verifier{partitions.count(), services.now()};
    for (int failures = 0; map_version == partitions.version();) {
      const auto* range = verifier.next_scan();
      if (range == nullptr) co_return done{};
      scan wanted{.index = range->index,
                  .from = range->from,
                  .limit = range->limit,
                  .deadline = services.deadline(),
                  .partition = range->partition};
      const auto rows = co_await context.loop.entities->scan_index(std::move(wanted));
      failures = rows ? 0 : failures + 1;
      if (failures == verify_scan_attempts_max) co_return rows.problem();
      if (!rows) continue;
      const std::function<void()> add_page = [&] { verifier.add_page(*rows, *checker); };
      co_await services.verify_thread->run(add_page);
      CO_TRY_VOID(checker->failure());
    }
  }
  co_return problem{code::shard_unavailable, "Verify when the splits and merges have ended."};
}

/// Returns the oldest first.
task<result<std::vector<waiting_delivery>>> find_stuck_deliveries(request_context& context) {
  const auto& services = context.services();
  std::vector<waiting_delivery> stuck;
  for (keys::partition_number p = 0; p < services.ports.partitions.count(); ++p) {
    scan wanted{.index = std::string{waiting_deliveries_index},
                .deadline = services.deadline(),
                .partition = p};
    CO_TRY(rows, co_await context.loop.entities->scan_index(std::move(wanted)));
    for (const auto& row : rows)
      if (waiting_delivery one;
          unpack(row.value, one) && services.now() - one.since > stuck_delivery_age)
        stuck.push_back(std::move(one));
  }
  std::ranges::sort(stuck, {}, &waiting_delivery::since);
  co_return stuck;
}

/// Everything that computes or uses a file runs on the verify thread, in short steps, so that
/// neither the event loop nor a shutdown waits for it.
handler_result verify_market(request_context& context) {
  CO_TRY(stuck, co_await find_stuck_deliveries(context));
  auto& thread = *context.services().verify_thread;
  std::unique_ptr<verify::checker> checker;
  const auto read = co_await read_market_facts(context, checker);
  bool has_work = read.ok();
  const std::function<void()> compare = [&] { has_work = checker->compare_some(); };
  while (has_work) co_await thread.run(compare);

  const auto failure = read ? checker->failure() : std::optional{read.problem()};
  std::string report;
  const std::function<void()> finish = [&] {
    if (!failure) {
      auto found = checker->report();
      if (!stuck.empty()) found.stuck_deliveries = stuck;
      report = to_json(found);
    }
    checker.reset();
  };
  co_await thread.run(finish);
  if (failure) co_return *failure;
  co_return json_response(200, raw_json{std::move(report)});
}

}  // namespace

api_resource book_routes() {
  return {
      .name = "Books",
      .description = "The ledger, and the check of the invariants across entities.",
      .example_values = R"({
        "source_id": "pay_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "owner_id": null, "currency": "EUR",
        "provider": 4500, "payments": 0, "sellers": 4275, "payouts": 0, "commission": 225,
        "provider_fees": 0, "owner": 0, "postage_held": 0, "postage": 0, "carrier": 0,
        "violations": [], "in_flight": []
      })",
      .routes = {
          admin_route(list_route<transaction_view>(
              {.at = {http_method::get, "/admin/ledger"},
               .summary = "Lists the transactions of the ledger, sorted by their source.",
               .description = "A credit is positive, a debit negative.",
               .parameters = {{.name = "source_id",
                               .description = "Only what this payment, order, balance or "
                                              "payout has posted."}},
               .handler = list_transactions})),
          admin_route({.at = {http_method::get, "/admin/verify"},
                       .summary = "Checks the invariants of the whole market.",
                       .description = "It reads all entities, which can take minutes. The market "
                                      "is sound if `violations` is empty.",
                       .handler = verify_market,
                       .responses = {json_response_spec<verify::verification>()},
                       // Only a node of version 0.2 answers with limit_exceeded.
                       .problems = {code::limit_exceeded, code::insufficient_storage}}),
      }};
}

}  // namespace resalehub
