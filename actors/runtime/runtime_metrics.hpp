#pragma once
/// The metrics of the entity runtime and of the cluster. One struct for each node, shared by all
/// its partitions, which update it from several threads.

#include "actors/runtime/delivery_board.hpp"
#include "config/metric.hpp"

namespace resalehub {

struct runtime_metrics {
  metric_list all;

  // -- entities -----------------------------------------------------------------------------------
  counter commits{all, "resalehub_commits_total", "Commands that changed an entity."};
  counter batches{all, "resalehub_batches_total",
                  "Log entries; one holds the changes of several commands."};
  counter batch_bytes{all, "resalehub_batch_bytes_total", "Size of these log entries."};
  counter batch_rows{all, "resalehub_batch_rows_total",
                     "Rows that these log entries put or erase."};
  counter batch_row_bytes{all, "resalehub_batch_row_bytes_total",
                          "Size of the keys and values of these rows, before compression."};
  counter reads{all, "resalehub_reads_total", "Queries that entities answered."};
  counter proofs{all, "resalehub_leadership_proofs_total",
                 "Round trips to a majority for which reads waited; one serves several."};
  counter replays{all, "resalehub_idempotent_replays_total",
                  "Retried requests that got the stored response."};
  counter expired{all, "resalehub_entity_requests_expired_total",
                  "Requests to entities that exceeded their deadline."};
  gauge entities_loaded{all, "resalehub_entities_loaded", "Entities in memory."};
  gauge entities_loaded_bytes{all, "resalehub_entities_loaded_bytes",
                              "Estimated size of the entities in memory."};
  counter entity_loads{all, "resalehub_entity_loads_total",
                       "Entities that were loaded into memory."};
  counter entity_evictions{all, "resalehub_entity_evictions_total",
                           "Entities that were evicted to free memory."};
  counter actor_failures{all, "resalehub_entity_failures_total",
                         "Entities whose code threw an exception: a bug."};
  counter requests_paused{all, "resalehub_entity_requests_paused_total",
                          "Requests that were refused because their entities keep failing."};
  counter deliveries{
      all, "resalehub_deliveries_total",
      "Messages between entities, and calls of external services, that are complete."};
  counter retries{all, "resalehub_delivery_retries_total",
                  "Failed attempts to deliver one; it is sent again."};
  delivery_board waiting_deliveries;
  computed_gauge oldest_delivery{
      all, "resalehub_oldest_delivery_age_seconds",
      "How long the oldest message, call or public event of this node's leaders has waited.",
      [this] { return waiting_deliveries.oldest_age_s(); }};
  counter timers_fired{all, "resalehub_timers_fired_total", "Timers of entities that fired."};
  counter feed_events{all, "resalehub_feed_events_total", "Public events added to the feed."};
  counter fan_out_retries{all, "resalehub_feed_fan_out_retries_total",
                          "Repeated attempts to pass events to the event logs of accounts."};

  counter rows_expired{all, "resalehub_retention_deleted_rows_total",
                       "Rows that were deleted because their retention time had passed."};
  gauge last_backup{all, "resalehub_backup_last_success_timestamp_seconds",
                    "Unix time of the last backup that was completed while this node led "
                    "partition 0, or 0."};

  // -- cluster ------------------------------------------------------------------------------------
  gauge leaderships{all, "resalehub_leaderships", "Partitions that this node leads."};
  gauge replicas{all, "resalehub_replicas", "Partitions that this node has a replica of."};
  gauge members_behind{all, "resalehub_members_behind",
                       "Followers of these leaders that lag behind."};
  gauge members_silent{all, "resalehub_members_unreachable",
                       "Followers of these leaders that do not respond."};
  counter elections{all, "resalehub_elections_won_total",
                    "Elections of partition leaders that this node won."};
  counter splits_for_workers{all, "resalehub_splits_for_workers_total",
                             "Splits that this node started to give each worker an equal share."};
  counter splits_for_placement{all, "resalehub_splits_for_placement_total",
                               "Splits that this node started at the end of a home or a label."};
  counter splits_for_load{all, "resalehub_splits_for_load_total",
                          "Splits that this node started because a partition was busy."};
  counter splits_for_size{all, "resalehub_splits_for_size_total",
                          "Splits that this node started because a partition was large."};
  counter merges_of_surplus{all, "resalehub_merges_of_surplus_total",
                            "Merges that this node started because a partition was not needed."};
  counter snapshots_received{all, "resalehub_snapshots_received_total",
                             "Partition snapshots that this node received."};
  counter snapshot_bytes{all, "resalehub_snapshot_sent_bytes_total",
                         "Rows of snapshots that other nodes have acknowledged to this one."};
  gauge replicas_missing{all, "resalehub_replicas_missing",
                         "Voting replicas that the partitions lack, or have on lost nodes. The "
                         "controller counts them."};
  counter entry_losses{all, "resalehub_entry_losses_total",
                       "Heartbeats that showed that this node had lost acknowledged log entries."};
  gauge stalled_leaders{all, "resalehub_leaders_stalled",
                        "Partitions that this node leads and in which it cannot commit."};
  gauge damaged{all, "resalehub_data_damaged",
                "1 while this node has damaged data that is not rebuilt yet."};
  gauge files_checked_at{all, "resalehub_files_checked_timestamp_seconds",
                         "When this node last finished reading all its table files."};
  counter replicas_compared{all, "resalehub_replica_comparisons_total",
                            "Comparisons in which a replica of this node agreed with all others."};
  counter replicas_differed{all, "resalehub_replica_differences_total",
                            "Checksums of other replicas that differed from those of this node."};
  counter requests_forwarded{all, "resalehub_entity_requests_forwarded_total",
                             "Requests that were forwarded to another node."};
  counter messages_sent{all, "resalehub_peer_messages_sent_total", "Messages to other nodes."};
  counter messages_refused{all, "resalehub_peer_messages_refused_total",
                           "Messages that were dropped: no connection, or a full queue."};
  counter messages_undecodable{all, "resalehub_peer_messages_malformed_total",
                               "Messages of other nodes that could not be decoded."};
};

/// Adds to one metric. Does nothing for a null pointer, which tests pass if they read no metrics.
template <class Metric>
void count(runtime_metrics* metrics, Metric runtime_metrics::*which, std::uint64_t by = 1) {
  if (metrics) (metrics->*which).fetch_add(by, std::memory_order_relaxed);
}

}  // namespace resalehub
