#pragma once
/// The bodies that backups exchange with the admin listener.

#include "actors/entity/operating_record.hpp"
#include "actors/runtime/partition_map.hpp"
#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/id.hpp"
#include "cluster/network/restore_record.hpp"
#include "storage/market_record.hpp"

namespace resalehub {

using backup_number = bounded_integer<0, (std::int64_t{1} << 53) - 1>;

struct backup_start_body {
  /// The moment that the snapshots should have, at most two seconds ahead.
  std::optional<instant> at = {};
};
RESALEHUB_DESCRIBE(backup_start_body, at)

struct started_backup {
  std::int64_t backup;
  instant moment;  ///< the snapshots hold the state of this time, by the responding node's clock
  std::uint32_t format;
  std::uint32_t partitions;  ///< the number with which the cluster was created
  /// A restored cluster needs it to accept API keys and sessions, and to sign webhooks.
  std::string cluster_secret;
  partition_map map = {};  ///< without ranges in a backup of an earlier version
  std::uint32_t chat_slots = 0;
  // A backup of an earlier version lacks the following members.
  std::string cluster = {};  ///< the id of the cluster, which a restore changes
  market_record market = {};
  std::optional<restore_record> restore = {};
  std::vector<std::uint64_t> log_indexes = {};  ///< of the snapshots, by partition
  instant running_since = {};                   ///< when the responding node started
  std::string node = {};  ///< its name; empty in a backup of version 0.3.0 or older
  std::vector<outage> outages = {};
};
RESALEHUB_DESCRIBE(started_backup, backup, moment, format, partitions, cluster_secret, map,
                   chat_slots, cluster, market, restore, log_indexes, running_since, node, outages)

struct backup_read_body {
  backup_number backup;
  bounded_integer<0, slots_max - 1> partition;
  backup_number position;                   ///< the number of earlier reads of this partition
  std::optional<backup_number> since = {};  ///< see backup_step
};
RESALEHUB_DESCRIBE(backup_read_body, backup, partition, position, since)

BOOST_DEFINE_ENUM_CLASS(lease_action, take, renew, abandon, complete)

struct backup_lease_body {
  lease_action action;
  backup_number client;
  std::optional<backup_number> backup = {};  ///< the snapshots of this backup are closed
};
RESALEHUB_DESCRIBE(backup_lease_body, action, client, backup)

/// A packed `started_backup` or `backup_rows`. It is encrypted, so that the admin token alone gives
/// no access to keys and password hashes.
struct encrypted_backup_part {
  std::string encrypted;  ///< base64url
};
RESALEHUB_DESCRIBE(encrypted_backup_part, encrypted)

}  // namespace resalehub
