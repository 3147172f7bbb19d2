#include "gateway/server/connection_limiter.hpp"

#include <boost/asio/dispatch.hpp>

namespace resalehub {

connection_slot::~connection_slot() {
  if (limiter_) limiter_->release(std::move(address_));
}

std::optional<connection_slot> connection_limiter::try_acquire(const std::string& address,
                                                               bool is_proxy) {
  if (total_ >= connections_max_) return std::nullopt;
  auto& count = by_address_[address];
  if (count >= per_address_max_ && !is_proxy) return std::nullopt;
  ++count;
  ++total_;
  return std::optional<connection_slot>(std::in_place, shared_from_this(), address);
}

void connection_limiter::release(std::string address) {
  boost::asio::dispatch(accepting_loop_,
                        [limiter = shared_from_this(), address = std::move(address)] {
                          limiter->decrement_counts(address);
                        });
}

void connection_limiter::decrement_counts(const std::string& address) {
  auto found = by_address_.find(address);
  if (--found->second == 0) by_address_.erase(found);
  --total_;
}

}  // namespace resalehub
