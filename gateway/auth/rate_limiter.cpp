#include "gateway/auth/rate_limiter.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace resalehub {
namespace {

constexpr std::size_t rate_shards_max = 32;
/// A small shard would drop buckets while the others still have room.
constexpr std::size_t rate_shard_buckets_min = 2048;

/// Returns a header value such as `"read";r=999;t=1`.
std::string format_rate_header(rate_class which, char first_name, std::int64_t first,
                               char second_name, std::int64_t second) {
  std::array<char, 80> text;  // NOLINT(*-member-init): only the written part is read
  auto* at = text.data();
  *at++ = '"';
  at = std::ranges::copy(name_of(which), at).out;
  *at++ = '"';
  for (const auto& [name, value] : {std::pair{first_name, first}, {second_name, second}}) {
    at = std::ranges::copy(std::array{';', name, '='}, at).out;
    at = std::to_chars(at, at + 20, value).ptr;
  }
  return {text.data(), at};
}

}  // namespace

std::string_view name_of(rate_class which) {
  switch (which) {
    case rate_class::none: return "none";
    case rate_class::read: return "read";
    case rate_class::write: return "write";
    case rate_class::sign_up: return "sign_up";
    case rate_class::login: return "login";
    case rate_class::chat: return "chat";
    case rate_class::listing_import: return "listing_import";
    case rate_class::ticket_opening: return "ticket_opening";
    case rate_class::upload: return "upload";
    case rate_class::live: return "live";
  }
  return "none";
}

rate_limiter::rate_limiter(const rate_rules& rules, std::size_t buckets_max)
    : rules_(rules),
      shards_(std::clamp<std::size_t>(buckets_max / rate_shard_buckets_min, 1, rate_shards_max)),
      generation_max_(std::max<std::size_t>(buckets_max / shards_.size() / 2, 1)) {}

std::int64_t& rate_limiter::find_or_add_bucket(shard& within, std::string key) const {
  auto& [mutex, young, old] = within;
  if (const auto found = young.find(key); found != young.end()) return found->second;
  auto node = old.extract(key);
  if (young.size() >= generation_max_) old = std::exchange(young, {});
  if (!node.empty()) return young.insert(std::move(node)).position->second;
  return young.emplace(std::move(key), 0).first->second;
}

std::size_t rate_limiter::size() {
  std::size_t sum = 0;
  for (auto& one : shards_) {
    const std::lock_guard lock(one.mutex);
    sum += one.young.size() + one.old.size();
  }
  return sum;
}

rate_limit_result rate_limiter::take_from_bucket(rate_class which, std::string_view client,
                                                 std::int64_t now_us) {
  const auto& rule = rules_[rate_class_index(which)];
  if (which == rate_class::none || rule.permits <= 0) return {.rule = rule};
  std::string key(client.size() + 1, static_cast<char>(which));
  client.copy(key.data() + 1, client.size());
  return take_by_rule(rule, std::move(key), now_us);
}

rate_limit_result rate_limiter::take_by_rule(const rate_rule& rule, std::string key,
                                             std::int64_t now_us) {
  auto& within = shards_[std::hash<std::string>{}(key) % shards_.size()];
  const std::lock_guard lock(within.mutex);
  auto& full_us = find_or_add_bucket(within, std::move(key));
  const std::int64_t window_us = rule.window_s * 1'000'000;
  const std::int64_t permit_us = std::max<std::int64_t>(window_us / rule.permits, 1);
  const std::int64_t full_after_us = std::max(full_us, now_us) + permit_us;
  rate_limit_result out{.rule = rule};
  out.allowed = full_after_us - now_us <= window_us;
  if (out.allowed) full_us = full_after_us;
  const std::int64_t until_full_us = full_us - now_us;
  out.remaining = std::max<std::int64_t>((window_us - until_full_us) / permit_us, 0);
  out.reset_s = (until_full_us + 999'999) / 1'000'000;
  if (!out.allowed) out.retry_after_ms = (full_after_us - now_us - window_us + 999) / 1000;
  return out;
}

std::string rate_limit_policy_header(rate_class which, const rate_rule& rule) {
  return format_rate_header(which, 'q', rule.permits, 'w', rule.window_s);
}

std::string rate_limit_header(rate_class which, const rate_limit_result& limit) {
  return format_rate_header(which, 'r', limit.remaining, 't', limit.reset_s);
}

}  // namespace resalehub
