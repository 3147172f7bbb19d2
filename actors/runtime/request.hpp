#pragma once
/// Requests to entities, scans of their index rows, and the interfaces that pass messages between
/// the parts of a node: requests, responses, pushes and calls to external services. The gateway,
/// the outbox and other nodes send requests; the partition's leader answers them (entity_host.hpp).
/// The messages are values and may be passed between threads.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/entity/entity.hpp"
#include "storage/keys.hpp"

namespace resalehub {

// -- responses ------------------------------------------------------------------------------------

struct response_envelope {
  std::uint64_t ticket = 0;  ///< the ticket of the request that is answered
  result<answer> outcome;
};

/// Receives the responses to requests. `deliver` is called on an actor's thread, with all responses
/// that became ready together, and must not block.
class response_sink {
 public:
  virtual ~response_sink() = default;
  virtual void deliver(std::vector<response_envelope> batch) = 0;
};

/// A row of an index that a scan has found. `key` is the key within the index.
struct listed_row {
  keys::partition_number partition = 0;
  std::string key;
  std::string value;
};
struct copied_row {
  std::string key;                   ///< as in the state store
  std::optional<std::string> value;  ///< empty if the row is erased
};
/// Set for a read that accepts stale data: it has seen every write that was acknowledged this long
/// before it began.
using data_age = std::optional<milliseconds>;
struct scan_response {
  std::uint64_t ticket = 0;  ///< the ticket of the scan that is answered
  result<std::vector<listed_row>> outcome;
  data_age age = {};
};

/// Receives the rows of scans. `deliver_scan` may be called on any thread and must not block.
class scan_sink {
 public:
  virtual ~scan_sink() = default;
  virtual void deliver_scan(scan_response response) = 0;
};

// -- requests -------------------------------------------------------------------------------------

enum class request_mode : std::uint8_t {
  command,   ///< a command without an idempotency key; a retry is executed again
  keyed,     ///< a command that is executed once; its response is stored for retries
  query,     ///< a linearizable read
  inspect,   ///< an operator's view of the entity (inspection.hpp)
  erase,     ///< one step of the erasure of a person (erasure_step.hpp)
  backup,    ///< one step of a backup of the partition (cluster/node/partition_backup.hpp)
  move,      ///< one step of a split or merge (cluster/node/moves/move_step.hpp)
  progress,  ///< asks a partition's leader how far its replicas are
  /// Kills the actor of the receiver, if there is one, and sets the `live_fault` in the body, if
  /// there is one. The response is a `live_fault_report`.
  fault,
};

/// A further id and fingerprint by which a keyed request and its retries are recognised.
struct request_identity {
  request_id id = {};  ///< the response is also stored under it; empty: only the request's own id
  std::uint64_t fingerprint = 0;
};

/// A request to one entity. Exactly one response arrives at `sink`: the entity's reply, its
/// refusal, or a problem of the runtime such as deadline_exceeded, overloaded or shard_unavailable.
struct request_envelope {
  entity_id to = {};
  entity_id by = {};  ///< the caller (actors/entity/caller.hpp); empty for a visitor
  request_mode mode = request_mode::command;
  /// Identifies the request and its retries; if empty, the entity host chooses a random id.
  request_id id = {};
  /// Hash of the body that the client sent; a retry with another hash is refused; 0 turns the check
  /// off.
  std::uint64_t fingerprint = 0;
  since_format<10, request_identity> second_identity = {};
  /// Set for deliveries. With `keyed`, the response is stored even if it is a refusal: the sender
  /// acts on the first outcome that it receives, so a late duplicate must not get another outcome.
  bool record_refusal = false;
  std::string body = {};  ///< command or query of the receiver, encoded with `packed`
  steady_instant deadline = {};
  std::optional<std::uint64_t> expected_version = {};  ///< from the If-Match header
  std::string trace = {};                              ///< traceparent or request id, for logs
  /// A packed `audit_log::staff_request` if staff or an operator sends this command; else empty.
  std::string staff_request = {};
  /// The sender chooses this number to recognise the response, which repeats it.
  std::uint64_t ticket = 0;
  std::shared_ptr<response_sink> sink = {};  ///< receives the response; null if nobody waits for it
  /// The node that forwarded this request, or 0. If this node does not lead the partition either,
  /// it answers with a leader hint instead of forwarding again.
  std::uint32_t from_node = 0;
  /// The timer or outbox row that caused this request. The commit of its decision deletes the row.
  /// Only the partition's own host sets this.
  std::string trigger_key = {};
  /// If set, the request goes to this partition, whichever slots it has.
  std::optional<keys::partition_number> partition = {};
  /// The sender of a query takes the reply as `answer::value`, which saves encoding it. Another
  /// node answers with bytes nevertheless.
  bool takes_reply_value = false;
  /// If false, a query succeeds without a wait for the majority, so a deposed leader may answer it.
  /// The reply was current if the same `answer::leadership` is proved afterwards.
  bool needs_proof = true;
  /// If not 0, a leader with another `answer::leadership` refuses with version_conflict.
  std::uint64_t expected_leadership = 0;
  /// For a delivery: its record is stored under this day or a later one (idempotency_expiry.hpp).
  since_format<9, std::uint32_t> delivery_day = {};
  std::int64_t queued_at_us = 0;  ///< when this node has sent it to the partition's actor
};

/// A query that any replica can answer from its rows. The fields are those of `request_envelope`.
struct replica_query {
  entity_id to;
  remote_caller caller;
  std::string body;
};

/// A request for rows of one index. With a `slot`, it reads that slot's partition and sees
/// everything acknowledged before; without one it merges the rows of all partitions in the order of
/// their keys, and may miss changes of the last second.
struct scan {
  std::string index = {};
  std::string from = {};  ///< the scan covers the keys from `from` up to, but not including, `to`
  std::string to = {};    ///< if empty, the range goes to the end of the index
  bool descending = false;
  std::uint32_t limit = 100;
  std::optional<slot_number> slot = {};
  steady_instant deadline = {};
  /// The sender chooses this number to recognise the response, which repeats it.
  std::uint64_t ticket = 0;
  std::shared_ptr<scan_sink> sink = {};
  std::uint32_t from_node = 0;  ///< the node that forwarded this scan, or 0
  /// If not empty, the nodes answer from their search indexes instead (local_index.hpp).
  std::string search = {};
  /// Leaves out the partitions that are set aside for chat, so that the scan does not wait for
  /// them.
  bool skips_chat = false;
  /// In a cluster with homes, the nearest replica may answer (cluster/node/replica_age.hpp).
  bool accepts_stale = false;
  /// If set, the only row is the packed `answer` to this query. Needs `slot` and `accepts_stale`.
  std::optional<replica_query> query = {};
  /// Replaces `slot`: the scan reads this partition, whichever slots it has.
  std::optional<keys::partition_number> partition = {};
  /// Followers may answer this search, so that fewer nodes are asked. They have each change that
  /// their leader has sent them.
  bool accepts_followers = false;
  bool needs_proof = true;  ///< if false, a deposed leader may answer a scan of one partition
  /// With `accepts_stale` or `accepts_followers`: this node's `row_copies` may answer the search.
  bool accepts_copies = false;

