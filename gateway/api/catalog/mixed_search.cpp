#include "gateway/api/catalog/mixed_search.hpp"

#include <set>
#include "actors/market/active_settings.hpp"
#include "gateway/api/catalog/listing_search.hpp"

namespace resalehub {
namespace {

/// A seller gets this part of a page. It also bounds the searches for a page, and the cursor's
/// size.
constexpr std::size_t shares_per_page = 6;

/// All hits up to `after` were shown, except those of the sellers who are `behind`.
struct mixed_position {
  std::string after = {};
  search::seller_positions behind = {};
};
RESALEHUB_DESCRIBE(mixed_position, after, behind)

result<mixed_position> read_mixed_position(std::string_view key) {
  if (key.size() <= plain_hit_key_bytes) return mixed_position{.after = std::string{key}};
  mixed_position at;
  if (unpack(key.substr(0, key.size() - row_key::id_bytes), at)) return at;
  return parameter_problem("cursor", "Send the cursor unchanged, as the server returned it.");
}

bool wants_mixed_page(const request_context& context, const search::request& wanted) {
  using enum search::sort_order;
  const auto& words = wanted.criteria.q;
  const bool has_words = words && words->value.find_first_not_of(' ') != std::string::npos;
  const bool is_by_newest = wanted.sort == last_published || wanted.sort == last_created ||
                            (wanted.sort == relevance && !has_words);
  if (!is_by_newest || wanted.criteria.seller_id) return false;
  return context.services().settings()->safeguards().mixed_pages;
}

/// Collects one page from the hits of several searches.
class page_mixer {
 public:
  page_mixer(mixed_position start, std::size_t limit) : at_(std::move(start)), limit_(limit) {}

  /// Makes the request find the hits that were not shown, without the sellers who were skipped.
  void continue_in(search::request& wanted) const {
    wanted.after = at_.after;
    wanted.after_by_seller = at_.behind;
    for (const auto& seller : skipped_) (*wanted.after_by_seller)[seller].clear();
  }

  void add(search::results& found) {
    has_more_ = found.has_more;
    for (auto& hit : found.hits) {
      if (hits_.size() == limit_) has_more_ = true;
      else add_hit(std::move(hit));
    }
    if (has_more_ || skipped_.empty()) return;
    // No other seller has listings left, so the skipped ones fill the page.
    skipped_.clear();
    share_ = limit_;
    has_more_ = true;
  }

  bool has_more() const { return has_more_; }
  bool is_complete() const { return hits_.size() == limit_ || !has_more_; }
  std::vector<search::hit> take_hits() { return std::move(hits_); }

 private:
  void add_hit(search::hit hit) {
    const auto seller = hit.seller.value_or(user_id{});
    const bool is_ahead = hit.key > at_.after;
    // Hits arrive in order, so the sellers who were not skipped have caught up.
    if (is_ahead)
      std::erase_if(at_.behind, [&](const auto& one) { return !skipped_.contains(one.first); });
    if (shown_[seller] == share_) {
      skipped_.insert(seller);
      at_.behind.try_emplace(seller, at_.after);
      return;
    }
    ++shown_[seller];
    if (is_ahead) at_.after = hit.key;
    else at_.behind[seller] = hit.key;
    if (!at_.behind.empty()) hit.key = packed(at_) + row_key::of_id(hit.id);
    hits_.push_back(std::move(hit));
  }

  mixed_position at_;
  std::size_t limit_;
  std::size_t share_ = std::max<std::size_t>(1, limit_ / shares_per_page);
  std::map<user_id, std::size_t> shown_;
  std::set<user_id> skipped_;
  std::vector<search::hit> hits_;
  bool has_more_ = false;
};

}  // namespace

task<result<search::results>> run_mixed_search(const request_context& context,
                                               search::request wanted) {
  CO_TRY(start, read_mixed_position(wanted.after));
  // A cursor from before the owner has turned the safeguard off still needs the mixer.
  if (wanted.after.size() <= plain_hit_key_bytes && !wants_mixed_page(context, wanted))
    co_return co_await run_search(context.loop, wanted, context.deadline, &context.age);
  page_mixer page{std::move(start), wanted.limit};
  page.continue_in(wanted);
  CO_TRY(first, co_await run_search(context.loop, wanted, context.deadline, &context.age));
  page.add(first);
  wanted.with_counts = false;
  wanted.auction_seed.reset();
  while (!page.is_complete()) {
    page.continue_in(wanted);
    CO_TRY(further, co_await run_search(context.loop, wanted, context.deadline, &context.age));
    page.add(further);
  }
  first.has_more = page.has_more();
  first.hits = page.take_hits();
  co_return std::move(first);
}

}  // namespace resalehub
