#include "cluster/placement/resizing.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace resalehub::placement {
namespace {

/// A partition is too busy from this percentage of a worker's fair share of all requests on.
constexpr std::uint64_t split_load_percent = 150;
/// Two partitions merge only below this percentage, so that they are not split again.
constexpr std::uint64_t merge_load_percent = 125;

/// The slots at which ranges begin, and `slots_max`.
using slot_boundaries = std::set<std::uint32_t>;

/// Returns the slots at which chat, a home or a label begins or ends.
slot_boundaries placement_boundaries_of(const resizing_view& view) {
  slot_boundaries found{0, view.parts.trade_slots(), slots_max};
  for (const auto& range : view.preferences)
    for (const auto slot : {range.from, range.to}) {
      if (found.contains(slot)) continue;
      const auto below = preference_of(view.preferences, slot - 1, slot);
      const auto above = preference_of(view.preferences, slot, slot + 1);
      if (below.home != above.home || below.label != above.label) found.insert(slot);
    }
  return found;
}

/// Slots with the same placement, and the number of workers that they get.
struct shared_range {
  std::uint32_t first;
  std::uint32_t size;
  std::uint32_t shares = 1;
};

std::vector<shared_range> distribute_workers(const slot_boundaries& fixed, std::uint32_t workers) {
  std::vector<shared_range> ranges;
  for (auto at = fixed.begin(); *at < slots_max; ++at)
    ranges.push_back({.first = *at, .size = *std::next(at) - *at});
  const auto share_size = [](const shared_range& one) { return one.size / one.shares; };
  for (auto given = ranges.size(); given < workers; ++given)
    ++std::ranges::max_element(ranges, {}, share_size)->shares;
  return ranges;
}

/// Returns how many equal shares a range has before further ones are made by halving. New equal
/// shares move nearly all data, so they wait until the workers have grown by a quarter: 1 to 8, 10,
/// 12, 15, 18, 22 and so on. No share then exceeds the mean by much more than a quarter.
std::uint32_t count_equal_shares(std::uint32_t shares) {
  std::uint32_t equal = 1;
  for (auto next = equal; next <= shares; next += std::max(next / 4, 1u)) equal = next;
  return equal;
}

/// Returns the first slot of each share, and the end of the range.
slot_boundaries divide_into_shares(const shared_range& range) {
  const auto equal = count_equal_shares(range.shares);
  slot_boundaries found;
  for (std::uint32_t share = 0; share <= equal; ++share)
    found.insert(range.first + (share * range.size + equal - 1) / equal);
  while (found.size() <= range.shares) {
    const std::vector before(found.begin(), found.end());
    for (std::size_t i = 1; i < before.size() && found.size() <= range.shares; ++i)
      found.insert((before[i - 1] + before[i]) / 2);
  }
  return found;
}

class resizing_planner {
 public:
  explicit resizing_planner(const resizing_view& view)
      : view_(view), workers_(count_workers(view.nodes)), fixed_(placement_boundaries_of(view)) {
    for (partition_number p = 0; p < view.map.ranges.size(); ++p)
      if (!view.map.ranges[p].empty()) by_first_slot_[view.map.ranges[p].first] = p;
    wanted_ = fixed_;
    for (const auto& range : distribute_workers(fixed_, workers_))
      for (const auto slot : divide_into_shares(range))
        if (!fixed_.contains(slot))
          wanted_.insert(nearby_boundary(slot, range.size / count_equal_shares(range.shares) / 10));
  }

  resizing_plan plan() {
    auto step = split_at_missing(fixed_, move_reason::placement);
    const bool has_surplus = by_first_slot_.size() >= wanted_.size();
    if (!has_surplus || !keeps_surplus()) {
      if (!step && has_surplus) step = find_merge();
      if (!step) step = split_at_missing(wanted_, move_reason::workers);
    }
    if (!step) step = split_in_half(move_reason::size, &resizing_planner::is_too_large);
    if (!step) step = split_in_half(move_reason::load, &resizing_planner::is_too_busy);
    if (step && !view_.rates.empty()) return {.phase = resizing_phase::moving, .step = step};
    return {.phase = step || lacks_size_ ? resizing_phase::measuring : resizing_phase::settled};
  }

