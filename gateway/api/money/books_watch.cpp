#include "gateway/api/money/books_watch.hpp"

#include <boost/asio/steady_timer.hpp>

#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/books_comparison.hpp"
#include "actors/money/payment.hpp"
#include "actors/money/payout.hpp"
#include "actors/shipping/shipment.hpp"
#include "base/backoff.hpp"
#include "base/log.hpp"

namespace resalehub {
namespace {

constexpr milliseconds statement_wait_max = std::chrono::minutes{2};
constexpr milliseconds statement_poll_max{1000};
/// A scan is repeated, because a long comparison should survive a change of leader.
constexpr int books_scan_attempts_max = 5;
constexpr std::uint32_t counted_payments_max = 1000;

template <class Message>
auto call_books(loop_state& loop, const Message& message) {
  const auto id = books::derive_id(loop.shared.ports.entities.parts());
  return loop.entities->call(request_to(id, message, gateway_caller, loop.shared.deadline()));
}

task<result<books::findings>> find_differences(loop_state& loop, books::comparison_plan plan) {
  const auto& shared = loop.shared;
  books::comparison compared{books::derive_id(shared.ports.entities.parts()),
                             shared.now() - *shared.options.set->payments_comparison_grace_ms,
                             std::move(plan)};
  for (int failures = 0;;) {
    auto wanted = compared.next_scan();
    if (!wanted) co_return compared.found();
    wanted->deadline = shared.deadline();
    auto rows = co_await loop.entities->scan_index(*std::move(wanted));
    failures = rows ? 0 : failures + 1;
    if (failures == books_scan_attempts_max) co_return rows.problem();
    if (rows) compared.add_page(*std::move(rows));
  }
}

task<void> count_rows_needing_operator(loop_state& loop, std::string_view index, gauge& shown) {
  scan listed{.index = std::string{index},
              .limit = counted_payments_max,
              .deadline = loop.shared.deadline()};
  const auto rows = co_await loop.entities->scan_index(std::move(listed));
  if (rows) shown = rows->size();
}

void show_books_in_metrics(const gateway_services& shared, const books::view& shown) {
  auto& metrics = *shared.books;
  metrics.differences = shown.difference_count;
  if (!shown.compared_at && metrics.compared_at != 0) return;
  const auto at = shown.compared_at.value_or(shared.now());
  metrics.compared_at = static_cast<std::uint64_t>(at.unix_ms / 1000);
}

}  // namespace

task<result<books::view>> compare_books(loop_state& loop, books::start start) {
  const auto& shared = loop.shared;
  CO_TRY_VOID(co_await call_books(loop, start));
  const auto end = shared.ports.clock.steady_now() + statement_wait_max;
  boost::asio::steady_timer timer{loop.executor};
  const books::read_progress read_progress;
  constexpr backoff pauses{milliseconds{5}, statement_poll_max};
  for (auto pause = pauses.first;; pause = pauses.next(pause)) {
    CO_TRY(progress, co_await call_books(loop, read_progress));
    if (progress.phase == books::phase::idle && progress.failure)
      co_return problem{code::provider_error, *progress.failure};
    if (progress.phase == books::phase::idle) break;
    if (shared.ports.clock.steady_now() >= end)
      co_return problem{code::deadline_exceeded, "The provider's statement is still being read."};
    if (progress.phase == books::phase::comparing) {
      const auto plan = progress.plan.value_or(books::comparison_plan{});
      CO_TRY(found, co_await find_differences(loop, plan));
      const books::record record{.round = progress.round, .findings = std::move(found)};
      CO_TRY_VOID(co_await call_books(loop, record));
    } else {
      timer.expires_after(pause);
      co_await timer.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
    }
  }
  const books::read read;
  CO_TRY(shown, co_await call_books(loop, read));
  show_books_in_metrics(shared, shown);
  if (!shown.is_balanced)
    log_event(log_level::error, "books_differ", {{"differences", shown.difference_count}});
  co_return shown;
}

task<bool> enforce_open_warnings(loop_state& loop) {
  const auto& shared = loop.shared;
  if (!has_format<10>(shared.ports.entities.cluster_format())) co_return false;
  scan page{.index = std::string{payment::attention_index}, .skips_chat = true};
  const payment::enforce_warning command;
  for (;;) {
    page.deadline = shared.deadline();
    const auto rows = co_await loop.entities->scan_index(page);
    if (!rows) co_return false;
    for (const auto& row : *rows) {
      const auto id = row_key::id_at_end<payment_id>(row.key).value();
      auto request = request_to(id, command, gateway_caller, shared.deadline());
      const auto sent = co_await loop.entities->call(std::move(request));
      if (!sent && sent.problem().code != code::not_found) co_return false;
    }
    if (rows->size() < page.limit) co_return true;
    page.from = rows->back().key + '\0';
  }
}

task<void> watch_books(loop_state& loop) {
  const auto& shared = loop.shared;
  if (!shared.settings()->has_payments()) co_return;
  co_await count_rows_needing_operator(loop, payment::attention_index, shared.books->payments);
  co_await count_rows_needing_operator(loop, payout::stuck_index, shared.books->payouts);
  co_await count_rows_needing_operator(loop, shipment::stuck_index, shared.books->shipments);
  const books::start if_due{.interval_ms = *shared.options.set->payments_comparison_interval_ms};
  const auto compared = co_await compare_books(loop, if_due);
  if (compared) co_return;
  if (compared.problem().code != code::invalid_transition)
    log_event(log_level::warning, "books_not_compared", {{"detail", compared.problem().detail}});
  const books::read read;
  const auto shown = co_await call_books(loop, read);
  if (shown) show_books_in_metrics(shared, *shown);
}

}  // namespace resalehub
