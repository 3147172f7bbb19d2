#pragma once
/// The actors of a simulated node, with the interposer between them and their surroundings: it
/// sees, and can change, the requests of clients, the messages from and to other nodes, and the
/// writes to the disk. `interposer` creates one for each start of a node. One thread.

#include <memory>

#include "cluster/node/node_actors.hpp"
#include "tests/simulation/kit/interposer.hpp"

namespace resalehub::simulation {

class interposed_links final : public links {
 public:
  interposed_links(interposer& by, process& of, links& inner)
      : interposer_(by), process_(of), inner_(inner) {}

  void start(link_listener& listener) override { inner_.start(listener); }
  void stop() override { inner_.stop(); }
  void set_peers(std::vector<peer> peers) override { inner_.set_peers(std::move(peers)); }
  [[nodiscard]] bool send(node_number to, lane way, std::string message) override;

  process& sender() const { return process_; }
  /// Returns a function that sends the message without the interposer. It does nothing if the
  /// process has ended by then.
  std::function<void()> deferred_send(interposer::outgoing_message what);

 private:
  interposer& interposer_;
  process& process_;
  links& inner_;
  std::shared_ptr<interposed_links*> self_ = std::make_shared<interposed_links*>(this);
};

/// A base class, so that the links are created before the actors that use them and destroyed after
/// them.
struct interposed_links_owner {
  std::unique_ptr<interposed_links> interposed;
};

class interposed_node final : private interposed_links_owner, public node_actors {
 public:
  interposed_node(interposer& by, process& of, const node_actors_options& options,
                  const node_actors_ports& ports);

  void send(resalehub::request_envelope request) override;
  void on_message(node_number from, std::uint64_t incarnation, std::string message) override;

  process& running_process() const { return process_; }
  const node_actors_ports& ports() const { return ports_; }
  /// Return functions that handle the request without the interposer, or refuse it. They do nothing
  /// if the process has ended by then.
  std::function<void()> deferred_request(resalehub::request_envelope request);
  std::function<void()> deferred_refusal(const resalehub::request_envelope& request, problem why);
  /// Like `deferred_request`, but the time until the deadline starts again.
  std::function<void()> renewed_request(resalehub::request_envelope request);

 private:
  interposer& interposer_;
  process& process_;
  node_actors_ports ports_;
  std::shared_ptr<interposed_node*> self_ = std::make_shared<interposed_node*>(this);
};

}  // namespace resalehub::simulation
