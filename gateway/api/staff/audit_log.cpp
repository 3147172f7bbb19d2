#include "actors/runtime/feed/audit_log.hpp"

#include "actors/money/ledger.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct audit_block_view {
  audit_log::link link;
  std::vector<audit_log::entry> entries;
};
struct audit_checkpoint {
  std::optional<std::vector<audit_log::link>> heads;
};
RESALEHUB_DESCRIBE(audit_block_view, link, entries)
RESALEHUB_DESCRIBE(audit_checkpoint, heads)

audit_log::entry audit_entry_of(const ledger::transaction& posted) {
  auto detail = posted.currency.text();
  for (const auto& [account, owner, amount] : posted.entries) {
    detail.append(", ").append(name_of(account));
    if (!owner.is_none()) detail += ' ' + to_text(owner);
    detail += ' ' + std::to_string(amount);
  }
  return {.at = posted.at,
          .action = "ledger." + std::string{name_of(posted.reason)},
          .subject_id = posted.source,
          .actor_id = {},
          .detail = std::move(detail)};
}

/// Returns the entries of a block that mention this id; all if it is empty.
std::vector<audit_log::entry> audit_entries_about(std::string_view id, std::string_view block) {
  auto [entries, transactions] = audit_log::read_block(block);
  for (const auto& bytes : transactions)
    if (ledger::transaction posted{}; unpack(bytes, posted))
      entries.push_back(audit_entry_of(posted));
  std::erase_if(entries, [&](const audit_log::entry& one) {
    return one.detail.find(id) == std::string::npos && to_text(one.subject_id) != id &&
           to_text(one.actor_id.value_or(entity_id{})) != id;
  });
  return entries;
}

struct listed_block {
  audit_log::topic topic;
  listed_row row;
};

/// The topic `access` has two chains, whose pages are merged.
handler_result list_audit_blocks(request_context& context) {
  CO_TRY(wanted, page_request_of(context));
  std::vector chains{
      *enum_from_name<audit_log::topic>(*context.query_parameters.text_value("topic"))};
  if (chains[0] == audit_log::topic::access) chains.push_back(audit_log::topic::sign_ins);
  const auto id = context.query_parameters.text_value("about").value_or("");
  std::vector<listed_block> found;
  std::string last_key;  // at least one chain has not been read below this key
  for (const auto topic : chains) {
    list_query blocks{.index = audit_log::index_of(topic), .descending = true};
    if (!id.empty())
      blocks.matches_row = [id](std::string_view block) {
        return !audit_entries_about(id, block).empty();
      };
    CO_TRY(page, co_await read_index_page(context, blocks));
    for (auto& row : page.rows) found.push_back({topic, std::move(row)});
    last_key = std::max(last_key, page.last_key);
  }
  std::erase_if(found, [&](const listed_block& one) { return one.row.key < last_key; });
  std::ranges::sort(found, std::greater{},
                    [](const listed_block& one) -> const std::string& { return one.row.key; });
  if (found.size() > wanted.limit) {
    found.resize(wanted.limit);
    last_key = found.back().row.key;
  }
  std::vector<document_ptr> items;
  for (const auto& [topic, row] : found)
    items.push_back(to_document(audit_block_view{.link = audit_log::link_of(topic, row),
                                                 .entries = audit_entries_about(id, row.value)}));
  co_return list_response(context, items, last_key);
}

task<result<done>> read_audit_chain(request_context& context, const list_query& blocks,
                                    keys::partition_number partition,
                                    audit_log::chain_verifier& verifier) {
  constexpr std::size_t rows_per_scan = 200;
  for (std::optional<std::string> after;;) {
    context.deadline = context.services().deadline();
    auto wanted = make_scan_after_key(context, blocks, after, rows_per_scan);
    wanted.partition = partition;
    CO_TRY(rows, co_await context.loop.entities->scan_index(std::move(wanted)));
    for (const auto& row : rows) verifier.add_row(row);
    if (rows.size() < rows_per_scan) co_return done{};
    after = rows.back().key;
  }
}

handler_result verify_audit_log(request_context& context, const audit_checkpoint& body) {
  const auto& partitions = context.services().ports.partitions;
  const auto earlier = body.heads.value_or(std::vector<audit_log::link>{});
  audit_log::verification found;
  for (keys::partition_number partition = 0; partition < partitions.count(); ++partition)
    for (const auto topic : audit_log::topics) {
      const list_query blocks{.index = audit_log::index_of(topic)};
      audit_log::chain_verifier verifier{topic, partition, earlier};
      CO_TRY_VOID(co_await read_audit_chain(context, blocks, partition, verifier));
      verifier.finish(found);
    }
  co_return json_response(200, found);
}

route audit_list_route(std::string_view pattern) {
  return list_route<audit_block_view>(
      {.at = {http_method::get, pattern},
       .summary = "Lists the blocks of the audit log, newest first.",
       .caller = access::administrator,
       .parameters = {{.name = "topic",
                       .kind = parameter_kind::choice,
                       .description =
                           "Commands of staff, changes of access, or movements of money.",
                       .choices = "staff|access|money",
                       .default_value = "staff"},
                      {.name = "about", .description = "Only the entries that mention this id."}},
       .handler = list_audit_blocks});
}

}  // namespace

api_resource audit_log_routes() {
  return {.name = "Audit log",
          .description =
              "Each partition records staff actions, access and money in chains of hashed blocks.",
          .example_values = R"({
        "hash": "5d1c0f4be0a97c3e8f2b6a41d7e9035c8b1f6a2d4c7e90b3a5f8d1c26e4b7a90",
        "action": "POST /v1/admin/users/{id}/ban", "detail": "", "violations": [],
        "subject_id": "usr_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "actor_id": null
      })",
          .routes = {
              audit_list_route("/v1/admin/audit-log"),
              admin_route(audit_list_route("/admin/audit-log")),
              admin_route({.at = {http_method::post, "/admin/audit-log/verify"},
                           .summary = "Checks the hashes of the whole audit log.",
                           .description = "Send the `heads` of an earlier response to check that "
                                          "the log has only grown since.",
                           .handler = with_body<verify_audit_log>,
                           .responses = {json_response_spec<audit_log::verification>()}}),
          }};
}

}  // namespace resalehub
