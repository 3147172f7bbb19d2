#include "tests/simulation/kit/interposed_node.hpp"

#include <utility>

namespace resalehub::simulation {
namespace {

class interposed_writer final : public log_writer {
 public:
  interposed_writer(interposer& by, process& of, std::unique_ptr<log_writer> inner)
      : interposer_(by), process_(of), inner_(std::move(inner)) {}
  void submit(log_append append) override {
    interposer_.on_storage_step(process_, storage_step::sync);
    inner_->submit(std::move(append));
  }

 private:
  interposer& interposer_;
  process& process_;
  std::unique_ptr<log_writer> inner_;
};

class interposed_applier final : public applier {
 public:
  interposed_applier(interposer& by, process& of, std::unique_ptr<applier> inner)
      : interposer_(by), process_(of), inner_(std::move(inner)) {}
  void submit(committed_entries entries) override {
    interposer_.on_storage_step(process_, storage_step::write);
    interposer_.on_commit(process_, entries);
    inner_->submit(std::move(entries));
  }
  void submit(snapshot_chunk chunk) override {
    interposer_.on_storage_step(process_, storage_step::write);
    inner_->submit(std::move(chunk));
  }
  void drop_partition(keys::partition_number partition) override {
    inner_->drop_partition(partition);
  }
  void hurry(std::function<void()> then) override { inner_->hurry(std::move(then)); }
  void sync_now() override { inner_->sync_now(); }

 private:
  interposer& interposer_;
  process& process_;
  std::unique_ptr<applier> inner_;
};

node_actors_ports interposed_ports(interposer& by, process& of, node_actors_ports ports,
                                   links& way) {
  ports.node_links = &way;
  ports.kinds = [&by, inner = ports.kinds](kind_prefix prefix) {
    const auto* watched = by.kind(prefix);
    return watched != nullptr ? watched : inner(prefix);
  };
  ports.make_writer = [&by, &of, make = ports.make_writer](log_store& store,
                                                           durable_callback durable) {
    return std::make_unique<interposed_writer>(by, of, make(store, std::move(durable)));
  };
  ports.make_applier = [&by, &of, make = ports.make_applier](state_store& store, std::size_t bytes,
                                                             applied_callback applied) {
    return std::make_unique<interposed_applier>(by, of, make(store, bytes, std::move(applied)));
  };
  return ports;
}

}  // namespace

bool interposed_links::send(node_number to, lane way, std::string message) {
  interposer::outgoing_message what{to, way, std::move(message)};
  const auto decision = interposer_.on_send(*this, what);
  if (decision != interposer::send_decision::send)
    return decision == interposer::send_decision::taken;
  bool sent = true;
  for (auto& one : interposer_.translated(process_, to, std::move(what.message)))
    sent = inner_.send(to, way, std::move(one)) && sent;
  return sent;
}

std::function<void()> interposed_links::deferred_send(interposer::outgoing_message what) {
  return [self = std::weak_ptr(self_), what = std::move(what)] {
    const auto there = self.lock();
    if (there && (*there)->process_.failure().empty())
      (void)(*there)->inner_.send(what.to, what.way, what.message);
  };
}

interposed_node::interposed_node(interposer& by, process& of, const node_actors_options& options,
                                 const node_actors_ports& ports)
    : interposed_links_owner{std::make_unique<interposed_links>(by, of, *ports.node_links)},
      node_actors(options, interposed_ports(by, of, ports, *interposed)),
      interposer_(by),
      process_(of),
      ports_(ports) {}

void interposed_node::send(resalehub::request_envelope request) {
  if (!interposer_.on_request(*this, request)) node_actors::send(std::move(request));
}

void interposed_node::on_message(node_number from, std::uint64_t incarnation, std::string message) {
  if (!interposer_.on_arrival(process_, from, message))
    node_actors::on_message(from, incarnation, std::move(message));
}

std::function<void()> interposed_node::deferred_request(resalehub::request_envelope request) {
  return [self = std::weak_ptr(self_), request = std::move(request)] {
    const auto there = self.lock();
    if (there && (*there)->process_.failure().empty()) (*there)->node_actors::send(request);
  };
}

std::function<void()> interposed_node::deferred_refusal(const resalehub::request_envelope& request,
                                                        problem why) {
  return [self = std::weak_ptr(self_), ticket = request.ticket, sink = request.sink,
          why = std::move(why)] {
    const auto there = self.lock();
    if (there && (*there)->process_.failure().empty() && sink) sink->deliver({{ticket, why}});
  };
}

std::function<void()> interposed_node::renewed_request(resalehub::request_envelope request) {
  const auto left = request.deadline - ports_.clock->steady_now();
  return [self = std::weak_ptr(self_), request = std::move(request), left]() mutable {
    const auto there = self.lock();
    if (!there) return;
    request.deadline = (*there)->ports_.clock->steady_now() + left;
    (*there)->deferred_request(request)();
  };
}

}  // namespace resalehub::simulation
