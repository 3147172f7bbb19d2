#pragma once
/// The commands of `resalehub ctl` that concern the health of nodes: `health`, `maintenance`, and
/// the faults of disks and links. Functions that return an int print their result and return the
/// exit code.

#include "app/admin_client.hpp"
#include "app/ctl_command.hpp"

namespace resalehub {

/// Returns the sentence of each node that is sick, recovering or in maintenance, by its name.
std::map<std::string, std::string> read_health_sentences(admin_client& cluster);
/// Prints a line to standard error for each snapshot that is being sent.
void print_snapshot_progress(admin_client& cluster);
/// Returns a line for each node with an injected fault.
std::string describe_node_faults(admin_client& cluster);
/// Returns a sentence if the drain of this node leaves the partitions fewer replicas than they
/// have.
std::optional<std::string> find_drain_warning(admin_client& cluster, const std::string& name);

/// Moves the first node that is ready to the front, because a sick one may know little, or hang.
void prefer_ready_node(admin_client_options& client);

int run_ctl_health(const ctl_options& options, admin_client& cluster);
int run_ctl_maintenance(const ctl_options& options, admin_client& cluster, stop_signals& signals);
int run_ctl_node_fault(const ctl_options& options, admin_client& cluster);

}  // namespace resalehub
