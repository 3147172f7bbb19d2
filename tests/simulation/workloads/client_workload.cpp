#include "tests/simulation/workloads/client_workload.hpp"

#include "tests/simulation/workloads/register_entity.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

constexpr virtual_ns response_limit_ns = 10 * second_ns;  ///< for the final response to a check
constexpr milliseconds attempt_timeout{5000};
constexpr virtual_ns restart_limit_ns = 30 * second_ns;

/// Returns whether the same request may succeed a moment later.
template <class Response>
bool is_temporary(const Response& response) {
  return !response || (!*response && response->problem().retryable());
}

/// Registers with equal values overwrite the index rows of each other.
void excuse_register(listed_row& row) {
  auto audited = unpack_trusted<audited_entity>(row.value);
  if (audited.id.kind != registers::kind().prefix) return;
  audited.stale_projections.clear();
  row.value = packed(audited);
}

}  // namespace

client_workload::client_workload(simulated_cluster& cluster, settings how)
    : cluster_(cluster),
      random_(cluster.options().seed, "workload/" + how.name),
      how_(std::move(how)),
      actions_(cluster.options().clients) {}

void client_workload::start() {
  for (std::uint32_t client = 0; client < cluster_.options().clients; ++client)
    schedule_next(client);
}

void client_workload::stop() {
  stopped_ = true;
  stopped_at_ = cluster_.time().now();
}

void client_workload::schedule_next(std::uint32_t client) {
  if (stopped_ || actions_[client] >= how_.actions_max) return;
  ++actions_[client];
  cluster_.time().after(random_.exponential(how_.pause_ms) * millisecond_ns, [this, client] {
    if (stopped_) return;
    ++cluster_.counts()[how_.name + " actions"];
    act(client);
  });
}

void client_workload::send(resalehub::request_envelope request, response_callback then,
                           retry_policy how) {
  ++open_requests_;
  send_with_retries(
      {cluster_, random_}, std::move(request),
      [this, then = std::move(then)](client_response response) {
        --open_requests_;
        then(std::move(response));
      },
      how);
}

void client_workload::list(scan request, rows_callback then, retry_policy how) {
  ++open_requests_;
  list_with_retries(
      {cluster_, random_}, std::move(request),
      [this, then = std::move(then)](client_rows response) {
        --open_requests_;
        then(std::move(response));
      },
      how);
}

std::string client_workload::fresh_key() { return how_.name + "/" + std::to_string(++keys_); }

void client_workload::report_violation(const std::string& invariant, const std::string& sentence) {
  cluster_.report_violation(invariant, how_.name + ": " + sentence);
}

// -- checks ---------------------------------------------------------------------------------------

namespace {

/// Repeats a request until the response is final. The callback owns the place for the response,
/// because it may be called after this function has returned.
template <class Response, class Send>
Response request_until_final(simulated_cluster& cluster, const Send& send_once) {
  const auto until = cluster.time().now() + response_limit_ns;
  while (!cluster.first_violation()) {
    const auto result = std::make_shared<std::optional<Response>>();
    send_once([result](Response response) { *result = std::move(response); });
    if (!cluster.run_until_true([&] { return result->has_value(); }, 2 * response_limit_ns)) {
      cluster.report_violation("A1", "a request of a check got no response, not even an error");
      break;
    }
    if (!is_temporary(**result) || cluster.time().now() >= until) return std::move(**result);
  }
  return std::nullopt;
}

}  // namespace

void client_workload::wait_until_up(machine_number machine) {
  if (!cluster_.run_until_true([&] { return cluster_.is_up(machine); }, restart_limit_ns))
    report_violation("L2", "machine " + std::to_string(machine) + " stays down");
}

client_response client_workload::response_of(machine_number machine,
                                             const resalehub::request_envelope& request) {
  wait_until_up(machine);
  auto response = request_until_final<client_response>(cluster_, [&](response_callback then) {
    auto one = request;
    one.deadline = cluster_.steady_at(machine) + attempt_timeout;
    cluster_.send(machine, std::move(one), std::move(then));
  });
  if (is_temporary(response))
    report_violation("L2", "machine " + std::to_string(machine) +
                               " does not answer a request for " + to_text(request.to) + ": " +
                               describe_outcome(response));
  return response;
}

std::vector<listed_row> client_workload::rows_of(machine_number machine, const scan& request) {
  wait_until_up(machine);
  auto response = request_until_final<client_rows>(cluster_, [&](rows_callback then) {
    auto one = request;
    one.deadline = cluster_.steady_at(machine) + attempt_timeout;
    cluster_.list(machine, std::move(one), std::move(then));
  });
  if (response && *response) return std::move(**response);
  report_violation("L2", "machine " + std::to_string(machine) + " does not list " + request.index +
                             (response ? ": " + response->problem().detail : std::string()));
  return {};
}

void client_workload::advance_clocks(milliseconds by) {
  for (machine_number number = 1; number <= cluster_.machines(); ++number)
    cluster_.at(number).clock->jump(by);
}

std::unique_ptr<verify::recording_verifier> client_workload::read_market_facts() {
  auto reader =
      std::make_unique<verify::recording_verifier>(cluster_.partition_count(), cluster_.now_at(1));
  while (const auto* range = reader->next_scan()) {
    auto rows = rows_of(1, {.index = range->index,
                            .from = range->from,
                            .limit = range->limit,
                            .partition = range->partition});
    if (range->index == audit_index) std::ranges::for_each(rows, excuse_register);
    reader->add_page(rows);
  }
  return reader;
}

void client_workload::check_eventually(const std::string& invariant, virtual_ns limit,
                                       const std::function<std::string()>& find_problem) {
  const auto end = cluster_.time().now() + limit;
  auto sentence = find_problem();
  while (!sentence.empty() && !cluster_.first_violation() && cluster_.time().now() < end) {
    cluster_.run_for(second_ns);
    sentence = find_problem();
  }
  if (!sentence.empty()) report_violation(invariant, sentence);
}

std::string describe_outcome(const client_response& response) {
  if (!response) return "unknown";
  if (*response) return "accepted";
  return "refused with " + std::string(code_row_of(response->problem().code).name) + ", " +
         response->problem().detail;
}

bool refused_with(const client_response& response, code why) {
  return response && !*response && response->problem().code == why;
}

}  // namespace resalehub::simulation
