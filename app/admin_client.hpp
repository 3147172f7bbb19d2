#pragma once
/// Client of the admin API of a running cluster, for `resalehub ctl` and `resalehub up`. Each node
/// answers for the whole cluster, so a request is sent to one address after the other until a node
/// responds. Its functions block; use a client on one thread only. The detail of an error is a
/// sentence for the operator.

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/settings.hpp"
#include "actors/runtime/feed/audit_log.hpp"
#include "actors/runtime/inspection/causal_trace.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "actors/verify/report.hpp"
#include "cluster/network/reloadable_tls_context.hpp"
#include "gateway/api/accounts/enrolment_link_view.hpp"
#include "gateway/api/operations/backups.hpp"
#include "gateway/api/operations/cluster_admin_views.hpp"
#include "gateway/api/operations/faults.hpp"
#include "gateway/api/operations/node_health.hpp"
#include "gateway/api/operations/restore.hpp"
#include "gateway/providers/http_client.hpp"
#include "search/client.hpp"

namespace resalehub {

/// A node's response: the parsed value, and the JSON text that the node sent.
template <class T>
struct parsed_json {
  T value;
  std::string json;
};

struct admin_client_options {
  std::vector<std::string> addresses;  ///< admin listeners, as HOST:PORT
  std::string token;                   ///< the option admin.token; if empty, no token is sent
  tls_files tls;  ///< the client's certificate and the nodes' authority; empty: plain HTTP
  milliseconds timeout{12'000};  ///< how long to wait for each address
};

class admin_client {
 public:
  explicit admin_client(admin_client_options options) : options_(std::move(options)) {}

  bool is_ready();
  result<std::string> metrics();  ///< returns the text of GET /metrics
  /// `query` is the query of the route, with its question mark.
  result<parsed_json<std::vector<node_summary>>> nodes(const std::string& query = {});
  result<parsed_json<std::vector<partition_summary>>> partitions(const std::string& query = {});
  result<parsed_json<std::vector<replica_summary>>> replicas(const std::string& query = {});
  result<parsed_json<std::vector<node_health>>> health();
  result<std::string> inject_node_fault(const std::string& node, const node_fault_body& fault);
  result<parsed_json<fault_status>> read_fault();
  result<parsed_json<fault_status>> set_fault(const fault_body& fault);
  result<parsed_json<fault_status>> end_fault();
  result<parsed_json<actor_recovery>> kill_actor(const std::string& id);
  result<parsed_json<entity_location>> locate_entity(const std::string& id);
  result<parsed_json<verify::verification>> verify_market();
  /// Checks only the node that responds.
  result<parsed_json<search::index_check>> verify_index();
  result<parsed_json<audit_log::verification>> verify_audit_log(
      const std::vector<audit_log::link>& earlier_heads);
  /// Replaces the roles of an account, and returns the account as JSON.
  result<std::string> set_roles(const std::string& email, const std::vector<std::string>& roles);
  /// Returns the address and the roles of each of the newest 100 accounts that have a role.
  result<std::vector<std::vector<std::string>>> list_staff();
  result<parsed_json<enrolment_link_view>> reset_second_factor(const std::string& email);
  result<std::string> apply_connection(const std::string& service);

  result<parsed_json<market::market_settings>> read_market();
  /// These two take the settings as JSON.
  result<std::string> check_market(const std::string& document);
  result<std::string> save_market(const std::string& document);
  result<std::string> read_market_picture(const std::string& hash);
  result<std::string> add_market_picture(const std::string& bytes);

  /// These three return the body of the response.
  result<std::string> get(const std::string& path) { return send({"GET", path, ""}); }
  result<std::string> post(const std::string& path, std::string body,
                           const std::string& content_type);
  result<std::string> put(const std::string& path, std::string body,
                          const std::string& content_type);

  result<parsed_json<causal_trace>> trace_entity(const std::string& id);
  /// Returns the entity after its event `as_of`; with 0, as it is now.
  result<inspected> inspect_entity(const std::string& id, std::uint64_t as_of);
  /// Returns the entity with all its events, which are loaded page by page.
  result<inspected> inspect_entity_history(const std::string& id, std::uint64_t as_of);

  /// Starts to move all replicas of a node to other nodes. Returns before they have moved.
  result<parsed_json<node_summary>> start_drain(const std::string& node);
  result<parsed_json<node_summary>> cancel_drain(const std::string& node);
  result<parsed_json<node_summary>> set_maintenance(const std::string& node, bool is_on);
  result<parsed_json<node_summary>> remove_drained_node(const std::string& node);
  result<parsed_json<node_summary>> remove_dead_node(const std::string& node);
  /// Starts to make `node` the leader of the partition. Returns before it leads.
  result<parsed_json<partition_summary>> start_leader_transfer(std::uint32_t partition,
                                                               const std::string& node);
  /// These two return before the slots have moved.
  result<parsed_json<move_summary>> start_split(std::uint32_t partition);
  result<parsed_json<move_summary>> start_merge(std::uint32_t partition);
  result<parsed_json<std::vector<move_summary>>> moves();
  result<parsed_json<resizing_status>> read_resizing();
  result<parsed_json<resizing_status>> switch_resizing(bool automatic);
  result<parsed_json<format_status>> read_format();
  /// Starts the change to the new data format. Returns before it has happened.
  result<parsed_json<format_status>> open_format();
  result<parsed_json<encrypted_backup_part>> start_backup(const backup_start_body& wanted);
  result<parsed_json<encrypted_backup_part>> read_backup(const backup_read_body& wanted);
  result<std::string> change_backup_lease(const backup_lease_body& wanted);
  result<parsed_json<restore_status>> read_restore();
  result<parsed_json<restore_status>> confirm_restore();
  result<parsed_json<restore_details>> read_restore_details();
  /// These two read at most 10,000 items.
  result<std::vector<restore_finding>> list_restore_findings();
  /// Returns the ids of the undecided charges without an order, whichever restore has found them.
  result<std::set<std::string>> list_lost_charges();
  /// These two concern only the node that answers.
  result<parsed_json<purge_status>> start_purge();
  result<parsed_json<purge_status>> read_purge();

 private:
  struct admin_request {
    std::string method;
    std::string path;
    std::string body;  ///< empty if the request has no body
    std::string content_type = "application/json";
  };

  result<std::vector<std::string>> read_pages(const std::string& path);
  result<std::string> find_account_path(const std::string& email);
  result<std::string> send(const admin_request& request);
  problem explain(problem refusal, const admin_request& request);
  template <class T>
  result<parsed_json<T>> fetch(const admin_request& request);

  admin_client_options options_;
  http_client http_;
};

}  // namespace resalehub
