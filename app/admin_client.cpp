#include "app/admin_client.hpp"

#include "actors/accounts/user/user.hpp"
#include "base/encoding/json.hpp"
#include "gateway/providers/foreign_json.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub {
namespace {

/// The body of an error response (RFC 9457).
struct problem_response {
  std::optional<std::string> type, title, detail, instance, code, request_id, effect;
  std::optional<std::int64_t> status, retry_after_ms;
  std::optional<bool> retryable;
  std::optional<raw_json> meta;
  std::optional<std::vector<field_problem>> errors;
};
RESALEHUB_DESCRIBE(problem_response, type, title, detail, instance, code, request_id, effect,
                   status, retry_after_ms, retryable, meta, errors)

struct found_accounts {
  std::vector<user::view> data;
  raw_json page;
};
RESALEHUB_DESCRIBE(found_accounts, data, page)

struct restore_finding_page {
  std::vector<restore_finding> data;
  raw_json page;
};
RESALEHUB_DESCRIBE(restore_finding_page, data, page)

constexpr std::size_t listed_pages_max = 100;
constexpr std::size_t response_bytes_max = 64u << 20;

problem problem_from_response(const client_response& response) {
  const auto body = from_json<problem_response>(response.body);
  problem out{code::internal, "the node answered " + std::to_string(response.status)};
  if (!body) return out;
  if (const auto known = code_from_name(body->code.value_or(""))) out.code = *known;
  if (body->detail) out.detail = *body->detail;
  else if (body->title) out.detail = *body->title;
  for (const auto& one : body->errors.value_or(std::vector<field_problem>{}))
    out.detail += "\n  " + one.pointer + ": " + one.detail;
  return out;
}

std::string admin_url_path_of_node(const std::string& node) { return "/admin/nodes/" + node; }

}  // namespace

result<std::string> admin_client::send(const admin_request& request) {
  std::vector<std::string> fields{"Accept: application/json"};
  if (!options_.token.empty()) fields.push_back("Authorization: Bearer " + options_.token);
  if (!request.body.empty()) fields.push_back("Content-Type: " + request.content_type);

  const auto& tls = options_.tls;
  const std::string scheme = tls.empty() ? "http://" : "https://";
  problem last_error{code::shard_unavailable, "the cluster has no nodes"};
  for (const auto& address : options_.addresses) {
    auto response = http_.send({.method = request.method,
                                .url = scheme + address + request.path,
                                .fields = fields,
                                .body = request.body,
                                .timeout = options_.timeout,
                                .response_bytes_max = response_bytes_max,
                                .authority_file = tls.authority,
                                .certificate_file = tls.certificate,
                                .key_file = tls.key,
                                // A node's certificate has the node's name, not its address.
                                .checks_host_name = tls.authority.empty()});
    if (response && response->status < 400) return std::move(response->body);
    if (response) return explain(problem_from_response(*response), request);
    last_error.detail = "no answer from " + address + ": " + response.problem().detail;
  }
  return last_error;
}

/// Rewrites a refusal for somebody at a command line.
problem admin_client::explain(problem refusal, const admin_request& request) {
  if (refusal.status() == 401 && options_.token.empty())
    refusal.detail =
        "The node wants its admin.token: use sudo on its server, or pass --config or --token "
        "file:PATH. Without that option, the token is in the file admin-token of its data_dir.";
  if (refusal.code != code::shard_unavailable || request.path == "/readyz") return refusal;
  // Only /readyz knows which nodes are missing.
  if (const auto ready = send({"GET", "/readyz", ""}); !ready)
    refusal.detail += "\n" + ready.problem().detail;
  return refusal;
}

template <class T>
result<parsed_json<T>> admin_client::fetch(const admin_request& request) {
  TRY(body, send(request));
  auto value = from_json<T>(body);
  if (!value)
    return problem{code::internal,
                   "the node's response is not understood: use the version of resalehub that the "
                   "node runs"};
  return parsed_json<T>{*std::move(value), std::move(body)};
}

