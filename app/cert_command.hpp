#pragma once
/// `resalehub cert`: creates certificates for the connections between nodes, for operators who have
/// no certificate authority of their own. Runs on the main thread.

#include <cstdint>
#include <string>

#include "base/ports.hpp"
#include "cluster/network/certificates.hpp"

namespace resalehub {

struct cert_options {
  std::string folder;     ///< folder with the certificate authority's certificate and key
  std::string node_name;  ///< the node to certify; only for `cert node`
  std::int64_t authority_days = resalehub::authority_days;
  std::int64_t node_days = resalehub::node_days;
};

/// Run `cert init` and `cert node`. Both print the paths of the new files and return the exit code.
int run_cert_init(const cert_options& options, const clock_port& clock, entropy_port& entropy);
int run_cert_node(const cert_options& options, const clock_port& clock, entropy_port& entropy);

}  // namespace resalehub
