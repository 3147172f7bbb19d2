#include "gateway/routing/entity_client.hpp"

#include <boost/asio/post.hpp>
#include <utility>

namespace resalehub {
namespace {

using awaitable_token = boost::asio::use_awaitable_t<loop_executor>;

}  // namespace

std::shared_ptr<entity_client> entity_client::create(loop_executor loop, entity_router& entities,
                                                     request_tracer* tracer) {
  return std::shared_ptr<entity_client>(new entity_client(loop, entities, tracer));
}

/// Sends the requests (node_actors::send). When all responses have arrived, `complete_requests`
/// resumes the coroutine.
void entity_client::start_requests(std::vector<request_envelope>& requests,
                                   std::vector<result<answer>>& responses, resume_callback next) {
  const auto group = std::make_shared<waiting_coroutine>(std::move(next));
  group->responses = &responses;
  group->missing = requests.size();
  for (std::size_t i = 0; i < requests.size(); ++i) {
    requests[i].ticket = ++last_ticket_;
    requests[i].sink = shared_from_this();
    if (tracer_ != nullptr) tracer_->trace_call(requests[i]);
    pending_requests_.emplace(last_ticket_, pending_request{group, i});
  }
  for (auto& request : requests) entities_.send(std::move(request));
}

task<result<answer>> entity_client::send(request_envelope request) {
  std::vector<request_envelope> requests;
  requests.push_back(std::move(request));
  std::vector<result<answer>> responses(1, answer{});
  awaitable_token token;
  co_await boost::asio::async_initiate<awaitable_token, void()>(
      [&](resume_callback next) { start_requests(requests, responses, std::move(next)); }, token);
  co_return std::move(responses.front());
}

task<std::vector<result<answer>>> entity_client::send_all(std::vector<request_envelope> requests) {
  std::vector<result<answer>> responses(requests.size(), answer{});
  if (requests.empty()) co_return responses;
  awaitable_token token;
  co_await boost::asio::async_initiate<awaitable_token, void()>(
      [&](resume_callback next) { start_requests(requests, responses, std::move(next)); }, token);
  co_return responses;
}

task<result<std::vector<listed_row>>> entity_client::scan_index(scan request, data_age* age) {
  std::vector<scan> requests;
  requests.push_back(std::move(request));
  auto rows = co_await scan_all(std::move(requests), age);
  co_return std::move(rows.front());
}

task<std::vector<result<std::vector<listed_row>>>> entity_client::scan_all(
    std::vector<scan> requests, data_age* age) {
  std::vector<result<std::vector<listed_row>>> rows(requests.size(), std::vector<listed_row>{});
  if (requests.empty()) co_return rows;
  awaitable_token token;
  co_await boost::asio::async_initiate<awaitable_token, void()>(
      [&](resume_callback next) {
        const auto group = std::make_shared<waiting_coroutine>(std::move(next));
        group->missing = requests.size();
        for (std::size_t i = 0; i < requests.size(); ++i) {
          requests[i].ticket = ++last_ticket_;
          requests[i].sink = shared_from_this();
          pending_scans_.emplace(last_ticket_, pending_scan{group, &rows[i], age});
          entities_.list(std::move(requests[i]));
        }
      },
      token);
  co_return rows;
}

void entity_client::deliver(std::vector<response_envelope> batch) {
  boost::asio::post(loop_, [self = shared_from_this(), batch = std::move(batch)]() mutable {
    self->complete_requests(batch);
  });
}

void entity_client::deliver_scan(scan_response response) {
  boost::asio::post(loop_, [self = shared_from_this(), response = std::move(response)]() mutable {
    self->complete_scan(response);
  });
}

void entity_client::complete_requests(std::vector<response_envelope>& batch) {
  for (auto& one : batch) {
    auto node = pending_requests_.extract(one.ticket);
    if (node.empty()) continue;
    auto& [group, index] = node.mapped();
    (*group->responses)[index] = std::move(one.outcome);
    // Resume the coroutine directly: posting a task for each one would cost more.
    if (--group->missing == 0) std::exchange(group, nullptr)->resume();
  }
}

void entity_client::complete_scan(scan_response& response) {
  auto node = pending_scans_.extract(response.ticket);
  if (node.empty()) return;
  if (auto* age = node.mapped().age) *age = std::max(*age, response.age);
  *node.mapped().rows = std::move(response.outcome);
  if (auto& group = *node.mapped().group; --group.missing == 0) group.resume();
}

}  // namespace resalehub
