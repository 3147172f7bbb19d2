#include "cluster/node/health/probation.hpp"

#include <algorithm>

namespace resalehub {
namespace {

/// The links of a node that was away come back one by one.
constexpr milliseconds suspicion{5000};

/// A closed connection is usually back sooner. Slowness waits for three announcements of the peers,
/// which may have become slow, too.
milliseconds time_to_confirm(ailment cause) {
  if (cause == ailment::hanging_disk) return milliseconds{0};
  return milliseconds{cause == ailment::missing_link ? 200 : 1500};
}

}  // namespace

symptom probation::update(const symptom& found, steady_instant now) {
  const bool has_symptom = found.cause != ailment::none;
  const bool is_running = ends_at_ && now < *ends_at_;
  is_own_fault_ = has_symptom && found.is_own_fault;
  if (!has_symptom) seen_since_.reset();
  else if (!seen_since_) seen_since_ = now;

  if (has_symptom && (is_running || now - *seen_since_ >= time_to_confirm(found.cause))) {
    if (!is_running)
      length_ =
          ends_at_ && now < *ends_at_ + memory ? std::min(2 * length_, length_max) : first_length;
    ends_at_ = now + length_;
    if (found.is_own_fault) suspect_until_ = now + suspicion;
    last_ = found;
    return found;
  }
  if (!is_running) return {};
  const auto left = std::chrono::ceil<std::chrono::seconds>(*ends_at_ - now);
  return {.cause = ailment::recovering,
          .sentence = "recovers for another " + std::to_string(left.count()) +
                      " s (before: " + last_.sentence + ")"};
}

void probation::forgive_links() {
  if (!concerns_links(last_.cause)) return;
  ends_at_.reset();
  suspect_until_ = {};
}

}  // namespace resalehub