bool admin_client::is_ready() { return send({"GET", "/readyz", ""}).ok(); }

result<std::string> admin_client::metrics() { return send({"GET", "/metrics", ""}); }

result<parsed_json<std::vector<node_summary>>> admin_client::nodes(const std::string& query) {
  return fetch<std::vector<node_summary>>({"GET", "/admin/nodes" + query, ""});
}

result<parsed_json<std::vector<partition_summary>>> admin_client::partitions(
    const std::string& query) {
  return fetch<std::vector<partition_summary>>({"GET", "/admin/partitions" + query, ""});
}

result<parsed_json<std::vector<replica_summary>>> admin_client::replicas(const std::string& query) {
  return fetch<std::vector<replica_summary>>({"GET", "/admin/replicas" + query, ""});
}

result<parsed_json<std::vector<node_health>>> admin_client::health() {
  return fetch<std::vector<node_health>>({"GET", "/admin/health", ""});
}

result<std::string> admin_client::inject_node_fault(const std::string& node,
                                                    const node_fault_body& fault) {
  return send({"PUT", admin_url_path_of_node(node) + "/fault", to_json(fault)});
}

result<parsed_json<node_summary>> admin_client::set_maintenance(const std::string& node,
                                                                bool is_on) {
  const auto path = admin_url_path_of_node(node) + "/maintenance";
  return fetch<node_summary>({is_on ? "POST" : "DELETE", path, is_on ? "{}" : ""});
}

result<parsed_json<entity_location>> admin_client::locate_entity(const std::string& id) {
  return fetch<entity_location>({"GET", "/admin/where/" + id, ""});
}

result<parsed_json<market::market_settings>> admin_client::read_market() {
  return fetch<market::market_settings>({"GET", "/admin/market", ""});
}

result<std::string> admin_client::check_market(const std::string& document) {
  return send({"POST", "/admin/market/preview", document});
}

result<std::string> admin_client::apply_connection(const std::string& service) {
  return send({"POST", "/admin/connections/" + service + "/apply", "{}"});
}

result<std::string> admin_client::save_market(const std::string& document) {
  return send({"PUT", "/admin/market", document});
}

result<std::string> admin_client::read_market_picture(const std::string& hash) {
  return send({"GET", "/admin/market/pictures/" + hash, ""});
}

result<std::string> admin_client::add_market_picture(const std::string& bytes) {
  return send({"POST", "/admin/market/pictures", bytes, "application/octet-stream"});
}

result<std::string> admin_client::post(const std::string& path, std::string body,
                                       const std::string& content_type) {
  return send({"POST", path, std::move(body), content_type});
}

result<std::string> admin_client::put(const std::string& path, std::string body,
                                      const std::string& content_type) {
  return send({"PUT", path, std::move(body), content_type});
}

result<parsed_json<encrypted_backup_part>> admin_client::start_backup(
    const backup_start_body& wanted) {
  return fetch<encrypted_backup_part>({"POST", "/admin/backups", to_json(wanted)});
}

result<std::string> admin_client::change_backup_lease(const backup_lease_body& wanted) {
  return send({"POST", "/admin/backups/lease", to_json(wanted)});
}

result<parsed_json<restore_status>> admin_client::read_restore() {
  return fetch<restore_status>({"GET", "/admin/restore", ""});
}

result<parsed_json<restore_status>> admin_client::confirm_restore() {
  return fetch<restore_status>({"POST", "/admin/restore/confirm", "{}"});
}

result<parsed_json<restore_details>> admin_client::read_restore_details() {
  return fetch<restore_details>({"GET", "/admin/restore/details", ""});
}

