#include "search/hit_cache.hpp"

#include "base/encoding/message_pack.hpp"

namespace resalehub::search {
namespace {

constexpr std::size_t cached_hit_bytes_max = std::size_t{16} << 20;

}  // namespace

std::optional<document> hit_cache::find_or_read(const listing_key& key,
                                                const row_reader& read_row) {
  std::unique_lock lock(mutex_);
  const auto cached = hits_.find(key);
  auto hit = cached != hits_.end() ? cached->second : nullptr;
  const auto erasures_before = erasures_;
  lock.unlock();
  if (hit) return *hit;

  const auto row = read_row();
  if (!row) return std::nullopt;
  hit = std::make_shared<const document>(
      unpack_trusted<document>(*row, "a stored search document can be read"));
  lock.lock();
  if (erasures_ == erasures_before) {
    if (bytes_ > cached_hit_bytes_max) {
      hits_.clear();
      bytes_ = 0;
    }
    bytes_ += sizeof(document) + row->size();
    hits_.emplace(key, hit);
  }
  lock.unlock();
  return *hit;
}

void hit_cache::erase(const listing_key& key) {
  const std::lock_guard lock(mutex_);
  ++erasures_;
  hits_.erase(key);
}

}  // namespace resalehub::search