 private:
  /// Returns the nearest first slot of a partition, or `slot` itself if none is within `distance`.
  /// A move of a few slots would cost a scan of the whole partition, and gain little.
  std::uint32_t nearby_boundary(std::uint32_t slot, std::uint32_t distance) const {
    auto nearest = slot;
    for (auto at = by_first_slot_.lower_bound(slot - distance);
         at != by_first_slot_.end() && at->first <= slot + distance; ++at) {
      nearest = at->first;
      distance = std::max(nearest, slot) - std::min(nearest, slot);
    }
    return nearest;
  }

  /// Returns true after a split for load or size, and in a new or restored cluster, whose other
  /// nodes may still join.
  bool keeps_surplus() const {
    const auto& last = view_.record.last_move;
    if (!last) return !view_.record.automatic && view_.controller_age < view_.options.hold;
    return (last->reason == move_reason::load || last->reason == move_reason::size) &&
           view_.now < last->at + view_.options.hold;
  }

  bool has_partition_to_spare() const {
    return by_first_slot_.size() < view_.map.ranges.size() ||
           view_.map.added.size() < added_partitions_max;
  }

  /// Returns the requests per second of the partitions that begin in [first, end).
  std::uint64_t rate_of(const partition_figures& rates, std::uint32_t first,
                        std::uint32_t end) const {
    std::uint64_t sum = 0;
    for (auto at = by_first_slot_.lower_bound(first); at != by_first_slot_.end() && at->first < end;
         ++at)
      if (const auto rate = rates.find(at->second); rate != rates.end()) sum += rate->second;
    return sum;
  }

  bool exceeds_share(const partition_figures& rates, std::uint64_t rate,
                     std::uint64_t percent) const {
    return rate * workers_ * 100 >= rate_of(rates, 0, slots_max) * percent;
  }

  // -- splits -------------------------------------------------------------------------------------

  std::optional<resizing_step> split_at_missing(const slot_boundaries& all, move_reason why) const {
    for (const auto slot : all)
      if (slot < slots_max && !by_first_slot_.contains(slot) && has_partition_to_spare())
        return resizing_step{.reason = why,
                             .partition = std::prev(by_first_slot_.lower_bound(slot))->second,
                             .split_at = static_cast<slot_number>(slot)};
    return std::nullopt;
  }

  std::optional<resizing_step> split_in_half(move_reason why,
                                             bool (resizing_planner::*needs_split)(partition_number)
                                                 const) const {
    for (const auto& [first, partition] : by_first_slot_) {
      const auto size = view_.map.ranges[partition].size();
      if (size >= split_slots_min && has_partition_to_spare() && (this->*needs_split)(partition))
        return resizing_step{.reason = why,
                             .partition = partition,
                             .split_at = static_cast<slot_number>(first + size / 2)};
    }
    return std::nullopt;
  }

  bool is_too_large(partition_number partition) const {
    const auto bytes = view_.bytes.find(partition);
    return bytes != view_.bytes.end() && bytes->second >= view_.options.split_bytes;
  }

  /// If one partition has more than its share, another worker has room. But if an earlier split has
  /// left nine tenths of a share's load on one side, the load is probably that of a single entity.
  bool is_too_busy(partition_number partition) const {
    if (view_.rates.size() < load_windows || by_first_slot_.size() >= 2 * (wanted_.size() - 1))
      return false;
    const auto slots = view_.map.ranges[partition];
    const auto share_first = *std::prev(wanted_.upper_bound(slots.first));
    const auto share_end = *wanted_.lower_bound(slots.end);
    const bool was_split = slots.size() < share_end - share_first;
    return std::ranges::all_of(view_.rates, [&](const partition_figures& rates) {
      const auto rate = rate_of(rates, slots.first, slots.end);
      return rate >= view_.options.split_requests_per_s &&
             exceeds_share(rates, rate, split_load_percent) &&
             (!was_split || rate * 10 < rate_of(rates, share_first, share_end) * 9);
    });
  }