result<std::vector<std::string>> admin_client::read_pages(const std::string& path) {
  std::vector<std::string> pages;
  for (std::string query = "?limit=100"; pages.size() < listed_pages_max;) {
    TRY(json, get(path + query));
    const auto cursor = foreign_json::parse(json).text("/page/next_cursor");
    pages.push_back(std::move(json));
    if (cursor.empty()) break;
    query = "?limit=100&cursor=" + percent_encode(cursor);
  }
  return pages;
}

result<std::vector<restore_finding>> admin_client::list_restore_findings() {
  TRY(pages, read_pages("/admin/restore/findings"));
  std::vector<restore_finding> all;
  for (const auto& json : pages) {
    TRY(page, from_json<restore_finding_page>(json));
    all.insert(all.end(), page.data.begin(), page.data.end());
  }
  return all;
}

result<std::set<std::string>> admin_client::list_lost_charges() {
  TRY(pages, read_pages("/admin/payments"));
  std::set<std::string> ids;
  for (const auto& json : pages)
    for (const auto& payment : foreign_json::parse(json).items("/data"))
      for (const auto& reason : payment.items("/attention"))
        if (reason.text("") == "order_lost") ids.insert(payment.text("/id"));
  return ids;
}

result<parsed_json<encrypted_backup_part>> admin_client::read_backup(
    const backup_read_body& wanted) {
  return fetch<encrypted_backup_part>({"POST", "/admin/backups/read", to_json(wanted)});
}

result<parsed_json<format_status>> admin_client::read_format() {
  return fetch<format_status>({"GET", "/admin/format", ""});
}

result<parsed_json<format_status>> admin_client::open_format() {
  return fetch<format_status>({"POST", "/admin/format/open", "{}"});
}

result<parsed_json<purge_status>> admin_client::start_purge() {
  return fetch<purge_status>({"POST", "/admin/purge", "{}"});
}

result<parsed_json<purge_status>> admin_client::read_purge() {
  return fetch<purge_status>({"GET", "/admin/purge", ""});
}

result<parsed_json<verify::verification>> admin_client::verify_market() {
  return fetch<verify::verification>({"GET", "/admin/verify", ""});
}

result<parsed_json<search::index_check>> admin_client::verify_index() {
  return fetch<search::index_check>({"GET", "/admin/index/verify", ""});
}

result<parsed_json<audit_log::verification>> admin_client::verify_audit_log(
    const std::vector<audit_log::link>& earlier_heads) {
  return fetch<audit_log::verification>(
      {"POST", "/admin/audit-log/verify", R"({"heads":)" + to_json(earlier_heads) + "}"});
}

result<std::string> admin_client::find_account_path(const std::string& email) {
  TRY(found, fetch<found_accounts>({"GET", "/admin/users?email=" + percent_encode(email), ""}));
  if (found.value.data.empty())
    return problem{code::not_found, "no account has this e-mail address: sign up first"};
  return "/admin/users/" + to_text(found.value.data[0].id);
}

result<std::string> admin_client::set_roles(const std::string& email,
                                            const std::vector<std::string>& roles) {
  TRY(path, find_account_path(email));
  return send({"PUT", path + "/roles", R"({"roles":)" + to_json(roles) + "}"});
}

result<std::vector<std::vector<std::string>>> admin_client::list_staff() {
  TRY(found, fetch<found_accounts>({"GET", "/admin/users?group=staff&limit=100", ""}));
  std::vector<std::vector<std::string>> rows;
  for (const auto& one : found.value.data)
    rows.push_back({one.profile.email.value, user::roles_set{one.privileges.roles}.audit_detail()});
  return rows;
}

result<parsed_json<enrolment_link_view>> admin_client::reset_second_factor(
    const std::string& email) {
  TRY(path, find_account_path(email));
  return fetch<enrolment_link_view>({"POST", path + "/reset-second-factor", "{}"});
}

result<parsed_json<causal_trace>> admin_client::trace_entity(const std::string& id) {
  return fetch<causal_trace>({"GET", "/admin/entities/" + id + "/trace", ""});
}

