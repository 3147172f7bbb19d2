#include "gateway/routing/live_channels.hpp"

#include <algorithm>

#include "gateway/server/await_callback.hpp"

namespace resalehub {

void live_channels::add_connection(subscriber connection) {
  connections_.insert(std::move(connection));
  count_.store(connections_.size(), std::memory_order_relaxed);
}

void live_channels::remove_connection(const subscriber& connection) {
  connections_.erase(connection);
  count_.store(connections_.size(), std::memory_order_relaxed);
}

task<void> live_channels::subscribe(const std::string& channel, subscriber connection) {
  auto& subscribers = by_channel_[channel];
  if (std::ranges::find(subscribers, connection) != subscribers.end()) co_return;
  subscribers.push_back(std::move(connection));
  const callback_starter listen = [&](auto resume) { network_.listen(channel, std::move(resume)); };
  co_await await_callback(listen);
}

void live_channels::unsubscribe(const std::string& channel, const subscriber& connection) {
  const auto found = by_channel_.find(channel);
  if (found == by_channel_.end()) return;
  if (std::erase(found->second, connection) > 0) network_.stop_listening(channel);
  if (found->second.empty()) by_channel_.erase(found);
}

void live_channels::publish(const encoded_pushes& batch) {
  for (const auto& push : batch) {
    const auto found = by_channel_.find(push.channel);
    if (found == by_channel_.end()) continue;
    // Copy the list, because a subscriber that is too slow unsubscribes inside deliver().
    const auto subscribers = found->second;
    for (const auto& one : subscribers) one->deliver(push);
  }
}

std::vector<live_channels::subscriber> live_channels::connections_of(const user_id& user) const {
  std::vector<subscriber> found;
  for (const auto& connection : connections_)
    if (connection->claims().user == user) found.push_back(connection);
  return found;
}

void live_channels::end_session(const user_id& user, std::uint64_t session) {
  for (const auto& connection : connections_of(user))
    if (connection->claims().session == session)
      connection->close_unauthenticated("session_revoked");
}

}  // namespace resalehub
