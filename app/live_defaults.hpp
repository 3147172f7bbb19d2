#pragma once
/// Gives a node with live payments a token for the admin listener and local backups, if its options
/// lack them. Both are kept in the data directory, where the other commands find them. A
/// market that is only going live gets no local backups, because start_checks.hpp refuses it. The
/// functions wait for the disk; any thread.

#include "base/ports.hpp"
#include "base/result.hpp"
#include "config/options.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {

/// Returns true if the options have live payments, and the market has not taken any so far.
/// `identity` is that of data_dir.
bool is_going_live(const options& set, const std::optional<directory_identity>& identity);

/// Fills in admin.token, backup.location and backup.secret. With `entropy`, it makes up a secret
/// that data_dir does not have yet. It writes nothing.
void add_live_defaults(options& set, entropy_port* entropy);
/// Writes and logs the secrets that were made up. The caller holds the lock of data_dir.
result<done> store_live_defaults(const options& set);

std::string created_token_path(const std::string& data_dir);
/// Returns the token that a node has created in this data directory, or an empty text.
std::string read_created_token(const std::string& data_dir);

/// Returns a problem if a local backup could fill the disk, which would stop the node.
std::optional<problem> check_room_for_local_backup(const options& set);

}  // namespace resalehub
