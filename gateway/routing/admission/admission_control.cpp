#include "gateway/routing/admission/admission_control.hpp"

#include <boost/asio/steady_timer.hpp>
#include <map>
#include <set>

#include "gateway/routing/admission/admission_gate.hpp"
#include "gateway/routing/admission/pressure.hpp"
#include "gateway/routing/loop_state.hpp"
#include "gateway/server/await_callback.hpp"
#include "gateway/server/caller_accounts.hpp"

namespace resalehub {
namespace {

constexpr milliseconds adjustment_interval{25};
constexpr milliseconds patience_max{5000};
/// The gate of a partition or side queue ends when it has been needless for this long.
constexpr milliseconds needless_gate_time{2000};

// So many requests of a loop may always run.
constexpr std::size_t node_limit_min = 64;
constexpr std::size_t partition_limit_min = 16;
constexpr std::size_t side_queue_limit_min = 4;
/// The limit of a caller's own gate. A caller who exceeds it is paced.
constexpr std::size_t own_limit = 4;

/// While other people use the node, a paced caller's requests run for one part in so many of the
/// time. Most other requests then meet none of them.
constexpr std::int64_t paced_time_divisor = 6;
constexpr milliseconds others_present_time{2000};

problem busy_market_problem(milliseconds retry_after) {
  problem out{code::overloaded, "The market is busy. Try again when Retry-After has passed."};
  out.retry_after_ms = retry_after.count();
  return out;
}

bool is_scan(const http_request& request, urgency level) {
  return level == urgency::background && request.method == http_method::get;
}

/// A resource, and its gate if it has one.
struct watched_resource {
  std::shared_ptr<admission_gate> gate = {};
  shortage cause = shortage::processor;
  recent_pressure recent = {};
  steady_instant needed_at = {};
};

struct wanted_gate {
  std::shared_ptr<admission_gate> gate;
  shortage cause;
  bool is_own = false;  ///< only the caller's requests pass it
};

}  // namespace

admission_metrics::admission_metrics() {
  for (const auto cause : enum_values<shortage>)
    refused_by_cause.push_back(&refused.at({std::string{name_of(cause)}}));
}

admission_permit::~admission_permit() {
  for (const auto& gate : entered_) {
    if (caller_ != 0) gate->charge(caller_, began_us_);
    gate->leave();
  }
}

/// The gates of one loop. It adjusts them to the delays of their resources.
class admission_control::gates {
 public:
  explicit gates(loop_state& owner) : loop(owner), node{.gate = make_gate(node_limit_min)} {}
  ~gates() {
    for_each_gate([](admission_gate& gate) { gate.abandon_waiting(); });
  }

  void adjust_if_due() {
    if (clock().steady_now() >= adjusted_at_ + adjustment_interval) adjust();
  }

  /// Returns the gates in an order that is the same for all requests, so that none can wait for
  /// another in a circle. The node's gate is the last, because its places are the scarcest.
  boost::container::static_vector<wanted_gate, 4> gates_for(const request_traits& traits,
                                                            side_queue queue, bool is_scan) {
    boost::container::static_vector<wanted_gate, 4> out;
    const auto add = [&](const watched_resource& one) {
      if (one.gate) out.push_back({.gate = one.gate, .cause = one.cause});
    };
    if (auto own = gate_of_caller(traits.caller_hash, queue, is_scan))
      out.push_back({.gate = std::move(own), .cause = shortage::processor, .is_own = true});
    else if (queue == side_queue::payment_provider) add(provider_);
    else if (queue == side_queue::search) add(search_);
    std::set<std::uint16_t> numbers;
    for (const auto& id : {traits.user, traits.subject})
      if (id) numbers.insert(loop.shared.ports.partitions.partition_of(id->slot));
    for (const auto number : numbers)
      if (const auto found = partitions_.find(number); found != partitions_.end())
        add(found->second);
    add(node);
    return out;
  }

  void arm_timer() {
    if (!has_timer || std::exchange(is_timer_armed_, true)) return;
    timer_.expires_after(adjustment_interval);
    timer_.async_wait([this](boost::system::error_code error) {
      if (error) return;
      is_timer_armed_ = false;
      loop_delay_ =
          std::chrono::duration_cast<milliseconds>(timer_type::clock_type::now() - timer_.expiry());
      adjust();
      if (published_waiting_ > 0) arm_timer();
      else loop_delay_ = {};
    });
  }

