#include "gateway/routing/entity_lists.hpp"

#include <algorithm>
#include <deque>
#include <iterator>

#include "actors/entity/row_key.hpp"
#include "actors/market/moderation.hpp"
#include "gateway/routing/nearest_reads.hpp"

namespace resalehub {
namespace {

/// An upper bound for all keys, because every key is shorter than 64 bytes.
const std::string key_upper_bound(64, '\xff');

/// Sends the query to all entities at once, and appends to `items` the replies of those that still
/// exist and match the filter.
task<result<done>> fetch_matching_entities(const request_context& context, const list_query& list,
                                           std::vector<request_envelope> queries,
                                           document_of_answer read,
                                           std::vector<document_ptr>& items) {
  auto* age = list.accepts_stale ? &context.age : nullptr;
  auto responses = co_await query_nearest(context.loop, std::move(queries), age);
  for (auto& response : responses) {
    if (!response && response.problem().code == code::not_found) continue;
    if (!response) co_return std::move(response).problem();
    CO_TRY(item, read(*response));
    if (!list.matches_entity || list.matches_entity(*item)) items.push_back(std::move(item));
  }
  co_return done{};
}

}  // namespace

scan make_scan_after_key(const request_context& context, const list_query& list,
                         const std::optional<std::string>& last_key, std::size_t rows) {
  scan out;
  out.index = list.index;
  out.from = list.from;
  out.to = list.to.empty() ? key_upper_bound : list.to;
  out.descending = list.descending;
  out.slot = list.slot;
  // The slots of chat hold rooms and their moderation cases.
  out.skips_chat = list.kind != kind_prefix{} && list.kind != room_id::kind &&
                   list.kind != moderation::case_id::kind;
  out.limit = static_cast<std::uint32_t>(rows);
  out.deadline = context.deadline;
  if (last_key && list.descending) out.to = *last_key;
  if (last_key && !list.descending) out.from = *last_key + '\0';
  return out;
}

namespace {

/// Reads the rows of an index that may belong to a list, in bounded scans.
class index_row_reader {
 public:
  index_row_reader(const request_context& context, const list_query& list,
                   std::optional<std::string> last_key)
      : context_(context), list_(list), last_key_(std::move(last_key)) {}

  /// Returns the next `count` rows that match the list's filter. Returns fewer at the end of the
  /// index, and when the limit of rows or half of the request's time is used up.
  task<result<std::vector<listed_row>>> next(std::size_t count) {
    std::vector<listed_row> out;
    while (out.size() < count) {
      if (buffer_.empty() && (is_at_end_ || is_scan_budget_used_up())) break;
      if (buffer_.empty()) {
        CO_TRY_VOID(co_await scan(count));
        continue;
      }
      auto row = std::move(buffer_.front());
      buffer_.pop_front();
      last_key_ = row.key;
      if (!list_.matches_row || list_.matches_row(row.value)) out.push_back(std::move(row));
    }
    co_return out;
  }

  /// Returns whether the index has rows after the last one that was returned or skipped.
  bool has_more() const { return !buffer_.empty() || !is_at_end_; }
  const std::optional<std::string>& last_key() const { return last_key_; }

 private:
  static constexpr std::size_t scan_rows_max = 1'000;

  bool is_scan_budget_used_up() const {
    if (rows_read_ == 0) return false;  // without a first scan, the list would seem to have ended
    return rows_read_ >= context_.services().options.list_rows_max ||
           context_.services().ports.clock.steady_now() >= stop_at_;
  }

  /// Most lists are read with one small scan. If few rows match, the scans grow.
  task<std::optional<problem>> scan(std::size_t wanted) {
    const auto left = context_.services().options.list_rows_max - rows_read_;
    scan_rows_ = std::min({std::max(wanted + 1, 4 * scan_rows_), scan_rows_max, left});
    auto reading = list_.read_rows ? list_.read_rows(last_key_.value_or(""), scan_rows_)
                                   : context_.loop.entities->scan_index(make_scan_after_key(
                                         context_, list_, last_key_, scan_rows_));
    CO_TRY(rows, co_await std::move(reading));
    rows_read_ += rows.size();
    is_at_end_ = rows.size() < scan_rows_;
    buffer_.assign(std::make_move_iterator(rows.begin()), std::make_move_iterator(rows.end()));
    co_return std::nullopt;
  }

  const request_context& context_;
  const list_query& list_;
  std::optional<std::string> last_key_;
  std::deque<listed_row> buffer_;
  std::size_t rows_read_ = 0;
  std::size_t scan_rows_ = 0;
  bool is_at_end_ = false;
  steady_instant stop_at_ =
      context_.deadline - *context_.services().options.set->limits_request_deadline_ms / 2;
};

}  // namespace

handler_result respond_with_replies(const request_context& context, list_query list,
                                    request_envelope query, document_of_answer read) {
  CO_TRY(wanted, page_request_of(context));
  index_row_reader reader{context, list, std::move(wanted.after)};
  std::vector<document_ptr> items;
  while (items.size() < wanted.limit) {
    CO_TRY(rows, co_await reader.next(wanted.limit - items.size()));
    if (rows.empty()) break;
    std::vector<request_envelope> queries;
    for (const auto& row : rows)
      if (const auto id = row_key::id_at_end(row.key, list.kind))
        queries.emplace_back(query).to = *id;
    CO_TRY_VOID(co_await fetch_matching_entities(context, list, std::move(queries), read, items));
    if (list.revise_replies) CO_TRY_VOID(co_await list.revise_replies(items));
  }
  // Look for one more row, so that the last page does not promise another one that is empty.
  const auto last_key = reader.last_key();
  bool more = reader.has_more();
  if (more && items.size() >= wanted.limit) {
    CO_TRY(next, co_await reader.next(1));
    more = !next.empty() || reader.has_more();
  }
  co_return list_response(context, std::move(items), more && last_key ? *last_key : std::string{});
}

task<result<index_page>> read_index_page(const request_context& context, const list_query& list) {
  CO_TRY(wanted, page_request_of(context));
  index_row_reader reader{context, list, std::move(wanted.after)};
  CO_TRY(rows, co_await reader.next(wanted.limit + 1));
  auto last_key = reader.has_more() ? reader.last_key().value_or("") : std::string{};
  if (rows.size() > wanted.limit) {
    rows.pop_back();
    last_key = rows.back().key;
  }
  index_page page{.rows = std::move(rows), .last_key = std::move(last_key)};
  co_return page;
}

handler_result respond_with_index_rows(const request_context& context, list_query list,
                                       document_of_row to_item,
                                       std::optional<request_envelope> permission) {
  if (permission) {
    CO_TRY_VOID(page_request_of(context));  // every route checks its parameters first
    if (permission->to.is_none()) co_return no_resource_problem();
    CO_TRY_VOID(co_await context.send(*std::move(permission)));
  }
  CO_TRY(page, co_await read_index_page(context, list));
  std::vector<document_ptr> items;
  for (auto& row : page.rows) {
    CO_TRY(item, to_item(row));
    items.push_back(std::move(item));
  }
  co_return list_response(context, std::move(items), page.last_key);
}

}  // namespace resalehub
