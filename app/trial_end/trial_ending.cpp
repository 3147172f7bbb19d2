#include "app/trial_end/trial_ending.hpp"

#include "actors/market/market.hpp"
#include "app/connections/connections_file.hpp"
#include "app/start_checks.hpp"
#include "app/stop_signals.hpp"
#include "base/encoding/json.hpp"
#include "base/log.hpp"
#include "config/payment_keys.hpp"

namespace resalehub {
namespace {

/// No client can subscribe to it.
constexpr auto trial_end_channel = "trial_end";
constexpr milliseconds agreement_poll_interval{50};
/// The nodes have this time to agree, and server.stop_ms to finish their requests.
constexpr milliseconds agreement_wait_max{30'000};
constexpr milliseconds leadership_proof_timeout{2000};
constexpr milliseconds trial_files_check_interval{60'000};

struct leadership_proof final : scan_sink {
  void deliver_scan(scan_response response) override { is_given.set_value(response.outcome.ok()); }
  std::promise<bool> is_given;
};

}  // namespace

result<done> trial_ending::start(node& running) {
  node_ = &running;
  TRY(record, folder_.read());
  if (!record) return done{};
  if (record->step == trial_end_step::failed) last_failure_ = {record->at, record->failure};
  // Erasures do not reach these files, so they are kept no longer than erased data in the stores.
  const auto kept = *options_.storage_purge_interval_ms;
  cleaner_.emplace(
      "trial files", std::min(kept, trial_files_check_interval), [this, due = record->at + kept] {
        if (ports_.clock.now() < due) return;
        if (const auto removed = folder_.remove_files(); !removed)
          log_event(log_level::error, "trial_files_kept", {{"why", removed.problem().detail}});
      });
  return done{};
}

std::optional<trial_obstacle> trial_ending::find_obstacle(const payment_mode& wanted) const {
  using enum trial_obstacle_reason;
  const auto subject = "The node " + *options_.node_name;
  const auto refuse_options = [&](const std::string& fault) {
    return trial_obstacle{options_refused, subject + " would not start: " + fault};
  };
  auto market = node_->admin().local_view()->market;
  if (!market.payments.may_change_to(wanted))
    return trial_obstacle{not_a_trial, "This market is live."};
  if (is_set_by_operator(options_.payments_provider))
    return trial_obstacle{set_by_operator, subject + " has the option payments.provider."};
  market.payments = wanted;
  market.is_mode_from_browser = true;
  const auto later = with_connected_services(options_, ports_.entropy, market);
  if (!later) return refuse_options(later.problem().detail);
  if (payment_keys_of(**later).are_awaited)
    return trial_obstacle{no_keys, subject + " has no keys for " + wanted.text() + "."};
  const auto faults = find_faults_of_services(**later, ports_.clock, ports_.entropy);
  if (faults.empty()) return std::nullopt;
  auto obstacle = refuse_options(faults.front());
  if (faults.front().starts_with("live_without_mail:")) obstacle.reason = no_mail;
  if (faults.front().starts_with("no_backups:")) obstacle.reason = no_backups;
  return obstacle;
}

// -- messages -------------------------------------------------------------------------------------

bool trial_ending::begin(const payment_mode& wanted) {
  const auto& name = *options_.node_name;
  return take_part({.attempt = {name, node_->incarnation()}, .wanted = wanted, .sender = name});
}

/// A node takes part in one attempt only, so two simultaneous ones both fail.
bool trial_ending::take_part(const trial_end_message& request) {
  const std::lock_guard lock{mutex_};
  if (has_begun_) return false;
  own_ = {.attempt = request.attempt, .wanted = request.wanted, .sender = *options_.node_name};
  has_begun_ = true;
  restart_();
  return true;
}

void trial_ending::publish(std::vector<push> batch) {
  for (const auto& one : batch) {
    if (one.channel != trial_end_channel) continue;
    const auto message = from_json<trial_end_message>(one.body);
    if (!message) continue;
    if (message->sender == message->attempt.coordinator) take_part(*message);
    const std::lock_guard lock{mutex_};
    if (message->attempt == own_.attempt) refusals_[message->sender] = message->refusal;
  }
  std::erase_if(batch, [](const push& one) { return one.channel == trial_end_channel; });
  if (!batch.empty()) next_.publish(std::move(batch));
}

void trial_ending::send_own_message() {
  node_->broadcast().publish(
      {push{.channel = trial_end_channel, .type = "trial.ending", .body = to_json(own_)}});
}

std::optional<problem> trial_ending::find_refusal() {
  const std::lock_guard lock{mutex_};
  for (const auto& [sender, refusal] : refusals_)
    if (!refusal.empty()) return problem{code::invalid_transition, refusal};
  return std::nullopt;
}

std::optional<std::string> trial_ending::find_silent_node() {
  const auto view = node_->admin().local_view();
  const std::lock_guard lock{mutex_};
  for (const auto& other : view->connected)
    if (!refusals_.contains(other.first)) return other.first;
  return std::nullopt;
}

// -- the agreement --------------------------------------------------------------------------------

std::optional<payment_mode> trial_ending::agree() {
  cleaner_.reset();
  log_event(log_level::warning, "trial_ending",
            {{"coordinator", own_.attempt.coordinator}, {"payments", own_.wanted.text()}});
  const bool is_coordinator = own_.sender == own_.attempt.coordinator;
  const auto agreed = is_coordinator ? coordinate() : follow();
  // If this cannot be stored, the earlier record leads to the same outcome.
  if (!agreed) (void)folder_.fall_back(agreed.problem().detail, ports_.clock.now());
  return agreed && is_coordinator ? std::optional{own_.wanted} : std::nullopt;
}

milliseconds trial_ending::agreement_time_max() const {
  return agreement_wait_max + *options_.server_stop_ms;
}

/// Records what the next start does if this process ends before the next record.
result<done> trial_ending::prepare(trial_end_step step) {
  if (const auto obstacle = find_obstacle(own_.wanted))
    return problem{code::invalid_transition, obstacle->detail};
  TRY_VOID(folder_.remove_files());
  return folder_.write({.step = step,
                        .at = ports_.clock.now(),
                        .attempt = own_.attempt,
                        .failure = "The node " + own_.attempt.coordinator +
                                   " started again before it had ended the trial. See its log."});
}

result<done> trial_ending::coordinate() {
  TRY_VOID(prepare(trial_end_step::failed));
  const auto deadline = ports_.clock.steady_now() + agreement_time_max();
  do {
    send_own_message();
    offer_leadership();
    // In this order: a refusal also ends a node's silence, and only the promises end the writes.
    const auto silent = find_silent_node();
    TRY_VOID(find_refusal());
    const auto map = node_->map().current();
    if (!silent && !map->move && leads_all_partitions() && map->version == node_->map().version() &&
        !find_silent_node() && !find_refusal())
      return done{};
    if (ports_.clock.steady_now() < deadline) continue;
    if (!silent && map->move)
      return problem{code::deadline_exceeded,
                     "The cluster was still moving data between partitions. Try again later."};
    return problem{code::deadline_exceeded,
                   silent ? "The node " + *silent + " did not answer in time."
                          : "The node " + own_.sender + " did not get all partitions in time."};
  } while (ports_.signals.pause(agreement_poll_interval));
  return problem{code::internal, "A signal has stopped the node " + own_.sender + "."};
}

/// The coordinator calls this, too: a node that is handing over begins no split or merge.
void trial_ending::offer_leadership() {
  const auto view = node_->admin().local_view();
  for (const auto& [number, name] : view->names)
    if (name == own_.attempt.coordinator) node_->offer_leadership_to(number);
}

/// A deposed leader may still believe that it leads, but not after a linearizable read.
bool trial_ending::leads_all_partitions() {
  for (keys::partition_number p = 0; p < node_->map().count(); ++p) {
    if (!node_->leads(p)) return false;
    const auto proof = std::make_shared<leadership_proof>();
    auto is_given = proof->is_given.get_future();
    node_->entities().list({.index = std::string{market::history_index},
                            .limit = 1,
                            .deadline = ports_.clock.steady_now() + leadership_proof_timeout,
                            .sink = proof,
                            .partition = p});
    if (is_given.wait_for(leadership_proof_timeout) != std::future_status::ready) return false;
    if (!is_given.get() || !node_->leads(p)) return false;
  }
  return true;
}

/// The coordinator needs a majority, so this node runs until the coordinator has stopped.
result<done> trial_ending::follow() {
  if (const auto promised = prepare(trial_end_step::waiting); !promised)
    own_.refusal = promised.problem().detail;
  const auto deadline = ports_.clock.steady_now() + agreement_time_max();
  const auto& coordinator = own_.attempt.coordinator;
  do {
    send_own_message();
    const auto view = node_->admin().local_view();
    if (!view->connected.contains(coordinator) || !view->connected.at(coordinator)) break;
    offer_leadership();
  } while (ports_.clock.steady_now() < deadline && ports_.signals.pause(agreement_poll_interval));
  // After a promise, only the coordinator's next process can tell that the attempt has failed.
  if (!own_.refusal.empty()) return problem{code::invalid_transition, own_.refusal};
  return done{};
}

}  // namespace resalehub
