// Deliberate bugs: RESALEHUB_BUG(name, description). See base/bug.hpp.

// -- the disk -------------------------------------------------------------------------------------
RESALEHUB_BUG(log_unsynced, "the log is written but never synced")
RESALEHUB_BUG(sync_failure_ignored, "a failed write or sync of the log counts as successful")
RESALEHUB_BUG(state_unsynced, "the state is never synced, but the log is compacted as if it were")
RESALEHUB_BUG(log_compacted_too_early, "the log is compacted beyond the entries that a sync of the state covers")
RESALEHUB_BUG(hard_state_dropped, "a restarted member has forgotten its term and vote")
RESALEHUB_BUG(entry_skipped, "after a restart, the first unapplied entry is skipped")

// -- consensus ------------------------------------------------------------------------------------
RESALEHUB_BUG(acknowledged_unsynced, "a member acknowledges entries before they are durable")
RESALEHUB_BUG(stale_append_counted, "an append of a group that was restarted counts for the new one")
RESALEHUB_BUG(leads_before_applying, "a new leader decides before it has applied all committed entries")
RESALEHUB_BUG(retired_member_returns, "a removed member becomes active again under its old id")
RESALEHUB_BUG(retired_keeps_rows, "the rows of a removed member are not deleted")

// -- snapshots ------------------------------------------------------------------------------------
RESALEHUB_BUG(snapshot_over_newer, "a snapshot overwrites a newer state")
RESALEHUB_BUG(snapshot_leaves_rows, "installing a snapshot keeps rows that the snapshot does not have")
RESALEHUB_BUG(snapshot_complete_early, "a snapshot counts as complete before its last chunk")
RESALEHUB_BUG(snapshot_without_members, "a snapshot does not replace the list of members")

// -- requests -------------------------------------------------------------------------------------
RESALEHUB_BUG(answered_before_commit, "a request is answered when its log entry is proposed")
RESALEHUB_BUG(commit_term_unchecked, "a committed entry counts as ours although another leader wrote it")
RESALEHUB_BUG(uncommitted_state_kept, "entities stay in memory when the leadership is lost")
RESALEHUB_BUG(reads_unconfirmed, "a read is answered without confirming that this node still leads")
RESALEHUB_BUG(reads_uncommitted, "a read does not wait until the state that it saw is committed")
RESALEHUB_BUG(version_unchecked, "the expected version of a request is ignored")
RESALEHUB_BUG(idempotency_records_ignored, "stored idempotency records are ignored")
RESALEHUB_BUG(tickets_reused, "tickets between nodes and read contexts start at the same number after each restart")
RESALEHUB_BUG(evicted_early, "an entity is evicted before its events are applied")
RESALEHUB_BUG(event_applied_twice, "loading an entity applies the last event of its record again")

// -- effects of decisions -------------------------------------------------------------------------
RESALEHUB_BUG(index_row_not_deleted, "an outdated index row is not deleted")
RESALEHUB_BUG(list_misses_waiting_rows, "a search or merged list does not wait for the applier's round")
RESALEHUB_BUG(synced_before_round, "the log drops the entries of a round that was written after the sync of the state")
RESALEHUB_BUG(listed_before_applied, "a list does not wait until all committed entries are applied")
RESALEHUB_BUG(delivered_with_fresh_ids, "a repeated delivery has another request id")
RESALEHUB_BUG(outbox_not_loaded, "a new leader does not load the outbox")
RESALEHUB_BUG(outbox_numbers_reused, "the outbox rows of an entity are numbered from 0 each time")
RESALEHUB_BUG(cut_chain_forgotten, "a batch is closed without storing the unfinished steps of its chains")
RESALEHUB_BUG(backup_unpaused, "a partition keeps committing while a backup takes the snapshots of others")
RESALEHUB_BUG(fan_out_not_retried, "events that an account's event log has not accepted are skipped")
RESALEHUB_BUG(feed_barrier_ignored, "the events of a moved entity do not wait for those in its previous partition")
RESALEHUB_BUG(moved_slots_unchecked, "a list is merged from partitions whose slots overlap or leave a gap")
RESALEHUB_BUG(feed_duplicates_appended, "an account's event log appends repeated events again")
RESALEHUB_BUG(erased_entity_stays_loaded, "an entity keeps its state in memory when personal data is erased")
RESALEHUB_BUG(move_misses_writes, "a split or merge does not copy what is written during its scan")
RESALEHUB_BUG(timer_early, "a timer fires up to a second too early")
RESALEHUB_BUG(timer_twice, "a timer that is being delivered fires again")
RESALEHUB_BUG(clock_unguarded, "a node trusts its own clock, whatever the other nodes' clocks say")
RESALEHUB_BUG(backup_misses_erasures, "a backup of the changes leaves out the rows that were erased")

// -- the market -----------------------------------------------------------------------------------
RESALEHUB_BUG(search_ignores_erasures, "the search index keeps a listing whose row was erased")
RESALEHUB_BUG(reservation_released_twice, "a released reservation can be released again")
RESALEHUB_BUG(refund_counted_twice, "a refund that the provider has started counts each time it is reported")
RESALEHUB_BUG(late_success_ignored, "money that arrives for a failed or voided payment is ignored")
RESALEHUB_BUG(webhook_lost, "a webhook of the payment provider is stored but not passed on")
RESALEHUB_BUG(claims_ignored, "a lost chargeback is spread over all orders, although only one has a complaint")
RESALEHUB_BUG(fee_posted_twice, "each comparison of the books posts all fees of the provider again")
RESALEHUB_BUG(immediate_capture_kept, "money that the provider reports in its answer to a cancellation is not refunded")
RESALEHUB_BUG(transfer_repeated, "a payout that has waited for its transfer to arrive makes the transfer again")
RESALEHUB_BUG(earning_claimed_twice, "a payout leaves the earnings that it claims in the balance")
RESALEHUB_BUG(bundle_partly_reserved, "an offer keeps the other items of a bundle when one cannot be reserved")
RESALEHUB_BUG(label_bought_twice, "a shipment that has waited for its label orders it again with a new key")
