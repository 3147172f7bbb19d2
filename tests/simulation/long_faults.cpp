// The faults of a simulated cluster that last long: absences of days, restores, and faults that
// keep returning.

#include "tests/simulation/outside_providers.hpp"
#include "tests/simulation/workload.hpp"

namespace resalehub::simulation {
namespace {

/// A restored cluster has other nodes, so it gets a new controller.
class rows_without_controller final : public write_visitor {
 public:
  void put(family where, std::string_view key, std::string_view value) override {
    const bool is_entity = where == family::records || where == family::events;
    if (!is_entity || !key.starts_with(controller_)) kept.put(where, key, value);
  }
  void erase(family where, std::string_view key) override { kept.erase(where, key); }
  void erase_range(family where, std::string_view from, std::string_view to) override {
    kept.erase_range(where, from, to);
  }

  write_list kept;

 private:
  const std::string controller_ = keys::entity_record_key(0, controller_id());
};

/// No workload gives one attempt of a keyed request more time.
constexpr milliseconds client_attempt_max{5000};

bool has_keyed_client_request(std::string_view bytes) {
  const auto is_of_client = [](const remote_request& one) {
    return one.mode == request_mode::keyed && !one.day;
  };
  const auto message = decode_node_message(bytes);
  if (!message) return false;
  if (const auto* one = std::get_if<remote_request>(&*message)) return is_of_client(*one);
  const auto* batch = std::get_if<remote_requests>(&*message);
  return batch != nullptr && std::ranges::any_of(batch->requests, is_of_client);
}

}  // namespace

void simulated_cluster::skip_time(milliseconds time) {
  skipped_time_ += time;
  for (auto& one : machines_) one->clock->skip(time);
}

void simulated_cluster::pass_days(const fault& one) {
  auto absence = one;
  absence.kind = one.others.empty() ? fault_kind::crash : fault_kind::partition;
  apply(absence);
  if (open_setup_requests > 0) return;
  ++counts_["absences of days"];
  skip_time(std::chrono::days{one.strength});
  // A client's key lasts for a day. Only copies of deliveries must be harmless at any age.
  network_.expire_late_messages(has_keyed_client_request);
  // A node that forwards such a request repeats it until a deadline on the monotonic clock.
  for (auto& each : machines_) each->clock->advance_monotonic(client_attempt_max);
}

void simulated_cluster::repeat(const fault& one) {
  const bool is_stutter = one.kind == fault_kind::stutter;
  auto once = one;
  once.kind = is_stutter ? fault_kind::pause : fault_kind::partition;
  once.duration_ms = std::min(one.strength, one.duration_ms);
  apply(once);
  const auto period_ms = is_stutter ? one.strength * 10 / 9 + 1 : one.strength * 5 / 2;
  auto rest = one;
  rest.duration_ms -= period_ms;
  if (rest.duration_ms <= 0) return;
  time_.after(period_ms * millisecond_ns, [this, rest, healings = healings_] {
    if (healings == healings_) repeat(rest);
  });
}

outside_providers& simulated_cluster::use_outside_providers() {
  if (!providers_) providers_ = std::make_shared<outside_providers>([this] { return true_time(); });
  environment_.providers = providers_.get();
  return *providers_;
}

std::optional<simulated_backup> simulated_cluster::back_up() const {
  const auto map = newest_map();
  if (map.move) return std::nullopt;
  return simulated_backup{.write_lists = log_checker_.history().size(),
                          .restores = restores_,
                          .moment = true_time(),
                          .map = map};
}

bool simulated_cluster::restore(const simulated_backup& backup, milliseconds downtime) {
  check(backup.restores == restores_++, "no other restore has happened since the backup");
  ++counts_["restores"];
  network_.heal();
  for (auto& one : machines_) {
    one->down = true;
    replace(*one);
  }
  run_for(30 * second_ns);  // until no message of the old cluster is under way
  skip_time(downtime);

  auto& first = at(1).persisted;
  for (const auto& list : std::span{log_checker_.history()}.first(backup.write_lists)) {
    rows_without_controller filter;
    check(visit(*list, filter), "a committed write list can be read");
    first.restored_rows.push_back(std::make_shared<const std::string>(filter.kept.take()));
  }
  log_checker_.start_again(first.restored_rows);
  first.known.restore = restore_record{.moment = backup.moment,
                                       .restored_at = true_time(),
                                       .source_cluster = "simulated",
                                       .is_isolated = true};
  if (backup.map.version > 0) first.known.map = backup.map;
  for (auto& group : first.known.map.added) group.founders.assign(1, 1);
  for (auto& one : machines_) one->down = false;
  return start_cluster();
}

bool simulated_cluster::confirm_restore() {
  controller::confirm_restore confirmation;
  if (providers_)
    confirmation.providers = reconciliation::providers{.has_payments = true, .has_carrier = true};
  send_with_retries(
      {*this, fault_random_},
      {.to = controller_id(), .by = operator_caller, .body = pack_command(confirmation)},
      [](const client_response&) {}, setup_retries);
  const auto is_released = [this] {
    std::set<bool> pauses;
    for (const auto& one : machines_)
      if (const auto& known = one->persisted.known.restore; known && is_up(one->number))
        pauses.insert(known->is_money_paused());
    return pauses == std::set{false} && open_setup_requests == 0;
  };
  return run_until_true(is_released, 300 * second_ns);
}

}  // namespace resalehub::simulation
