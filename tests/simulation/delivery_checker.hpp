#pragma once
/// Checks invariant D1 in the committed rows of a run: no delivery is decided twice. Each decision
/// stores an idempotency record. A split copies that record and an erasure rewrites it, but only a
/// second decision gives it another day or another version of the receiver. One thread.

#include <string>
#include <unordered_map>

#include "actors/runtime/host/outbox.hpp"
#include "storage/write_list.hpp"

namespace resalehub::simulation {

class delivery_checker final : public write_visitor {
 public:
  explicit delivery_checker(std::uint32_t initial_partitions) : map_(initial_partitions) {}

  /// Returns a sentence once a delivery has been decided twice.
  const std::string& violation() const { return violation_; }
  void clear() { deliveries_.clear(); }

  void put(family where, std::string_view key, std::string_view row) override {
    if (where == family::requests) add_record(key, row);
    else if (where == family::queue && !keys::is_timer(key)) add_delivery(key, row);
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

 private:
  struct first_decision {
    std::uint32_t day = 0;  ///< 0 until the delivery is decided
    std::uint64_t version = 0;
  };

  void add_delivery(std::string_view key, std::string_view row) {
    const auto effect = decode_queued_effect(row);
    if (const auto* sent = std::get_if<queued_send>(&effect))
      deliveries_.try_emplace(make_delivery_request(std::string{key}, *sent, map_).id);
  }

  void add_record(std::string_view key, std::string_view row) {
    request_id id;
    std::ranges::copy(key.substr(key.size() - id.bytes.size()), id.bytes.begin());
    const auto known = deliveries_.find(id);
    if (known == deliveries_.end()) return;
    const auto record = decode_idempotency_record(row);
    const first_decision made{.day = keys::day_of_idempotency_record(key),
                              .version = record.given.version};
    auto& first = known->second;
    if (first.day == 0) first = made;
    if (first.day != made.day || (made.version != 0 && first.version != made.version))
      violation_ = to_text(record.to) + " has decided a delivery twice, " +
                   std::to_string(std::int64_t{made.day} - first.day) + " days apart";
  }

  shared_partition_map map_;
  std::unordered_map<request_id, first_decision> deliveries_;
  std::string violation_;
};

}  // namespace resalehub::simulation
