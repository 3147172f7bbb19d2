#pragma once
/// The bodies that `resalehub backup create` exchanges with the admin listener.

#include "actors/runtime/partition_map.hpp"
#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/id.hpp"

namespace resalehub {

using backup_number = bounded_integer<0, (std::int64_t{1} << 53) - 1>;

struct started_backup {
  std::int64_t backup;
  instant moment;  ///< the snapshots hold the state of this time, by the responding node's clock
  std::uint32_t format;
  std::uint32_t partitions;  ///< the number with which the cluster was created
  /// A restored cluster needs it to accept API keys and sessions, and to sign webhooks.
  std::string cluster_secret;
  partition_map map = {};  ///< without ranges in a backup of an earlier version
  std::uint32_t chat_slots = 0;
};
RESALEHUB_DESCRIBE(started_backup, backup, moment, format, partitions, cluster_secret, map,
                   chat_slots)

struct backup_read_body {
  backup_number backup;
  bounded_integer<0, slots_max - 1> partition;
  backup_number position;  ///< the number of earlier reads of this partition
};
RESALEHUB_DESCRIBE(backup_read_body, backup, partition, position)

/// A packed `started_backup` or `backup_rows`. It is encrypted, so that the admin token alone gives
/// no access to keys and password hashes.
struct encrypted_backup_part {
  std::string encrypted;  ///< base64url
};
RESALEHUB_DESCRIBE(encrypted_backup_part, encrypted)

}  // namespace resalehub
