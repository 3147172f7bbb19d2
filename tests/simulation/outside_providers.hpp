#pragma once
/// A payment provider and a carrier that live outside the simulated cluster, so a restore does not
/// turn them back. They keep their objects, and forget the key of a charge after a day. Their ports
/// keep the contracts in actors/ports/ in the way of the real drivers. Every card is good, and they
/// send no webhooks. One thread.

#include <map>

#include "actors/ports/carrier.hpp"
#include "actors/ports/payout.hpp"
#include "actors/runtime/request.hpp"
#include "cluster/network/restore_record.hpp"

namespace resalehub::simulation {

class outside_providers {
 public:
  struct charge {
    psp::changed_payment listed;
    psp::report report;
    instant changed_at;

    std::int64_t kept() const;  ///< captured and not refunded
  };
  struct transfer {
    payout_port::found_transfer made;
    std::int64_t sent_to_bank = 0;
  };
  struct label {
    carrier_port::listed_label listed;
    instant bought_at;
  };

  explicit outside_providers(std::function<instant()> now) : now_(std::move(now)) {}

  /// Makes a node's port. Like a real node, it holds calls back by what the node knows of a
  /// restore.
  std::unique_ptr<external_port> make_port(std::string_view name,
                                           const std::optional<restore_record>& restore);

  std::vector<charge> charges;  ///< the reference of each is its position
  std::map<payout_id, transfer> transfers;
  std::map<std::string, label> labels;  ///< by key, which is also the reference

 private:
  template <class Request>
  class port;
  struct call;

  std::function<instant()> now_;
};

}  // namespace resalehub::simulation
