#include "gateway/server/session_loop.hpp"

#include <boost/asio/post.hpp>

#include "gateway/server/response_bytes.hpp"

namespace resalehub {
namespace {

constexpr milliseconds timeout_check_interval{250};
constexpr std::size_t spare_workspaces_max = 128;

/// Turns a counter into a value that looks random. Different inputs give different results (this is
/// the finaliser of SplitMix64), so no request id occurs twice.
std::uint64_t mix_bits(std::uint64_t value) {
  value = (value ^ value >> 30) * 0xBF58476D1CE4E5B9u;
  value = (value ^ value >> 27) * 0x94D049BB133111EBu;
  return value ^ value >> 31;
}

void write_hex(char* to, std::uint64_t value) {
  for (int shift = 60; shift >= 0; shift -= 4) *to++ = "0123456789abcdef"[value >> shift & 15];
}

}  // namespace

session_loop::session_loop(std::shared_ptr<http_server_context> context, loop_executor executor)
    : context_(std::move(context)), executor_(executor), timer_(executor) {
  for (auto& word : id_seed_) word = context_->entropy.next();
}

void session_loop::add_session(server_session& session) {
  sessions_.push_back(session);
  if (!is_check_scheduled_) schedule_timeout_check(timeout_check_interval);
}

void session_loop::wake_on_revocation(holding& held, std::weak_ptr<server_session> holder) const {
  held.on_revocation([executor = executor_, holder = std::move(holder)] {
    boost::asio::post(executor, [holder] {
      if (const auto session = holder.lock()) session->give_way();
    });
  });
}

std::string_view session_loop::date_header() {
  auto now = context_->clock.now();
  if (auto second = now.unix_ms / 1000; second != date_second_) {
    date_second_ = second;
    date_ = to_http_date(now);
  }
  return date_;
}

void session_loop::assign_request_id(std::string& id) {
  id.resize(32);
  write_hex(id.data(), id_seed_[0]);
  write_hex(id.data() + 16, mix_bits(id_seed_[1] + ++ids_given_));
}

// -- workspaces ---

std::unique_ptr<request_workspace> session_loop::borrow_workspace() {
  if (spare_workspaces_.empty()) return std::make_unique<request_workspace>(limits());
  auto work = std::move(spare_workspaces_.back());
  spare_workspaces_.pop_back();
  return work;
}

void session_loop::return_workspace(std::unique_ptr<request_workspace> work) {
  if (spare_workspaces_.size() >= spare_workspaces_max || !work->is_small_enough_to_reuse()) return;
  work->in.clear();
  work->clear_output();
  work->head.restart();
  work->in_body = false;
  spare_workspaces_.push_back(std::move(work));
}

// -- timeouts and shutdown ---

void session_loop::schedule_timeout_check(milliseconds after) {
  is_check_scheduled_ = true;
  timer_.expires_after(after);
  timer_.async_wait([weak = weak_from_this()](boost::system::error_code error) {
    if (auto self = weak.lock(); self && !error) self->check_timeouts();
  });
}

void session_loop::check_timeouts() {
  auto now = now_us();
  bool closing = stopping_ && now >= close_deadline_us_;
  for (auto at = sessions_.begin(); at != sessions_.end();) {
    auto& session = *at++;
    closing ? session.close_now() : session.check_timeouts(now);
  }
  // A session that still exists at the next check after it was closed is waiting for the
  // application. That may take long, so do not wait for it.
  if (stopping_ && (sessions_.empty() || std::exchange(closed_sessions_, closing)))
    return finish_stop();
  if (sessions_.empty()) is_check_scheduled_ = false;
  else schedule_timeout_check(timeout_check_interval);
}

void session_loop::stop(milliseconds within, std::function<void()> drained) {
  drained_ = std::move(drained);
  stopping_ = true;
  close_deadline_us_ = now_us() + within.count() * 1000;
  for (auto at = sessions_.begin(); at != sessions_.end();) (at++)->drain();
  // Drained sessions leave the list when their coroutines end, most of them within milliseconds.
  schedule_timeout_check(milliseconds{5});
}

void session_loop::finish_stop() {
  if (auto drained = std::exchange(drained_, nullptr)) drained();
}

}  // namespace resalehub
