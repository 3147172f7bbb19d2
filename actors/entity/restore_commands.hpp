#pragma once
/// The commands between the cluster's controller and the reconciliation after a restore
/// (actors/money/reconciliation.hpp). They are declared here, so that neither includes the other.

#include "actors/entity/ids.hpp"
#include "actors/entity/protocol.hpp"
#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub::reconciliation {

inline reconciliation_id derive_id(instant restored_at) {
  return {0, derive_ulid("reconciliation", std::to_string(restored_at.unix_ms))};
}

/// The providers outside the market. A sandbox is restored together with it.
struct providers {
  bool has_payments = false;
  bool has_carrier = false;
};
/// Sent by the controller when an operator confirms the restore.
struct start {
  instant moment;  ///< of the backup
  instant restored_at;
  reconciliation::providers providers;
  static constexpr std::uint32_t since_format = 9;
};
/// Sent to the controller by the reconciliation, or by an operator who does not wait for it.
struct release_money {
  instant restored_at;
  static constexpr std::uint32_t since_format = 9;
};
RESALEHUB_DESCRIBE(providers, has_payments, has_carrier)
RESALEHUB_DESCRIBE(start, moment, restored_at, providers)
RESALEHUB_DESCRIBE(release_money, restored_at)

/// The controller, as far as the reconciliation may use it.
using controller_address = id<kind_prefix{"ctl"}.packed>;
struct controller_protocol
    : entity_protocol<controller_address, void, command_list<no_reply<release_money>>> {};

}  // namespace resalehub::reconciliation
