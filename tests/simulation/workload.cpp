#include "tests/simulation/workload.hpp"

#include <utility>

namespace resalehub::simulation {
namespace {

template <class Request, class Response>
struct retried_request {
  client_context client;
  Request request;
  std::function<void(Response)> on_response;
  retry_policy how;
  virtual_ns until = 0;
  milliseconds skipped_before{};  ///< `simulated_cluster::skipped_time` at the first attempt
};

template <class Response>
bool is_final(const Response& response) {
  if (!response) return false;
  if (*response) return true;
  const auto& why = response->problem();
  return !why.retryable() && why.code != code::internal;
}

void send(simulated_cluster& to, machine_number machine, resalehub::request_envelope request,
          std::function<void(client_response)> on_response) {
  to.send(machine, std::move(request), std::move(on_response));
}
void send(simulated_cluster& to, machine_number machine, scan request,
          std::function<void(client_rows)> on_rows) {
  to.list(machine, std::move(request), std::move(on_rows));
}

template <class Request, class Response>
void attempt(std::shared_ptr<retried_request<Request, Response>> one) {
  auto& [cluster, random] = one->client;
  // A client's key lasts for a day, so a later retry would be a new request.
  if (cluster.skipped_time() != one->skipped_before &&
      one->how.timeout_ms < setup_retries.timeout_ms)
    return one->on_response(std::nullopt);
  const auto any = static_cast<machine_number>(1 + random.below(cluster.machines()));
  const auto machine = one->how.machine != 0 ? one->how.machine : any;
  auto request = one->request;
  request.deadline = cluster.steady_at(machine) + milliseconds{one->how.attempt_timeout_ms};
  const auto on_response = [one](Response response) {
    auto& time = one->client.cluster.time();
    if (is_final(response)) return one->on_response(std::move(response));
    if (time.now() >= one->until) return one->on_response(std::nullopt);
    time.after(one->how.pause_ms * millisecond_ns, [one] { attempt(one); });
  };
  send(cluster, machine, std::move(request), on_response);
}

template <class Request, class Response>
void start_attempts(client_context client, Request request,
                    std::function<void(Response)> on_response, retry_policy how) {
  if (how.timeout_ms >= setup_retries.timeout_ms) {
    ++client.cluster.open_setup_requests;
    on_response = [&cluster = client.cluster, next = std::move(on_response)](Response response) {
      --cluster.open_setup_requests;
      next(std::move(response));
    };
  }
  const auto until = client.cluster.time().now() + how.timeout_ms * millisecond_ns;
  attempt(std::make_shared<retried_request<Request, Response>>(
      retried_request<Request, Response>{client, std::move(request), std::move(on_response), how,
                                         until, client.cluster.skipped_time()}));
}

}  // namespace

void send_with_retries(client_context client, resalehub::request_envelope request,
                       std::function<void(client_response)> on_response, retry_policy how) {
  start_attempts(client, std::move(request), std::move(on_response), how);
}

void list_with_retries(client_context client, scan request,
                       std::function<void(client_rows)> on_rows, retry_policy how) {
  start_attempts(client, std::move(request), std::move(on_rows), how);
}

}  // namespace resalehub::simulation