  // -- merges -------------------------------------------------------------------------------------

  /// Merges from the lowest slot upwards, so that each row is copied once.
  std::optional<resizing_step> find_merge() {
    for (auto upper = std::next(by_first_slot_.begin()); upper != by_first_slot_.end(); ++upper) {
      const auto lower = std::prev(upper);
      const std::uint32_t end = view_.map.ranges[upper->second].end;
      if (*wanted_.upper_bound(lower->first) < end || is_busy(lower->first, end)) continue;
      const auto& bytes = view_.bytes;
      if (!bytes.contains(lower->second) || !bytes.contains(upper->second)) lacks_size_ = true;
      else if (bytes.at(lower->second) + bytes.at(upper->second) < view_.options.split_bytes / 2)
        return resizing_step{.reason = move_reason::surplus, .partition = upper->second};
    }
    return std::nullopt;
  }

  bool is_busy(std::uint32_t first, std::uint32_t end) const {
    return std::ranges::any_of(view_.rates, [&](const partition_figures& rates) {
      const auto rate = rate_of(rates, first, end);
      return 2 * rate >= view_.options.split_requests_per_s &&
             exceeds_share(rates, rate, merge_load_percent);
    });
  }

  const resizing_view& view_;
  const std::uint32_t workers_;
  const slot_boundaries fixed_;
  slot_boundaries wanted_;  ///< of the workers' shares; includes `fixed_`
  std::map<std::uint32_t, partition_number> by_first_slot_;  ///< the partitions that have slots
  bool lacks_size_ = false;  ///< a merge depends on a size that is not measured yet
};

}  // namespace

void load_meter::restart(steady_instant now) {
  window_start_ = now;
  requests_.clear();
  rates_.clear();
}

void load_meter::advance(steady_instant now, milliseconds window) {
  const auto length = now - window_start_;
  if (length < window) return;
  for (auto& [partition, requests] : requests_)
    requests = requests * 1000 / static_cast<std::uint64_t>(length.count());
  if (rates_.size() == load_windows) rates_.pop_front();
  rates_.push_back(std::exchange(requests_, {}));
  window_start_ = now;
}

std::uint32_t initial_partitions_for(std::uint32_t workers) {
  return count_equal_shares(std::min(workers, counted_workers_max));
}

std::uint32_t count_workers(const std::vector<data_node>& nodes) {
  std::uint32_t sum = 0;
  for (const auto& node : nodes) sum += std::min(node.workers, counted_workers_max);
  return std::min(sum, counted_workers_max);
}

std::optional<resizing_phase> find_obstacle(const resizing_view& view) {
  const auto& nodes = view.nodes;
  const auto is_newer = [&](const data_node& one) { return one.program_format > view.format; };
  if (view.map.move) return resizing_phase::moving;
  if (std::ranges::any_of(nodes, is_newer)) return resizing_phase::upgrading;
  if (std::ranges::any_of(nodes, &data_node::is_draining)) return resizing_phase::draining;
  if (!std::ranges::all_of(nodes, &data_node::is_usable)) return resizing_phase::node_unavailable;
  return std::nullopt;
}

resizing_plan plan_resizing(const resizing_view& view) {
  if (const auto obstacle = find_obstacle(view)) return {.phase = *obstacle};
  const auto& last = view.record.last_move;
  if (last && last->reason == move_reason::manual && view.now < last->at + view.options.hold)
    return {.phase = resizing_phase::held};
  if (view.is_placing) return {.phase = resizing_phase::placing};
  return resizing_planner{view}.plan();
}

}  // namespace resalehub::placement