result<inspected> admin_client::inspect_entity(const std::string& id, std::uint64_t as_of) {
  TRY(found,
      fetch<inspected>({"GET", "/admin/entities/" + id + "?as_of=" + std::to_string(as_of), ""}));
  return std::move(found.value);
}

result<inspected> admin_client::inspect_entity_history(const std::string& id, std::uint64_t as_of) {
  const auto path = "/admin/entities/" + id + "?history=1&as_of=" + std::to_string(as_of);
  TRY(first_page, fetch<inspected>({"GET", path, ""}));
  auto entity = std::move(first_page.value);
  while (entity.more && !entity.events.empty()) {
    const auto last = entity.events.back().version;
    TRY(page, fetch<inspected>({"GET", path + "&after=" + std::to_string(last), ""}));
    entity.more = page.value.more && !page.value.events.empty();
    for (auto& event : page.value.events) entity.events.push_back(std::move(event));
  }
  return entity;
}

result<parsed_json<node_summary>> admin_client::start_drain(const std::string& node) {
  return fetch<node_summary>({"POST", admin_url_path_of_node(node) + "/drain", "{}"});
}

result<parsed_json<node_summary>> admin_client::cancel_drain(const std::string& node) {
  return fetch<node_summary>({"POST", admin_url_path_of_node(node) + "/keep", "{}"});
}

result<parsed_json<node_summary>> admin_client::remove_drained_node(const std::string& node) {
  return fetch<node_summary>({"DELETE", admin_url_path_of_node(node), ""});
}

result<parsed_json<node_summary>> admin_client::remove_dead_node(const std::string& node) {
  return fetch<node_summary>({"DELETE", admin_url_path_of_node(node) + "?dead=1", ""});
}

result<parsed_json<move_summary>> admin_client::start_split(std::uint32_t partition) {
  TRY(all, partitions());
  split_body body;  // `send` may repeat the request at another node
  for (const auto& one : all.value)
    if (one.partition == partition && one.slots >= 2) body.slots.emplace().value = one.slots;
  return fetch<move_summary>(
      {"POST", "/admin/partitions/" + std::to_string(partition) + "/split", to_json(body)});
}

result<parsed_json<move_summary>> admin_client::start_merge(std::uint32_t partition) {
  return fetch<move_summary>(
      {"POST", "/admin/partitions/" + std::to_string(partition) + "/merge", "{}"});
}

result<parsed_json<std::vector<move_summary>>> admin_client::moves() {
  return fetch<std::vector<move_summary>>({"GET", "/admin/moves", ""});
}

result<parsed_json<resizing_status>> admin_client::read_resizing() {
  return fetch<resizing_status>({"GET", "/admin/resizing", ""});
}

result<parsed_json<resizing_status>> admin_client::switch_resizing(bool automatic) {
  return fetch<resizing_status>(
      {"POST", automatic ? "/admin/resizing/on" : "/admin/resizing/off", "{}"});
}

result<parsed_json<partition_summary>> admin_client::start_leader_transfer(
    std::uint32_t partition, const std::string& node) {
  const auto path = "/admin/partitions/" + std::to_string(partition) + "/transfer";
  return fetch<partition_summary>({"POST", path, to_json(transfer_body{{node}})});
}

result<parsed_json<fault_status>> admin_client::read_fault() {
  return fetch<fault_status>({"GET", "/admin/fault", ""});
}

result<parsed_json<fault_status>> admin_client::set_fault(const fault_body& fault) {
  return fetch<fault_status>({"PUT", "/admin/fault", to_json(fault)});
}

result<parsed_json<fault_status>> admin_client::end_fault() {
  return fetch<fault_status>({"DELETE", "/admin/fault", ""});
}

result<parsed_json<actor_recovery>> admin_client::kill_actor(const std::string& id) {
  return fetch<actor_recovery>({"POST", "/admin/entities/" + id + "/kill", ""});
}

}  // namespace resalehub
