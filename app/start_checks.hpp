#pragma once
/// The checks of a node's configuration, which `serve` runs before it starts and `doctor` prints.
/// Each fault is found independently of the others, so that the operator sees all of them at once.
/// The main thread calls these functions.

#include "base/ports.hpp"
#include "base/result.hpp"
#include "config/options.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {

/// All texts are sentences for the operator.
struct start_report {
  std::vector<std::string> faults = {};             ///< the node does not start
  std::vector<std::string> warnings = {};           ///< it starts, and logs them
  std::optional<directory_identity> identity = {};  ///< nothing while data_dir is empty
  std::string market = {};                          ///< its id; empty if it is not known yet
};

/// Changes nothing, and works while a node uses data_dir.
start_report check_start(const options& set, clock_port& clock, entropy_port& entropy);

/// Returns those faults of `check_start` that another payment mode can cause. Those of
/// `find_go_live_obstacles` come first. Any thread.
std::vector<std::string> find_faults_of_services(const options& set, clock_port& clock,
                                                 entropy_port& entropy);

/// Fails if the node could not open one of its listeners. A start that upgrades the data for good
/// asks first, because the listeners open only afterwards.
std::optional<problem> check_ports_are_free(const options& set, clock_port& clock,
                                            entropy_port& entropy);

/// Records the payment mode of the options in a data directory that has none yet. Fails with
/// `forbidden` if the stored payments are of another mode. No node may use the directory.
result<done> record_payment_mode(const options& set, entropy_port& entropy);

}  // namespace resalehub
