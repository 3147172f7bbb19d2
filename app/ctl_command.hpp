#pragma once
/// `resalehub ctl` and `resalehub verify`: show, change and check a running cluster through the
/// admin API of its nodes. Runs on the main thread.

#include <cstdint>
#include <string>
#include <vector>

#include "app/market_import/import_command.hpp"
#include "app/stop_signals.hpp"
#include "base/ports.hpp"
#include "cluster/network/reloadable_tls_context.hpp"

namespace resalehub {

enum class ctl_action {
  nodes,
  partitions,
  replicas,
  health,
  regions,
  where,
  inspect,
  trace,
  drain,
  keep,
  maintenance,
  remove,
  transfer,
  split,
  merge,
  resizing,
  purge,
  format,
  restore,
  kill_actor,
  set_fault,
  set_node_fault,
  show_fault,
  end_fault,
  top,
  verify_index,
  roles,
  reset_second_factor,
  apply_connection,
  export_market,
  apply_market,
  import_market,
  verify_audit_log,
  verify
};

struct ctl_options {
  ctl_action action = ctl_action::nodes;
  std::string admin_address;    ///< HOST:PORT of one node's admin listener
  bool has_admin_flag = false;  ///< `admin_address` is not the default
  std::string config_file;      ///< a node's options, for what the flags leave out
  std::string folder;           ///< folder used by `resalehub up`; if set, replaces admin_address
  std::string token;            ///< the option admin.token; if empty, no token is sent
  tls_files tls;                ///< for admin listeners that demand a client certificate
  std::string name;             ///< a node's name, an entity's id, an e-mail address or a path
  std::vector<std::string> roles;
  std::string checkpoint;  ///< file with the JSON of an earlier `audit-log verify`
  market_import::import_options import_file;
  std::int64_t fault_times = 1;
  std::int64_t fault_seconds = 60;
  std::int64_t node_fault_seconds = 30;  ///< shorter, because a disk that hangs ends its node
  std::int64_t fault_delay_ms = 0;       ///< 0 drops the commands, or hangs the disk
  std::string fault_peer;                ///< the other end of the link to cut
  std::uint32_t partition = 0;
  std::int64_t times = 0;   ///< `top` ends after so many tables; 0: no limit
  std::uint64_t as_of = 0;  ///< `inspect` shows the entity after this event; 0: now
  bool json = false;
  bool history = false;          ///< `inspect` also prints the entity's events
  bool open = false;             ///< `format` opens the gate
  bool on = false;               ///< `resizing` turns automatic splits and merges on
  bool off = false;              ///< also ends the maintenance of a node
  bool confirm = false;          ///< `restore` lets the market replace the original
  bool release = false;          ///< `restore` does not wait for the providers
  std::string refunded_payment;  ///< for `restore`, like the next one
  std::string kept_payment;
  bool dead = false;  ///< `remove` accepts a node that is lost and cannot be drained
};

/// Runs the command, prints its result or an error, and returns the exit code.
int run_ctl(const ctl_options& options, const clock_port& clock, stop_signals& signals);

}  // namespace resalehub