  bool reads_one_partition() const { return slot || partition; }
  bool is_linearizable() const { return reads_one_partition() && !accepts_stale; }
};

/// Sends requests and scans to entities anywhere in the cluster. Any thread may call it. It never
/// blocks: if too many requests are waiting, the response is `overloaded`.
class entity_router {
 public:
  virtual ~entity_router() = default;
  virtual void send(request_envelope request) = 0;
  virtual void list(scan request) = 0;
  virtual market_parts parts() const { return {}; }
  /// Returns the newest data format that may be written and sent (base/data_format.hpp).
  virtual std::uint32_t cluster_format() const { return data_format; }
};

// -- effects that leave the entities --------------------------------------------------------------

/// Receives the pushes of committed decisions. The pushes of one entity arrive in the order of its
/// commits. The functions are called on the thread of an actor and must not block.
class push_sink {
 public:
  virtual ~push_sink() = default;
  virtual void publish(std::vector<push> batch) = 0;
  /// Called when pushes may have been lost: a connection to another node broke, or a leader stopped
  /// between a commit and its pushes.
  virtual void on_pushes_lost() {}
  /// Called when this node may have been cut off and gets a link, before responses arrive on it.
  /// `on_pushes_lost` follows later.
  virtual void on_link_restored() {}
};

/// Publishes to the sinks of all nodes. A push to a channel with a colon in its name may be left
/// out for a node that does not listen to it. Any thread.
class push_network : public push_sink {
 public:
  /// Calls `then`, from any thread, once each later push to the channel either reaches this node or
  /// is followed by `on_pushes_lost`. Each call needs its own `stop_listening`.
  virtual void listen(std::string_view channel, std::function<void()> then) = 0;
  virtual void stop_listening(std::string_view channel) = 0;
};

/// An external service, for example a payment provider; it carries out `call_port` effects.
/// `perform` is called on an actor's thread and must not block. It calls `done` exactly once, from
/// any thread. A call may be repeated with the same key and must then take effect only once.
class external_port {
 public:
  using callback = std::function<void(result<std::string>)>;
  virtual ~external_port() = default;
  virtual void perform(const std::string& key, const std::string& request, steady_instant deadline,
                       callback done) = 0;
  /// Like `perform`, for a call that may have reached the service before, however long ago.
  virtual void repeat(const std::string& key, const std::string& request, steady_instant deadline,
                      callback done) {
    perform(key, request, deadline, std::move(done));
  }
  /// A service that consists of entities, such as a sandbox, returns the request that `perform`
  /// would send. The caller's partition can then decide it in the caller's log entry. It stores no
  /// idempotency record for that, so the entity's own rules must recognise a repeated call.
  virtual std::optional<request_envelope> as_entity_request(const std::string& /*key*/,
                                                            const std::string& /*request*/) {
    return std::nullopt;
  }
};

using routed_call = void(entity_router& entities, const std::string& request,
                         steady_instant deadline, external_port::callback done);
/// A port that carries out each call with `Call`, which sends requests or scans to entities.
template <routed_call* Call>
struct routed_port final : external_port {
  explicit routed_port(entity_router& router) : entities(router) {}
  void perform(const std::string&, const std::string& request, steady_instant deadline,
               callback done) override {
    Call(entities, request, deadline, std::move(done));
  }
  entity_router& entities;
};

}  // namespace resalehub
