#pragma once
/// How the routes of trial.cpp ask their node to end the trial (app/trial_end/trial_ending.hpp).
/// Any thread may call the functions.

#include <optional>

#include "base/time.hpp"
#include "storage/market_record.hpp"

namespace resalehub {

BOOST_DEFINE_ENUM_CLASS(trial_obstacle_reason, not_a_trial, unconfirmed_restore, node_missing,
                        partition_elsewhere, set_by_operator, no_keys, options_refused, no_mail,
                        no_backups)

struct trial_obstacle {
  trial_obstacle_reason reason;
  std::string detail;
};
struct trial_end_failure {
  instant at;
  std::string detail;
};
RESALEHUB_DESCRIBE(trial_obstacle, reason, detail)
RESALEHUB_DESCRIBE(trial_end_failure, at, detail)

class trial_port {
 public:
  virtual ~trial_port() = default;
  /// Returns why this node could not continue in the mode. It waits for the disk.
  virtual std::optional<trial_obstacle> find_obstacle(const payment_mode& wanted) const = 0;
  /// Makes all nodes finish their requests and restart. Returns false if that has begun already.
  virtual bool begin(const payment_mode& wanted) = 0;
  virtual std::optional<trial_end_failure> last_failure() const = 0;
};

}  // namespace resalehub
