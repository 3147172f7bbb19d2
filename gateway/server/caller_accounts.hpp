#pragma once
/// The account of what each caller of a listener holds (docs/internals/admission.md). A caller may
/// take any amount of a resource while there is enough. When it is short, the caller with the most
/// gives way: it is refused, or it loses its oldest holding to a caller with less. Any thread may
/// call the accounts, but each holding is used by one thread at a time.

#include <array>
#include <atomic>
#include <boost/intrusive/list.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>

#include "base/described.hpp"
#include "base/ports.hpp"
#include "config/metric.hpp"
#include "gateway/server/http_limits.hpp"

namespace resalehub {

/// `connections` includes streams and WebSockets. `refusals` are the connections beyond those,
/// while they are sent a 503. `unknown_bodies` are the bytes of requests whose sender has proved
/// nothing yet, and `buffers` all other bytes in both directions.
BOOST_DEFINE_ENUM_CLASS(held_resource, connections, refusals, unknown_bodies, buffers)

/// Stands for a trusted proxy until a request names its client. Its holdings are never revoked.
inline constexpr std::string_view unnamed_client;

/// Logs that a caller gives way, at most once in ten seconds. One thread at a time.
class shortage_log {
 public:
  /// `caller` is a user's id, or a `client_limit_key`. Without `has_whole_addresses`, the line has
  /// only the network of an address.
  void write(std::string_view caller, std::string_view resource, steady_instant now,
             bool has_whole_addresses);

 private:
  steady_instant silent_until_ = {};
};

class holding;

class caller_accounts {
 public:
  caller_accounts(const http_limits& limits, const clock_port& clock, metric_list& metrics);

 private:
  friend class holding;
  using holding_hook = boost::intrusive::list_base_hook<>;

  struct account {
    std::string_view caller;
    std::size_t amount = 0;
    boost::intrusive::list<holding_hook> holdings;  ///< the oldest first
  };
  struct resource_accounts {
    std::size_t limit = 0;
    std::size_t held = 0;
    std::size_t revoked = 0;  ///< not part of `held`, but not released yet
    std::unordered_map<std::string, account> by_caller;
    std::set<std::pair<std::size_t, account*>> by_amount;
    shortage_log log;
  };

  resource_accounts& accounts_of(held_resource resource);
  bool make_room(held_resource resource, std::string_view caller, std::size_t amount);
  void add(holding& one, held_resource resource, std::string_view caller, std::size_t amount);
  void remove(holding& one);
  static void set_amount(resource_accounts& all, account& one, std::size_t amount);
  void publish_bytes();
  /// Returns true, once, when so many bytes were released that the system should get them back.
  bool take_fall_of_bytes();

  const clock_port& clock_;
  const bool logs_addresses_;
  std::mutex mutex_;
  std::array<resource_accounts, enum_values<held_resource>.size()> resources_;
  std::size_t peak_bytes_ = 0;
  gauge bytes_;
  labelled_counter gave_way_;
};

/// An amount of one resource, which counts for one caller until it is released or destroyed.
class holding : private caller_accounts::holding_hook {
 public:
  explicit holding(std::shared_ptr<caller_accounts> accounts) : accounts_(std::move(accounts)) {}
  holding(const holding&) = delete;
  holding& operator=(const holding&) = delete;
  ~holding() { release(); }

  /// Replaces what is held. Returns false if the caller must give way, or has been told to.
  bool hold(held_resource resource, std::string_view caller, std::size_t amount);
  void release();
  std::size_t amount() const { return amount_; }

  /// True if another caller has got the amount. The holder must then free and release it soon.
  bool is_revoked() const { return is_revoked_; }
  /// `wake` is called on any thread when the holding is revoked. It must not call the accounts.
  void on_revocation(std::function<void()> wake);

 private:
  friend class caller_accounts;

  std::shared_ptr<caller_accounts> accounts_;
  std::function<void()> wake_;
  caller_accounts::account* account_ = nullptr;  ///< null if revoked, or of `unnamed_client`
  held_resource resource_ = {};
  std::size_t amount_ = 0;
  std::atomic<bool> is_revoked_ = false;
};

}  // namespace resalehub