  const clock_port& clock() const { return loop.shared.ports.clock; }

  loop_state& loop;
  watched_resource node;
  bool has_other_gates = false;
  bool has_timer = false;
  steady_instant others_seen_at = {};  ///< the last request that needed no gate of its own
  shortage_log log;

 private:
  using timer_type =
      boost::asio::basic_waitable_timer<std::chrono::steady_clock,
                                        boost::asio::wait_traits<std::chrono::steady_clock>,
                                        loop_executor>;

  /// A request that begins after its longest wait still has half its time.
  std::shared_ptr<admission_gate> make_gate(std::size_t limit_min) const {
    const auto deadline = *loop.shared.options.set->limits_request_deadline_ms;
    return std::make_shared<admission_gate>(clock(), limit_min,
                                            std::min(patience_max, deadline / 2));
  }

  /// A caller gets a gate with a scan, or by filling the search. Only scans and searches pass it.
  std::shared_ptr<admission_gate> gate_of_caller(std::uint64_t caller, side_queue queue,
                                                 bool is_scan) {
    if (!is_scan && queue != side_queue::search) return nullptr;
    if (const auto found = callers_.find(caller); found != callers_.end()) return found->second;
    if (!is_scan && !(search_.gate && search_.gate->is_large_user(caller))) return nullptr;
    return callers_[caller] = make_gate(own_limit);
  }

  void adjust_gates_of_callers() {
    // While earlier searches wait, the time of a paced one is mostly theirs.
    const bool is_rest_due = adjusted_at_ - others_seen_at < others_present_time &&
                             !(search_.gate && search_.gate->waiting() > 0);
    const auto loops = static_cast<std::int64_t>(loop.shared.loops.size());
    std::erase_if(callers_, [](const auto& one) { return one.second->is_unused(); });
    for (const auto& [caller, gate] : callers_) {
      gate->set_rest_factor(is_rest_due ? paced_time_divisor * loops - 1 : 0);
      gate->adjust(1);  // keeps its limit
    }
  }

  template <class Visit>
  void for_each_gate(Visit visit) {
    for (const auto& [caller, gate] : callers_) visit(*gate);
    for (const auto* one : {&node, &provider_, &search_})
      if (one->gate) visit(*one->gate);
    for (const auto& [number, partition] : partitions_)
      if (partition.gate) visit(*partition.gate);
  }

  void adjust() {
    const auto now = clock().steady_now();
    const auto passed = now - std::exchange(adjusted_at_, now);
    const auto latest = pressures_of(loop.shared.ports.read_delays(), loop_delay_);
    node.recent.add(latest.node, passed);
    adjust_gate(node, latest.node);
    follow(provider_, latest.provider, latest.provider.ratio > 1, side_queue_limit_min);
    follow(search_, latest.search, latest.search.ratio > 1, side_queue_limit_min);
    for (const auto& [number, pressure] : latest.partitions) partitions_.try_emplace(number);
    for (auto& [number, partition] : partitions_) {
      const auto found = latest.partitions.find(number);  // a merge may have emptied it
      const auto pressure = found == latest.partitions.end() ? resource_pressure{} : found->second;
      partition.recent.add(pressure, passed);
      follow(partition, pressure, is_full(partition.recent, node.recent), partition_limit_min);
    }
    adjust_gates_of_callers();
    publish_metrics();
  }

  static void adjust_gate(watched_resource& resource, resource_pressure pressure) {
    if (pressure.ratio > 1) resource.cause = pressure.cause;
    resource.gate->adjust(pressure.ratio);
  }

  /// Creates, adjusts or ends the gate of a resource.
  void follow(watched_resource& resource, resource_pressure pressure, bool needs_gate,
              std::size_t limit_min) {
    if (needs_gate && !resource.gate) resource.gate = make_gate(limit_min);
    if (!resource.gate) return;
    adjust_gate(resource, pressure);
    if (needs_gate || resource.gate->waiting() > 0) resource.needed_at = adjusted_at_;
    // A request that waits at an earlier gate may still arrive.
    if (adjusted_at_ - resource.needed_at > needless_gate_time)
      std::exchange(resource.gate, nullptr)->lift_limit();
  }

