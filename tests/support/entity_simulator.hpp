#pragma once
/// Runs the rules of all entities with messages in random order, repeated and delayed, and with
/// entities that are loaded anew in between: what crashes and retries do to entities in production.
/// In seconds it shows that a process over several entities is right in thousands of such orders.
/// The seed decides the order. For faults of the runtime itself use
/// tests/simulation/kit/test_cluster.hpp. One thread.

#include <map>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "actors/entity/entity_kind.hpp"

namespace resalehub {

/// How often the unusual happens; the `double`s are probabilities.
struct simulator_options {
  double repeat = 0.2;           ///< a message is delivered again later
  bool record_refusals = false;  ///< a refused message is refused again, without a decision
  double reload = 0.1;           ///< an entity is loaded anew before a command
  double early_timer = 0.02;     ///< a timer fires although messages are waiting
};

class entity_simulator {
 public:
  entity_simulator(std::uint64_t seed, simulator_options options)
      : random_(seed), options_(options) {}

  /// Sends a client's command, which is delivered at some time. Returns the number of the request.
  std::size_t ask(const entity_id& to, const entity_id& by, std::string command);
  /// Sends a request again, as a client does that got no response.
  void ask_again(std::size_t number);
  const std::optional<result<std::string>>& answer_of(std::size_t number) const {
    return requests_of_clients_.at(number).outcome;
  }

  /// Delivers one message or fires one timer. Returns false if there are none.
  bool step();
  /// Runs until there are no messages and no timers.
  void run();

  template <class State>
  State state_of(const entity_id& id) {
    State state;
    check(unpack(host_of(id).loaded->snapshot(), state), "a snapshot can be read");
    return state;
  }
  std::vector<entity_id> all_of(kind_prefix kind) const;
  std::uint64_t draw(std::uint64_t below) { return random_() % below; }

  /// Timers that are set further ahead never fire.
  milliseconds timer_horizon = milliseconds::max();
  /// Called after each commit.
  void (*watch)(entity_simulator&, const entity_id&) = nullptr;

 private:
  struct host {
    std::unique_ptr<loaded_entity> loaded;
    std::uint64_t version = 0;
    std::map<request_id, result<std::string>> records;
  };
  struct delivery {
    entity_id to;
    entity_id by;
    std::string command;
    request_id request;
    entity_id answer_to;  ///< none: the sender needs no reply
    std::string tag;
    int repeats = 0;
  };
  struct client_request {
    entity_id to;
    entity_id by;
    std::string command;
    request_id request;
    std::optional<result<std::string>> outcome;
  };
  struct timer {
    instant at;
    std::string command;
  };

  bool happens(double probability) {
    return std::uniform_real_distribution{0.0, 1.0}(random_) < probability;
  }
  host& host_of(const entity_id& id);
  void deliver(std::size_t at);
  void fire_next_timer();
  /// Returns nothing if the reply is deferred.
  std::optional<result<std::string>> decide(const delivery& d);
  void commit(const entity_id& self, packed_decision& made);
  void carry_out(const entity_id& self, effect& e);
  void send_back(const delivery& d, const result<std::string>& outcome);
  void answer_waiting_requests(const request_id& request, const result<std::string>& outcome);
  request_id random_request_id();

  std::mt19937_64 random_;
  simulator_options options_;
  instant now_{1'767'268'800'000};
  std::map<entity_id, host> hosts_;
  std::vector<delivery> deliveries_;
  std::map<std::pair<entity_id, std::string>, timer> timers_;
  std::vector<client_request> requests_of_clients_;
  std::uint64_t requests_ = 0;
};

}  // namespace resalehub
