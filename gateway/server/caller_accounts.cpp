#include "gateway/server/caller_accounts.hpp"

#include <algorithm>

#include "base/log.hpp"
#include "gateway/server/client_address.hpp"

/// tcmalloc keeps freed memory until this is called. It is null in a build with a sanitizer.
// NOLINTNEXTLINE(readability-identifier-naming): the library's name
extern "C" [[gnu::weak]] void MallocExtension_ReleaseFreeMemory();

namespace resalehub {
namespace {

constexpr milliseconds shortage_log_interval{10'000};
constexpr std::size_t refusals_max = 128;
constexpr std::size_t returned_bytes_min = 16 << 20;

}  // namespace

void shortage_log::write(std::string_view caller, std::string_view resource, steady_instant now,
                         bool has_whole_addresses) {
  if (now < silent_until_) return;
  silent_until_ = now + shortage_log_interval;
  const auto name = has_whole_addresses ? std::string{caller} : network_of_client(caller);
  log_event(log_level::warning, "caller_gives_way", {{"caller", name}, {"resource", resource}});
}

// -- the accounts ---

caller_accounts::caller_accounts(const http_limits& limits, const clock_port& clock,
                                 metric_list& metrics)
    : clock_(clock),
      logs_addresses_(limits.logs_addresses),
      bytes_(metrics, "resalehub_client_buffer_bytes",
             "Memory of the requests and responses that wait for their clients."),
      gave_way_(metrics, "resalehub_callers_gave_way_total",
                "Times that the largest user of a short resource was refused or disconnected.",
                {"resource"}) {
  const auto unknown_bytes = limits.buffer_bytes / 8;
  accounts_of(held_resource::connections).limit = limits.connections;
  accounts_of(held_resource::refusals).limit = refusals_max;
  accounts_of(held_resource::unknown_bodies).limit = unknown_bytes;
  accounts_of(held_resource::buffers).limit = limits.buffer_bytes - unknown_bytes;
}

caller_accounts::resource_accounts& caller_accounts::accounts_of(held_resource resource) {
  return resources_.at(static_cast<std::size_t>(resource));
}

/// A holder may need a moment to free what was revoked, so that amount has a limit, too. A single
/// holding may exceed the limit of the resource, or it could never be served.
bool caller_accounts::make_room(held_resource resource, std::string_view caller,
                                std::size_t amount) {
  auto& all = accounts_of(resource);
  while (all.held > 0 && all.held + amount > all.limit) {
    if (all.by_amount.empty() || all.revoked > all.limit / 8) return false;
    const auto own = all.by_caller.find(std::string{caller});
    const auto wanted = amount + (own == all.by_caller.end() ? 0 : own->second.amount);
    auto& largest = *all.by_amount.rbegin()->second;
    const bool is_refused = largest.amount <= wanted;
    ++gave_way_.at({std::string{name_of(resource)}});
    all.log.write(is_refused ? caller : largest.caller, name_of(resource), clock_.steady_now(),
                  logs_addresses_);
    if (is_refused) return false;
    auto& oldest = static_cast<holding&>(largest.holdings.front());
    remove(oldest);
    all.revoked += oldest.amount_;
    oldest.is_revoked_ = true;
    if (oldest.wake_) oldest.wake_();
  }
  return true;
}

void caller_accounts::add(holding& one, held_resource resource, std::string_view caller,
                          std::size_t amount) {
  auto& all = accounts_of(resource);
  one.resource_ = resource;
  one.amount_ = amount;
  all.held += amount;
  if (caller == unnamed_client) return;
  auto& [name, own] = *all.by_caller.try_emplace(std::string{caller}).first;
  own.caller = name;
  own.holdings.push_back(one);
  one.account_ = &own;
  set_amount(all, own, own.amount + amount);
}

void caller_accounts::remove(holding& one) {
  auto& all = accounts_of(one.resource_);
  (one.is_revoked_ ? all.revoked : all.held) -= one.amount_;
  auto* own = std::exchange(one.account_, nullptr);
  if (own == nullptr) return;
  own->holdings.erase(own->holdings.iterator_to(one));
  set_amount(all, *own, own->amount - one.amount_);
}

void caller_accounts::set_amount(resource_accounts& all, account& one, std::size_t amount) {
  all.by_amount.erase({std::exchange(one.amount, amount), &one});
  if (amount > 0) all.by_amount.emplace(amount, &one);
  else all.by_caller.erase(std::string{one.caller});
}

void caller_accounts::publish_bytes() {
  std::size_t bytes = 0;
  for (const auto resource : {held_resource::unknown_bodies, held_resource::buffers})
    bytes += accounts_of(resource).held + accounts_of(resource).revoked;
  bytes_ = bytes;
  peak_bytes_ = std::max(peak_bytes_, bytes);
}

bool caller_accounts::take_fall_of_bytes() {
  if (peak_bytes_ - bytes_ < std::max(returned_bytes_min, peak_bytes_ / 2)) return false;
  peak_bytes_ = bytes_;
  return true;
}

// -- one holding ---

bool holding::hold(held_resource resource, std::string_view caller, std::size_t amount) {
  const std::scoped_lock lock{accounts_->mutex_};
  if (is_revoked_) return false;
  const auto before = amount_;
  accounts_->remove(*this);
  // A refused amount is in use, too, until the holder has freed it.
  is_revoked_ = !accounts_->make_room(resource, caller, amount);
  if (is_revoked_) accounts_->accounts_of(resource_).revoked += before;
  else accounts_->add(*this, resource, caller, amount);
  accounts_->publish_bytes();
  return !is_revoked_;
}

void holding::release() {
  if (amount_ == 0 && !is_revoked_) return;
  std::unique_lock lock{accounts_->mutex_};
  accounts_->remove(*this);
  amount_ = 0;
  is_revoked_ = false;
  accounts_->publish_bytes();
  const bool has_fallen = accounts_->take_fall_of_bytes();
  lock.unlock();
  if (has_fallen && MallocExtension_ReleaseFreeMemory != nullptr)
    MallocExtension_ReleaseFreeMemory();
}

void holding::on_revocation(std::function<void()> wake) {
  const std::scoped_lock lock{accounts_->mutex_};
  wake_ = std::move(wake);
}

}  // namespace resalehub
