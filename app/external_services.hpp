#pragma once
/// Puts together the external ports of a node: for each one the sandbox or the real driver, as the
/// options say. The node needs its ports when it starts, but a sandbox needs the running node, and
/// some drivers need the cluster's secret. So a call before `start` fails, and the outbox repeats
/// it. Only main's thread calls these functions.

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/settings_source.hpp"
#include "actors/ports/bucket.hpp"
#include "actors/runtime/request.hpp"
#include "cluster/node/cluster_admin.hpp"
#include "config/options.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/providers/async_client.hpp"
#include "gateway/providers/carrier_provider.hpp"
#include "gateway/providers/messaging_drivers.hpp"
#include "gateway/providers/payment_provider.hpp"

namespace resalehub {

class gateway;

class external_services {
 public:
  external_services(const options& set, clock_port& clock, entropy_port& entropy,
                    const settings_source& settings);
  ~external_services();

  /// Returns all ports by name, for the node.
  std::map<std::string, external_port*> ports() const;
  /// Creates the drivers. The options must have passed `check_start`.
  void start(entity_router& entities, const cluster_admin& cluster,
             const secret_key& cluster_secret);
  /// Starts the drivers that need the gateway: it stores the downloaded pictures of imports, and
  /// looks up the names and pictures for messages.
  void connect_gateway(gateway& receiver);
  /// Sets the carrier, the providers' webhook readers and the payment form, after `start`.
  void add_provider_to(gateway_options& settings) const;
  /// Returns the payment provider's smallest charges after `start`; none for the sandbox.
  std::vector<money> charge_minimums() const;
  /// Returns the function for `gateway_ports::fetch`.
  std::function<void(client_request, async_client::callback)> make_sign_in_client();
  /// Returns the bucket at s3.url after `start`, or null if there is none.
  object_bucket* bucket() const { return bucket_.get(); }
  const metric_list& message_metrics() const { return messaging_.metrics(); }
  /// Ends the running calls. Call this before the node stops, because they report to its actors.
  void stop();

 private:
  class port_forwarder;

  void attach(std::string_view port, std::unique_ptr<external_port> driver);
  /// Call this for a port whose driver stays inside the cluster, so that it works in a copy.
  void mark_as_sandbox(std::string_view port);
  /// Returns a new client for a service whose address the operator has configured.
  async_client& add_client(address_policy addresses = address_policy::any);
  /// Returns a new client for addresses that customers give us.
  async_client& add_client_for_customers();

  const options& options_;
  clock_port& clock_;
  messaging_drivers messaging_;
  std::shared_ptr<payment_provider> provider_;  ///< null for the sandbox
  std::shared_ptr<carrier_provider> carrier_;   ///< null for the sandbox and for none
  std::vector<std::unique_ptr<async_client>> clients_;
  std::unique_ptr<object_bucket> bucket_;
  std::map<std::string_view, std::unique_ptr<port_forwarder>> ports_;
};

}  // namespace resalehub
