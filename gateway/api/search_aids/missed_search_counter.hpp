#pragma once
/// Counts on this node the searches that found nothing, until `store_missed_searches` hands the
/// counts to their entity (actors/market/missed_searches.hpp). Its memory is bounded. The
/// counter belongs to the first loop; any loop may call the functions at the end.

#include <optional>
#include <string_view>

#include "actors/market/missed_searches.hpp"
#include "base/ports.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

struct gateway_services;
struct loop_state;

/// A node that stops loses the counts of at most this time.
inline constexpr milliseconds missed_searches_store_interval = std::chrono::minutes{1};

class missed_search_counter {
 public:
  static constexpr std::size_t counted_max = 2000;  ///< different searches
  static constexpr milliseconds tally_duration = std::chrono::days{1};

  missed_search_counter(const clock_port& clock, entropy_port& entropy)
      : clock_(clock), entropy_(entropy) {}

  /// Counts one search. Case and spacing do not matter. It ignores a text that is too long, or that
  /// looks like a phone number or the address of a mailbox or a web page.
  void count(std::string_view words);

  /// Returns the most frequent searches of the present tally, or nothing if it has not changed
  /// since the last call. Starts a new tally if this one is old enough.
  std::optional<missed_searches::store_tally> take_changed_tally();
  /// Makes the next call return the tally again, because it could not be stored.
  void mark_changed() { is_changed_ = true; }

 private:
  const clock_port& clock_;
  entropy_port& entropy_;

  missed_searches::search_counts counts_;
  std::optional<std::uint64_t> tally_;  ///< empty until the tally is taken for the first time
  instant started_at_ = {};
  bool is_changed_ = false;
};

/// Returns at most `count_max` searches, the most frequent one first.
std::vector<std::pair<std::string, std::uint64_t>> most_frequent_searches(
    const missed_searches::search_counts& counts, std::size_t count_max);

/// Passes a search to the node's counter, and returns at once.
void count_missed_search(const gateway_services& shared, std::string words);

/// Stores this node's tally if it has changed. After a failure, the next call tries again.
task<void> store_missed_searches(loop_state& loop);

}  // namespace resalehub
