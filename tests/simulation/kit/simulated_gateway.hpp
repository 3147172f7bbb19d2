#pragma once
/// The product's gateway as a client of a simulated cluster. Its handlers run in the simulation's
/// thread and time, and send each of their requests to a random node. It does not crash itself:
/// when that node crashes, the handler gets an error.

#include "config/options.hpp"
#include "gateway/server/http_message.hpp"
#include "tests/simulation/simulated_cluster.hpp"

namespace resalehub::simulation {

class simulated_gateway {
 public:
  /// It gets the pushes of the node on `home`, which no other gateway may have.
  simulated_gateway(simulated_cluster& cluster, const options& set, market::settings_copy& settings,
                    machine_number home = 1);
  ~simulated_gateway();

  /// A path below /admin or /sandbox goes to the admin listener. `on_response` is called once.
  void send(http_request request, std::function<void(http_response)> on_response);
  /// Chooses the machine for each later request to an entity; 0 is a random one.
  void route_by(std::function<machine_number(const request_envelope&)> choose);

 private:
  class parts;
  std::unique_ptr<parts> parts_;
};

}  // namespace resalehub::simulation
