#include "gateway/auth/rate_limiter.hpp"

#include <algorithm>
#include <utility>

namespace resalehub {

std::string_view name_of(rate_class which) {
  switch (which) {
    case rate_class::none: return "none";
    case rate_class::read: return "read";
    case rate_class::write: return "write";
    case rate_class::sign_up: return "sign_up";
    case rate_class::login: return "login";
    case rate_class::chat: return "chat";
    case rate_class::listing_import: return "listing_import";
    case rate_class::room_opening: return "room_opening";
    case rate_class::upload: return "upload";
    case rate_class::live: return "live";
  }
  return "none";
}

rate_limiter::rate_limiter(const rate_rules& rules, std::size_t buckets_max)
    : rules_(rules), generation_max_(std::max<std::size_t>(buckets_max / 2, 1)) {}

std::int64_t& rate_limiter::find_or_add_bucket(std::string key) {
  if (const auto found = young_.find(key); found != young_.end()) return found->second;
  auto node = old_.extract(key);
  if (young_.size() >= generation_max_) old_ = std::exchange(young_, {});
  if (!node.empty()) return young_.insert(std::move(node)).position->second;
  return young_.emplace(std::move(key), 0).first->second;
}

rate_limit_result rate_limiter::take_from_bucket(rate_class which, std::string_view client,
                                                 std::int64_t now_us) {
  const auto& rule = rules_[rate_class_index(which)];
  if (which == rate_class::none || rule.permits <= 0) return {.rule = rule};
  std::string key(1, static_cast<char>(which));
  key += client;
  return take_by_rule(rule, std::move(key), now_us);
}

rate_limit_result rate_limiter::take_by_rule(const rate_rule& rule, std::string key,
                                             std::int64_t now_us) {
  auto& full_us = find_or_add_bucket(std::move(key));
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
  std::string out = "\"";
  out += name_of(which);
  out += "\";q=" + std::to_string(rule.permits) + ";w=" + std::to_string(rule.window_s);
  return out;
}

std::string rate_limit_header(rate_class which, const rate_limit_result& limit) {
  std::string out = "\"";
  out += name_of(which);
  out += "\";r=" + std::to_string(limit.remaining) + ";t=" + std::to_string(limit.reset_s);
  return out;
}

}  // namespace resalehub
