#pragma once
/// The requests that an entity host has accepted and not finished: for each request, its waiting
/// senders, and its outcome as long as retries may need it. Part of the entity host, on the
/// partition's actor. Invariant: every waiter gets exactly one response.

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/host/queue_shares.hpp"
#include "actors/runtime/host/response_batches.hpp"
#include "actors/runtime/host_ports.hpp"

namespace resalehub {

/// A sender that waits for the response to a request.
struct waiter {
  std::uint64_t ticket;
  std::shared_ptr<response_sink> sink;
  steady_instant deadline;
  /// The problem that the sender gets if the deadline passes.
  code timeout_code = code::deadline_exceeded;
  /// This sender joined an earlier attempt, so its response is marked as a replay.
  bool is_retry = false;
};

waiter make_waiter(const request_envelope& request);

/// Marks an answer or a problem as the replay of an earlier response, and returns it.
result<answer> mark_as_replay(result<answer> outcome);

enum class request_phase : std::uint8_t {
  processing,  ///< the outcome is not known yet
  confirming,  ///< the outcome is known, but waits for a commit or for a proof of leadership
  deferred,    ///< a later decision of the entity will answer the request
  answered,    ///< answered, but kept for retries until the state store has the idempotency record
};

struct pending_request {
  request_envelope envelope;  ///< the body is moved out when the request is sent to the entity
  request_phase phase = request_phase::processing;
  /// True while the state store is searched for an idempotency record of this request.
  bool awaiting_record = false;
  /// True while the entity's actor has not responded to this request, whatever the request's phase.
  bool awaiting_entity = false;
  /// True once Raft has confirmed that this node was still the leader after the request's outcome
  /// was known.
  bool leadership_confirmed = false;
  bool recorded = false;          ///< the batch `after_batch` stores an idempotency record
  std::uint64_t after_batch = 0;  ///< the response may be sent once this batch is committed
  std::optional<result<answer>> outcome;
  std::vector<waiter> waiters;
  bool is_repeatable = false;  ///< see `take_repeatable`; such a request keeps its body
  queue_shares::entry share;
};

class request_table {
 public:
  explicit request_table(runtime_metrics* metrics) : metrics_(metrics) {}

  /// Adds a request and returns its number in this table.
  std::uint64_t add(request_envelope request);
  /// Registers a request under its request id, so that retries find it.
  void index_by_request_id(std::uint64_t number, const request_id& request);
  pending_request* find(std::uint64_t number);  ///< returns null for an unknown request
  /// Returns {0, null} if no pending request has this id.
  std::pair<std::uint64_t, pending_request*> find(const request_id& request);
  /// Returns the numbers of the requests that wait for a response from this entity's actor.
  std::vector<std::uint64_t> request_numbers_awaiting(const entity_id& entity) const;

  /// Returns the numbers of all requests to entities with these slots.
  std::vector<std::uint64_t> request_numbers_in(slot_range slots) const;

  /// Responds to one waiting sender. The next call of `deliver_responses` sends the response.
  void respond(const waiter& to, result<answer> outcome);
  /// Responds to all waiters of a request, which stays in the table until `erase`.
  void respond_to_waiters(pending_request& request, const result<answer>& outcome);
  void erase(std::uint64_t number);
  /// Returns the requests that another leader can answer, and removes their first waiters: the
  /// queries and keyed commands of this node, unless the body is large. Other nodes and outboxes
  /// repeat their requests themselves.
  std::vector<request_envelope> take_repeatable();
  /// Responds to all waiters and empties the table.
  void refuse_all(const problem& why);
  /// Responds to the waiting senders whose deadline has passed. Their requests stay in the table.
  void time_out_waiters(steady_instant now);
  /// Sends all collected responses; each sink gets its responses in one batch.
  void deliver_responses() { responses_.deliver(); }

  /// True if a request is in the phase `processing` or `confirming`.
  bool has_active_requests() const;
  const queue_shares& shares() const { return shares_; }
  std::size_t size() const { return requests_.size(); }
  /// The number of deferred requests without a waiter, as of the last `time_out_waiters`.
  std::size_t abandoned_request_count() const { return std::min(abandoned_, requests_.size()); }

 private:
  runtime_metrics* metrics_;
  queue_shares shares_;
  std::unordered_map<std::uint64_t, pending_request> requests_;
  std::unordered_map<request_id, std::uint64_t> by_request_id_;
  response_batches responses_;
  std::uint64_t next_number_ = 1;
  std::size_t abandoned_ = 0;
};

}  // namespace resalehub