  void publish_metrics() {
    std::size_t waiting = 0;
    std::size_t count = 0;
    for_each_gate([&](const admission_gate& gate) {
      waiting += gate.waiting();
      ++count;
    });
    has_other_gates = count > 1;
    auto& metrics = loop.shared.admissions;
    metrics.waiting += waiting - std::exchange(published_waiting_, waiting);
    const auto limit = node.gate->limit();
    metrics.limit += limit - std::exchange(published_limit_, limit);
  }

  watched_resource provider_;
  watched_resource search_;
  std::map<std::uint16_t, watched_resource> partitions_;
  std::map<std::uint64_t, std::shared_ptr<admission_gate>> callers_;
  steady_instant adjusted_at_ = {};
  timer_type timer_{loop.executor};
  bool is_timer_armed_ = false;
  milliseconds loop_delay_ = {};  ///< by how much the timer was late
  std::size_t published_waiting_ = 0;
  std::size_t published_limit_ = 0;
};

admission_control::admission_control(loop_state& loop) : gates_(std::make_unique<gates>(loop)) {}

admission_control::~admission_control() = default;

void admission_control::start_timer() { gates_->has_timer = true; }

task<std::optional<problem>> admission_control::admit(const http_request& request, urgency level,
                                                      side_queue queue, admission_permit& permit) {
  if (level == urgency::exempt) co_return std::nullopt;
  gates_->adjust_if_due();
  // While the market is not busy, nobody needs to know the traits of a request.
  if (!gates_->has_other_gates && !is_scan(request, level) && gates_->node.gate->try_enter()) {
    permit.entered_.push_back(gates_->node.gate);
  } else if (auto refusal = co_await pass_gates(request, level, queue, permit)) {
    co_return refusal;
  }
  gates_->loop.shared.begun.add(request);
  co_return std::nullopt;
}

task<std::optional<problem>> admission_control::pass_gates(const http_request& request,
                                                           urgency level, side_queue queue,
                                                           admission_permit& permit) {
  auto& shared = gates_->loop.shared;
  const auto traits = traits_of(gates_->loop, request);
  const auto wanted = gates_->gates_for(traits, queue, is_scan(request, level));
  if (shared.begun.contains(request)) level = urgency::finishing;
  else if (is_from_crawler(request)) level = urgency::background;
  admission_claim claim{.urgency = level,
                        .caller = traits.caller_hash,
                        .subject = traits.subject_hash,
                        .arrived_at = gates_->clock().steady_now()};
  if (!wanted.front().is_own) gates_->others_seen_at = claim.arrived_at;
  for (const auto& one : wanted) {
    std::optional<milliseconds> retry_after;
    if (!one.gate->try_enter()) {
      if (one.is_own) one.gate->start_pacing();
      retry_after = one.gate->judge(claim);
      const bool gives_way =
          one.is_own ? one.gate->limit() == 0 || retry_after
                     : claim.urgency == urgency::excess && one.gate->is_large_user(claim.caller);
      if (gives_way)
        gates_->log.write(traits.user ? to_text(*traits.user) : client_limit_key(request),
                          name_of(one.cause), claim.arrived_at,
                          *shared.options.set->log_personal_data);
      const callback_starter enqueue = [&](std::function<void()> resume) {
        one.gate->enqueue(claim, [&retry_after, resume = std::move(resume)](auto outcome) {
          retry_after = outcome;
          resume();
        });
        ++shared.admissions.delayed;
        gates_->arm_timer();
      };
      if (!retry_after) co_await await_callback(enqueue);
    }
    if (retry_after) {
      auto cause = one.cause;
      if (claim.urgency == urgency::excess) cause = shortage::hot_spot;
      if (claim.urgency == urgency::background) cause = shortage::background;
      ++shared.admissions.refused_for(cause);
      co_return busy_market_problem(*retry_after);
    }
    permit.entered_.push_back(one.gate);
  }
  permit.caller_ = claim.caller;
  permit.began_us_ = gates_->clock().monotonic_us();
  co_return std::nullopt;
}

}  // namespace resalehub
