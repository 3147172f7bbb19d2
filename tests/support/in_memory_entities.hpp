#pragma once
/// All entities of the product in memory, without a node: the backend of gateway_fixture.hpp. It
/// handles each request at once, together with all messages that follow from it. Payments go to the
/// sandbox provider. To test processes over several entities in many orders, use
/// entity_simulator.hpp. One thread.

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/entity/entity_kind.hpp"
#include "actors/runtime/request.hpp"
#include "base/ports.hpp"

namespace resalehub::testing {

class in_memory_entities final : public entity_router {
 public:
  explicit in_memory_entities(clock_port& clock) : clock_(clock) {}

  void send(resalehub::request_envelope request) override;
  void list(scan request) override;
  std::uint32_t cluster_format() const override { return format; }

  /// Handles the timers that are due.
  void fire_timers();

  push_sink* pushes = nullptr;
  const settings_source* settings = nullptr;
  std::uint32_t format = data_format;  ///< of the cluster
  std::function<void()> before_rows;   ///< called once, before the next list is read
  std::set<kind_prefix> unavailable;   ///< requests to these kinds get `unavailable_code`
  code unavailable_code = code::shard_unavailable;
  steady_instant unavailable_deadline;  ///< the deadline of the latest such request
  bool is_filled_in = true;  ///< false: the sweep for the indexes of `format` has not begun
  std::uint64_t scans = 0;
  std::uint64_t rows_listed = 0;
  std::uint64_t asked = 0;
  std::uint64_t decided = 0;  ///< commands that entities have decided

 private:
  struct hosted {
    std::unique_ptr<loaded_entity> entity;
    std::uint64_t version = 0;
  };
  struct record {
    std::uint64_t fingerprint = 0;
    answer given;
  };
  struct delivery {
    entity_id from;
    resalehub::send what;
    request_id request;
    bool is_port_call = false;
  };
  using row_place = std::pair<std::string, std::string>;  ///< index, key

  hosted* find(const entity_id& id);
  result<answer> outcome_of(const resalehub::request_envelope& request, bool& deferred);
  void carry_out(const entity_id& self, std::vector<effect>& effects, const request_id& cause);
  void complete_deferred(std::vector<deferred_reply>& deferred_replies, std::uint64_t version);
  void append_to_feed(std::vector<feed_event> events);
  void read_events(const entity_id& sender, const call_port& call);
  listed_row search_listings(const std::string& packed_request) const;
  void deliver_all();
  void deliver(delivery next);
  void send_reply(const entity_id& sender, const std::string& tag, result<answer> outcome);
  void deliver_answer(const resalehub::request_envelope& request, result<answer> outcome);

  clock_port& clock_;
  std::map<entity_id, hosted> entities_;
  std::map<request_id, record> records_;
  std::map<request_id, std::vector<resalehub::request_envelope>> deferred_;
  std::map<request_id, std::pair<entity_id, std::string>> deferred_senders_;
  std::map<row_place, listed_row> rows_;
  std::map<std::pair<entity_id, std::string>, set_timer> timers_;
  std::deque<delivery> outbox_;
  std::uint64_t feed_position_ = 0;
  std::uint64_t counter_ = 1;
};

}  // namespace resalehub::testing
