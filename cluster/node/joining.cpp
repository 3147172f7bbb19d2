#include "cluster/node/joining.hpp"

#include <algorithm>
#include <future>
#include <utility>

#include "base/backoff.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub {

RESALEHUB_DESCRIBE(join_response, refused, replaces, cluster, secret, node, partitions, chat_slots,
                   known, market)

namespace {

constexpr milliseconds reply_poll_interval{20};
constexpr milliseconds retry_first{100};
constexpr milliseconds retry_max{3000};

/// After this many checks without a connection, a node asks whether it still belongs to the
/// cluster. It then skips some checks before it asks again.
constexpr int checks_without_link_max = 3;
constexpr int checks_skipped_between_requests = 5;

template <class T>
std::optional<T> unpack_as(std::string_view bytes) {
  T value;
  if (!unpack(bytes, value)) return std::nullopt;
  return value;
}

/// Returns the node's response, or why the request was refused. A response that only asks to repeat
/// the request with `replaces` is not a refusal.
result<join_response> join_response_or_refusal(result<std::string> reply) {
  if (!reply) return std::move(reply).problem();
  auto response = decode_join_response(*reply);
  if (!response) return problem{code::internal, "The cluster's response could not be read."};
  if (response->refused && response->replaces == 0) return *std::move(response->refused);
  return *std::move(response);
}

/// Returns true if repeating the request cannot help.
bool is_permanent_refusal(const problem& why) {
  return !why.retryable() && why.code != code::internal;
}

problem stopped_before_joining_problem() {
  return {code::shard_unavailable, "The node was stopped before it could join the cluster."};
}

result<join_response> request_join(tls_links& links, const std::vector<std::string>& addresses,
                                   const controller::join& request,
                                   const std::function<bool(milliseconds)>& pause) {
  auto promise = std::make_shared<std::promise<result<std::string>>>();
  auto reply = promise->get_future();
  links.request_join(addresses, encoded(request), [promise](result<std::string> received) {
    promise->set_value(std::move(received));
  });
  while (reply.wait_for(std::chrono::seconds{0}) != std::future_status::ready)
    if (!pause(reply_poll_interval)) return stopped_before_joining_problem();
  return join_response_or_refusal(reply.get());
}

}  // namespace

std::string other_market_text(const std::string& found, const std::string& expected) {
  return "This is the market " + found + ", but market.id is " + expected + ".";
}

std::string encoded(const controller::join& request) { return packed(request); }
std::optional<controller::join> decode_join_request(std::string_view bytes) {
  return unpack_as<controller::join>(bytes);
}
std::string encoded(const join_response& response) { return packed(response); }
std::optional<join_response> decode_join_response(std::string_view bytes) {
  return unpack_as<join_response>(bytes);
}

/// The node that receives the join request handles it in node_actors::on_join_request.
result<join_response> join_cluster(tls_links& links, const std::vector<std::string>& addresses,
                                   controller::join request,
                                   const std::function<bool(milliseconds)>& pause,
                                   const std::function<void(const std::string&)>& notify_operator) {
  std::string last_reason;
  constexpr backoff waits{retry_first, retry_max};
  for (auto wait = waits.first;; wait = waits.next(wait)) {
    auto response = request_join(links, addresses, request, pause);
    if (response && response->replaces != 0) {
      request.replaces = response->replaces;
      continue;
    }
    if (response || is_permanent_refusal(response.problem())) return response;
    if (last_reason != response.problem().detail) {
      last_reason = response.problem().detail;
      notify_operator("waiting to join the cluster: " + last_reason);
    }
    if (!pause(wait)) return stopped_before_joining_problem();
  }
}

void membership_checker::check(std::vector<std::string> addresses) {
  const bool linked = links_.metrics().connected > 0;
  checks_without_link_ = linked ? 0 : checks_without_link_ + 1;
  if (addresses.empty() || state_->pending) return;
  if (state_->confirmed && checks_without_link_ < checks_without_link_max) return;
  if (checks_to_skip_ > 0) {
    --checks_to_skip_;
    return;
  }
  const bool repeated = state_->confirmed || checks_without_link_ > checks_without_link_max;
  checks_to_skip_ = repeated ? checks_skipped_between_requests : 0;
  state_->pending = true;
  links_.request_join(std::move(addresses), request_,
                      [state = state_, on_removed = on_removed_](result<std::string> reply) {
                        const auto response = join_response_or_refusal(std::move(reply));
                        if (response) state->confirmed = response->replaces == 0;
                        else if (is_permanent_refusal(response.problem()))
                          on_removed(response.problem().detail);
                        state->pending = false;
                      });
}

}  // namespace resalehub
